package import ControlPlane
import Formats
import Leaderboards
package import NodeCalls
import PageParts
import ShardModel
import Synchronization
package import UseCases

/// Pages that everybody may open: a leaderboard at `/b/` and its slug, with what stands around it.
///
/// They are complete without scripts. The slug is the right to read one ranking and its levels, so no page has a key.
package final class BoardPages: Site {
    package typealias Lookup = @Sendable (_ slug: String) -> (project: Project, board: PublicBoard)?

    let service: any LeaderboardService
    let names: ProfileView
    let lookup: Lookup
    let clock: any NodeClock
    private let demonstration: Demonstration?
    /// Charged in bytes to their projects.
    private let recent = Mutex(FairShare<ProjectID>.Table<PageKey, (page: SitePage, time: Duration)>(capacity: 4 << 20))

    private static let recentMax = Duration.seconds(1)
    static let rowCountMax = 100

    /// - Parameter demonstration: at `/demo`, if there is one
    package init(
        of service: any LeaderboardService, names: NameDirectory, clock: any NodeClock,
        demonstration: Demonstration? = nil,
        lookup: @escaping Lookup
    ) {
        self.demonstration = demonstration
        self.service = service
        self.names = names.seen(by: [])
        self.clock = clock
        self.lookup = lookup
    }

    package func page(at path: Substring, query: Substring, for visitor: SiteVisitor) async throws -> SitePage? {
        let parts = path.split(separator: "/").map(String.init)
        if parts.first == "demo" { return try await demonstrate(parts, visitor) }
        switch parts.count {
        case 3 where parts[0] == "assets":
            let name = parts[2] == "laurel.css" && query == "public" ? "public.css" : parts[2]
            return file(name, isCurrent: "/assets/\(parts[1])" == PageFile.path)
        case 2 where parts == ["b", "embed.js"]: return file("embed.js", isCurrent: false)
        case 2 where parts[0] == "b": break
        case 3 where parts[0] == "b" && parts[2] == "colours.css": return try colours(parts[1], visitor)
        default: return nil
        }
        guard let (project, board) = lookup(parts[1]) else { return WaitingPage.missing.page(for: query) }
        let key = PageKey(board, of: project.id, Form(query))
        return try await cached(key, for: visitor) {
            try await self.boardPage(board, of: project, key).map { SitePage($0.text, securityPolicy: Self.policy) }
                ?? WaitingPage.missing.page(for: query)
        }
    }

    /// - Parameter render: leaves the event loop, where it would delay other projects' scores
    private func cached(
        _ key: PageKey, for visitor: SiteVisitor, render: @Sendable @concurrent () async throws -> SitePage
    ) async throws -> SitePage {
        func known() -> SitePage? {
            recent.withLock { $0[key] }.flatMap { clock.uptime() - $0.time < Self.recentMax ? $0.page : nil }
        }
        try visitor.visit(key.project)
        if let page = known() { return page }
        return try await visitor.inTurn(of: key.project) {
            if let page = known() { return page }
            try visitor.charge(units: key.units, to: key.project)
            let now = clock.uptime()
            let page = try await render()
            let byteCount =
                page.byteCount + [key.user, key.level, key.levelPrefix].compactMap { $0?.count }.reduce(0, +)
            recent.withLock { recent in
                recent.removeAll { now - $1.time >= Self.recentMax }
                if page.status == 200 { recent.set((page, now), for: key, owner: key.project, cost: byteCount) }
            }
            return page
        }
    }

    package func unavailablePage(query: Substring) -> SitePage { WaitingPage.unavailable.page(for: query) }

    package func project(of slug: String) -> ProjectID? { lookup(slug)?.project.id }

    package func ranking(of slug: String, _ choice: String?, for user: [UInt8]?) async throws -> Ranking? {
        guard let (project, board) = lookup(slug) else { return nil }
        let key = LeaderboardKey(project: project.id.text, id: board.leaderboard)
        let description = try await service.describe(key).value
        let isReversed = try await service.isShownReversed(description)
        // Only a cohort depends on the player.
        let player = description.definition.cohortWindow == nil ? nil : try await findable(user, on: key)
        let shown = try await ranking(of: board, description, choice, for: player)
        return (project.id, key, shown, isReversed)
    }

    private func demonstrate(_ parts: [String], _ visitor: SiteVisitor) async throws -> SitePage? {
        guard let demonstration else { return nil }
        let key = PageKey(project: ProjectID(unchecked: Demonstration.project))
        if parts == ["demo", "player"] {
            try visitor.visit(key.project)
            var answer = SitePage(demonstration.newPlayer(), type: "application/json")
            answer.cacheControl = "no-store"
            return answer
        }
        guard parts.count == 1 else { return nil }
        let policy = Self.policy.replacing("frame-ancestors *", with: "frame-ancestors 'none'")
        return try await cached(key, for: visitor) {
            SitePage(try await demonstration.page().text, securityPolicy: policy)
        }
    }

    /// Other sites may frame these pages, and only these.
    static let policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
        + "form-action 'self'; frame-ancestors *; base-uri 'none'"

    private static let files = Dictionary(
        uniqueKeysWithValues: PageFile.names.map { name in
            (name, SitePage(PageFile.text(of: name)!, type: PageFile.contentType(of: name)))
        })

    private func file(_ name: String, isCurrent: Bool) -> SitePage? {
        guard var answer = Self.files[name] else { return nil }
        answer.cacheControl = isCurrent ? "public, max-age=31536000, immutable" : "public, max-age=300"
        return answer
    }

    private func colours(_ slug: String, _ visitor: SiteVisitor) throws -> SitePage? {
        guard let (project, board) = lookup(slug) else { return nil }
        try visitor.visit(project.id)
        guard let palette = Palette(board) else { return nil }
        var answer = SitePage(palette.styleSheet, type: "text/css; charset=utf-8")
        answer.cacheControl = "public, max-age=60"
        return answer
    }

    /// The rows of a ranking. Nil if the leaderboard or its window is gone, or the player isn't on it.
    func page(
        of description: LeaderboardDescription, _ board: BoardSelector, _ request: PageRequest
    ) async throws(ServiceError) -> Page? {
        let options = ReadOptions(ageMax: .seconds(1))
        guard var page = try await service.shownPage(of: description, board, request, options) else { return nil }
        page.entries = await names.named(page.entries, in: description.key.project)
        return page
    }
}

