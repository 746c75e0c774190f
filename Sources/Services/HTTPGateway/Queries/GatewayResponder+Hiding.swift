import HTTPConventions
import Hummingbird
import JSON
import Leaderboards
import NodeCalls
import Sharding
import Tenancy

/// Users whom others don't see.
extension GatewayResponder {
    static let hiddenLimitMax = 1000
    static let hiddenLimitDefault = 100

    /// `PUT` and `DELETE /v1/leaderboards/{id}/hidden/{user}`
    func setHidden(_ isHidden: Bool, _ inquiry: Inquiry, _ match: Route.Match) async throws -> Response {
        let key = try inquiry.key(match)
        _ = try await service.setHidden(isHidden, key, user: match.userName())
        return Response(status: .noContent)
    }

    /// `GET /v1/leaderboards/{id}/hidden`
    func hidden(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let key = try inquiry.key(match)
        return try await page("\(key.project)\n\(key.id)\nhidden", query) { last, limit in
            try await service.answer(HiddenQuestion(key, after: last, limit: limit)).value.names
        }
    }

    /// `PUT` and `DELETE /v1/hidden/{user}`
    func setBanned(_ isBanned: Bool, _ inquiry: Inquiry, _ match: Route.Match) async throws -> Response {
        try inquiry.requireAllLeaderboards()
        try await service.setBanned(isBanned, project: inquiry.project, user: match.userName())
        return Response(status: .noContent)
    }

    /// `GET /v1/hidden`
    func banned(_ inquiry: Inquiry, _ query: Query) async throws -> Response {
        try inquiry.requireAllLeaderboards()
        return try await page("\(inquiry.project)\nhidden", query) { last, limit in
            try await service.banned(project: inquiry.project, after: last, limit: limit)
        }
    }

    /// A page of users, in the order of their names.
    private func page(
        _ list: String, _ query: Query, _ find: (_ last: [UInt8]?, _ limit: Int) async throws -> [[UInt8]]
    ) async throws -> Response {
        let limit = try query.integer(.limit, in: 1...Self.hiddenLimitMax) ?? Self.hiddenLimitDefault
        let last = try query.name(behind: list).flatMap { UserName.decoded(Array($0.utf8)) }
        // One more than requested shows whether there is a next page.
        let found = try await find(last, limit + 1)
        let page = found.prefix(limit)
        var next: String?
        if found.count > limit, let last = page.last {
            let name = last.withUnsafeBytes { UserName.encoded($0) }
            next = Cursor(.after(String(decoding: name, as: UTF8.self))).encoded(for: list)
        }
        var writer = JSONWriter(capacity: 32 * page.count + 64)
        writer.object {
            $0.name("users")
            $0.array(page) { $0.user($1[...]) }
            $0.member("next", next)
        }
        return answer(writer)
    }

    /// `DELETE /v1/users/{user}`
    func erase(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        try inquiry.requireAllLeaderboards()
        let (project, user) = (inquiry.project, try match.userName())
        let list = "\(project)\nerasure"
        let erasure = try await service.erase(project: project, user: user, after: try query.name(behind: list))
        if erasure.last == nil { try await service.forget(project: project, user: user) }
        var writer = JSONWriter()
        writer.object {
            $0.member("leaderboards", erasure.leaderboardCount)
            $0.member("next", erasure.last.map { Cursor(.after($0)).encoded(for: list) })
        }
        return answer(writer)
    }
}

extension Inquiry {
    /// Throws if the key is for some leaderboards only.
    fileprivate func requireAllLeaderboards() throws(Problem) {
        if !access.caller.seesAllLeaderboards { throw Problem(Denial.foreignLeaderboard) }
    }
}

extension Query {
    /// The last name of the page before. Nil for the first page.
    fileprivate func name(behind list: String) throws -> String? {
        guard let text = self[.cursor] else { return nil }
        guard case .after(let name) = try Cursor(text, for: list).place else {
            throw Problem(.invalidCursor, at: "cursor", "The cursor doesn't belong to this list.")
        }
        return name
    }
}
