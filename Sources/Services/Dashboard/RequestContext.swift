import AdminUseCases
import AsyncIO
import Billing
import ControlPlane
import EventHistories
import Events
import Formats
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// One request of a signed-in user, with access to the services. Pages get it to load data and handle forms.
struct RequestContext: RequestScoped, Sendable {
    let visit: Visit
    let call: AdminCall
    var state: PageState

    var dashboard: DashboardResponder { visit.dashboard }
    /// A multipart form whose body hasn't been read.
    var upload: Request? { visit.isUpload ? visit.request : nil }
    var admin: Administration { dashboard.administration }
    var actions: LeaderboardActions { dashboard.actions }
    var service: any LeaderboardService { dashboard.service }
    var history: (any DashboardResponder.History)? { dashboard.history }
    var principal: Principal { Principal(call, in: project) }
    /// The leaderboard in the path.
    var key: LeaderboardKey { key(id) }

    func key(_ id: String) -> LeaderboardKey { LeaderboardKey(project: project.id.text, id: id) }

    /// A player whom a field names, as `EventDocument` and links write it.
    func player(_ form: Form, _ field: String = "user") throws -> (text: String, name: [UInt8]) {
        guard let text = form[field], let name = playerName(text) else { throw AdminProblem.notFound }
        return (EventDocument.text(of: name), name)
    }

    /// The same, but a linked login stands for its guest.
    func player(_ form: Form, on leaderboard: String?) async throws -> (text: String, name: [UInt8]) {
        let name = try await actions.links(of: principal).player(player(form).name, on: leaderboard)
        return (EventDocument.text(of: name), name)
    }

    /// The ranking that the address asks for.
    func board(of definition: LeaderboardDefinition) -> BoardSelector {
        var board = definition.usualBoard
        if let window = query["window"] { board.window = window == "all" ? nil : window }
        board.season = board.window == nil ? nil : query["season"]
        return board
    }
}

/// Reads that several pages share.
extension RequestContext {
    func leaderboard() async throws -> LeaderboardDescription {
        let found = try await service.describe(key).value
        state.labels.remember([found])
        return found
    }

    /// Nil if there is none.
    func leaderboard(named id: String) async throws -> LeaderboardDescription? {
        do { return try await service.describe(key(id)).value } catch ServiceError.refused { return nil }
    }

    /// Part of a ranking in display order. Nil if the leaderboard is gone, or doesn't have the player.
    func page(of board: LeaderboardDescription, _ ranking: BoardSelector, _ part: PageRequest) async throws -> Page? {
        try await service.shownPage(of: board, ranking, part, ReadOptions())
    }

    func summary(_ description: LeaderboardDescription, at board: BoardSelector) async throws -> BoardSummary? {
        let page = try await page(of: description, board, .from(offset: 0, limit: 10))
        return page.map { BoardSummary(description: description, page: $0, board: board) }
    }

    /// Leaderboards of the project, in the order of their names.
    func leaderboards(after id: String?, limit: Int) async throws -> AdminPage<LeaderboardDescription> {
        if let id, !LeaderboardDefinition.isID(Array(id.utf8)) { throw AdminProblem.notFound }
        let found = try await service.list(project: project.id.text, after: id, limit: limit + 1)
        state.labels.remember(found)
        return AdminPage(found, limit: limit) { $0.key.id }
    }

    func summaries(after id: String? = nil, limit: Int) async throws -> AdminPage<BoardSummary> {
        let found = try await leaderboards(after: id, limit: limit)
        let summaries = try await found.items.concurrentMap { try await usualSummary($0) }
        return AdminPage(items: summaries.compactMap(\.self), next: found.next)
    }

    func projects(of tenant: TenantID?, after id: ProjectID? = nil, limit: Int) async throws -> AdminPage<Project> {
        try await .filled(to: limit, after: id, id: \.id) {
            try await admin.projects(of: tenant, after: $0, limit: $1, call)
        }
    }

    func account(in month: Month? = nil) async throws -> Account {
        try await admin.account(of: project.tenant, in: month ?? Month(day: now.day), call)
    }

    func reviews(_ state: Review.State, limit: Int) async throws -> [Review] {
        var query = ReviewQuery(project: project.id.text)
        (query.state, query.limit) = (state, limit)
        return try await actions.reviewQueue.reviews(query)
    }

    /// Display names for the members, tokens and keys that records refer to, as in `member mem_…` or `key_…`.
    func names(of texts: [String]) async -> [String: String] {
        var names: [String: String] = [:]
        // A row whose name can't be read shows the id.
        for text in Set(texts) { names[text] = try? await name(of: text) }
        return names
    }

    private func name(of text: String) async throws -> String? {
        let word = text.trimmingPrefix("member ").trimmingPrefix("key ")
        if word.hasPrefix(MemberID.prefix), let id = MemberID(word) {
            let email = try await admin.member(id, call).email
            return email.isEmpty ? "a former member" : email
        }
        if word.hasPrefix(TokenID.prefix), let id = TokenID(word) {
            let token = try await admin.token(id, call)
            let member = try await admin.member(token.member, call)
            return member.email.isEmpty ? "a former member’s token" : "\(token.name) of \(member.email)"
        }
        guard word.hasPrefix(KeyID.prefix), let id = KeyID(word) else { return nil }
        return try await admin.key(id, call).record.name + " (\(id.text))"
    }
}