/// Everything in a request that its page depends on.
struct PageKey: Hashable, Sendable {
    let project: ProjectID
    /// Nil for the demonstration.
    var board: PublicBoard?
    var rows = 10
    var isOverlay = false
    /// An overlay has a level picker only on request, because nobody can use one in a stream.
    var hasPicker = false
    /// In bytes, because different IDs can be equal as strings.
    var user: [UInt8]?
    /// The fields of a `LevelPicker`, also in bytes.
    var level: [UInt8]?
    var levelPrefix: [UInt8]?

    var units: Int { 3 + rows / 10 + (user == nil ? 0 : 4) + (level == nil && levelPrefix == nil ? 0 : 2) }
}

extension PageKey {
    fileprivate init(_ board: PublicBoard, of project: ProjectID, _ query: Form) {
        self.init(project: project, board: board, isOverlay: query.has("overlay"))
        rows = query.integer("rows", in: 1...BoardPages.rowCountMax) ?? board.rows
        if !isOverlay { user = query["user"].map { Array($0.utf8) } }
        guard board.filter == nil else { return }
        hasPicker = !isOverlay || query["overlay"] == "picker"
        level = (query["ranking"] ?? query["level"]).map { Array($0.utf8) }
        levelPrefix = query.trimmed("levels").map { Array($0.utf8) }
    }
}

extension Palette {
    /// Nil if the board has Laurel's colours.
    init?(_ board: PublicBoard) {
        if board.colour == nil, board.accent == nil { return nil }
        self.init(
            field: Colour(board.colour ?? PublicBoard.defaultColour),
            accent: Colour(board.accent ?? PublicBoard.defaultAccent))
    }
}
