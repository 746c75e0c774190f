import ControlPlane
import EventDocuments
import Feeds
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import Sharding

/// One request of somebody who is signed in.
struct Visit: Sendable {
    let dashboard: DashboardResponder
    let desk: any Desk
    var query: Form
    let form: Form
    let now: Timestamp
    /// The first projects, for the menu.
    var menu = Listing<Project>()
    /// The project that the page is about. Nil on pages about the service.
    var project: Project?
    /// The latest scores that wait for a decision.
    var openReviews: [Review] = []
    /// Whether more scores wait than these.
    var hasMoreReviews = false
    /// Whether a rule checks scores of the project. Set only for the pages Today and Review.
    var checksScores = false
    /// Why the form that was sent changed nothing, while its page is shown again.
    var refusal: DashboardProblem?

    init(_ dashboard: DashboardResponder, _ desk: any Desk, query: Form, form: Form, at now: Timestamp) {
        self.dashboard = dashboard
        self.desk = desk
        self.query = query
        self.form = form
        self.now = now
    }

    private static let menuCount = 20
    private static let openReviewCountMax = 100

    var service: any LeaderboardService { dashboard.service }

    /// Where a project's pages begin.
    var home: String { "/p/\(project?.id.text ?? "")" }

    var mayChange: Bool { project.map { desk.may(.change, in: $0) } ?? false }

    func key(_ id: String) -> LeaderboardKey { LeaderboardKey(project: project?.id.text ?? "", id: id) }

    mutating func answer(_ path: [String], isChange: Bool) async throws -> Response {
        if path.isEmpty {
            guard let first = try await desk.projects(of: nil, after: nil, limit: Self.menuCount).items.first else {
                throw DashboardProblem(404, "You have no project yet. The person who runs Laurel for you can make one.")
            }
            return dashboard.redirect(to: "/p/\(first.id.text)")
        }
        menu = try await desk.projects(of: nil, after: nil, limit: Self.menuCount)
        if path == ["p"], !isChange { return dashboard.page(try await projectsPage()) }
        if path != ["service"] {
            guard path[0] == "p", path.count > 1, let id = ProjectID(path[1]), let project = try await desk.project(id)
            else { throw DashboardProblem.notFound }
            self.project = project
        }
        guard isChange else { return try await show(path) }
        do {
            if project == nil { return try await changeNode() }
            guard mayChange else { throw DashboardProblem(403, "Your role lets you look, but not change anything.") }
            return try await change(Array(path.dropFirst(2)))
        } catch {
            return try await pageAgain(path, after: error)
        }
    }

    /// A page of the project, or else that of the service.
    mutating func show(_ path: [String]) async throws -> Response {
        guard let project else { return dashboard.page(try await servicePage(), frames: dashboard.settings.panels) }
        let rest = Array(path.dropFirst(2))
        if let history = dashboard.history {
            var wanted = ReviewQuery(project: project.id.text)
            (wanted.state, wanted.limit) = (.open, Self.openReviewCountMax + 1)
            let found = try await history.reviews(wanted)
            openReviews = Array(found.prefix(Self.openReviewCountMax))
            hasMoreReviews = found.count > openReviews.count
            if rest.isEmpty || rest == ["review"] { checksScores = try await hasReviewRules() }
        }
        return try await page(rest)
    }

    private func page(_ path: [String]) async throws -> Response {
        switch (path.first, path.count) {
        case (nil, _): return dashboard.page(try await todayPage())
        case ("pulse", 1): return try await pulse()
        case ("name", 1): return dashboard.page(try namePage())
        case ("members", 1): return dashboard.page(try await membersPage())
        case ("new", 1): return dashboard.page(newLeaderboardPage())
        case ("leaderboards", 1): return dashboard.page(try await leaderboardsPage())
        case ("leaderboards", 2): return dashboard.page(try await leaderboardPage(path[1]))
        case ("leaderboards", 3) where path[2] == "table.csv": return try await rankingTable(path[1])
        case ("leaderboards", 3) where path[2] == "end": return dashboard.page(try await seasonEndPage(path[1]))
        case ("leaderboards", 3) where path[2] == "rules": return try await rulesPage(path[1])
        case ("leaderboards", 3) where path[2] == "replay": return dashboard.page(try await replayPage(path[1]))
        case ("leaderboards", 3) where path[2] == "contest": return dashboard.page(try await contestPage(path[1]))
        case ("player", 1): return dashboard.page(try await playerPage())
        case ("players", 1): return dashboard.page(try await playersPage())
        case ("players", 2): return try await playersTable(path[1])
        case ("hidden", 1): return dashboard.page(try await hiddenPage())
        case ("review", 1): return dashboard.page(try await reviewPage())
        case ("review", 2) where path[1] == "rules": return dashboard.page(try await reviewRulesPage())
        case ("review", 3) where path[1] == "rules": return dashboard.page(try await reviewRulesPage(path[2]))
        case ("connections", 1): return dashboard.page(try await connectionsPage())
        case ("connections", 2): return dashboard.page(try await endpointPage(path[1]))
        case ("plan", 1): return dashboard.page(try await planPage())
        case ("plan", 2): return try await invoice(path[1])
        default: throw DashboardProblem.notFound
        }
    }

    private func change(_ path: [String]) async throws -> Response {
        switch (path.first, path.count) {
        case ("leaderboards", 1): try await createLeaderboard()
        case ("leaderboards", 2): try await changeLeaderboard(path[1])
        case ("name", 1): try await rename()
        case ("members", 1): try await changeMember()
        case ("player", 1): try await changePlayer()
        case ("review", 1): try await decide()
        case ("review", 3) where path[1] == "rules": try await changeReviewRules(of: path[2])
        case ("connections", 1): try await form.has("url") ? makeEndpoint() : changeKey()
        case ("connections", 2): try await changeEndpoint(path[1])
        case ("plan", 1): try await changePlan()
        default: throw DashboardProblem.notFound
        }
    }

    /// A player whom a field names, as `EventDocument` and links write it.
    func player(_ form: Form, _ field: String = "user") throws -> (text: String, name: [UInt8]) {
        guard let text = form[field], let name = playerName(text) else { throw DashboardProblem.notFound }
        return (EventDocument.text(of: name), name)
    }
}
