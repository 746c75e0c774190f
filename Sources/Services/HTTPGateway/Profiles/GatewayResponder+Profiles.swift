import Admission
import ControlPlane
import Formats
import HTTPTypes
import NIOCore
import NameRules
import NodeCalls
import ShardModel
import Tenancy
import UseCases

/// Players' display names.
extension GatewayResponder {
    static let profileRoutes = [
        Route(.get, "/v1/players", scope: .read, query: [.prefix, .limit], playerView: .chosenByHandler) {
            try await $0.searchProfiles($1, $3)
        },
        Route(.post, "/v1/players", scope: .admin) { try await $0.setNames($1, $3) },
        Route(.get, "/v1/players/{user}", scope: .read, playerView: .chosenByHandler) {
            try await $0.profile($1, $2, $3)
        },
        Route(.put, "/v1/players/{user}", scope: .write, query: [.force]) { try await $0.setName($1, $2, $3) },
        Route(.delete, "/v1/players/{user}/name", scope: .admin) { try await $0.resetName($1, $2, $3) },
    ]

    static let profileLimitMax = 100
    static let profileBatchCountMax = 1000

    func profile(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let user = try match.userName()
        let directory = inquiry.caller.userName == nil ? service : service.forPlay
        let found = try await directory.profile(of: user, in: inquiry.project)
        return answer { $0.profile(user, found.name) }
    }

    func searchProfiles(_ inquiry: Inquiry, _ query: Query) async throws -> Response {
        let caller = inquiry.caller
        guard caller.seesAllLeaderboards else { throw Denial.foreignLeaderboard }
        let prefix = try query.required(.prefix)
        guard UserName.isLength(prefix.utf8.count) else {
            throw Problem(invalid: .prefix, "It must have 1 to 255 bytes.")
        }
        let limit = try query.integer(.limit, in: 1...Self.profileLimitMax) ?? Self.limitDefault
        let found = try await service.profiles(
            matching: prefix, in: inquiry.project, limit: limit, includesBanned: caller.scopes.contains(.admin),
            viewer: caller.userName ?? [])
        return answer {
            $0.objects("players", found) { $0.profile($1.user, $1.name) }
        }
    }

    func setName(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (user, caller) = (try match.userName(), inquiry.caller)
        if let player = caller.userName {
            guard player == user else { throw Problem(.foreignUser, "Players can only set their own name.") }
        } else {
            guard caller.seesAllLeaderboards else { throw Denial.foreignLeaderboard }
            // Such a key is built into a game, and a signature wouldn't cover the user in the path.
            if caller.mustSign, !caller.scopes.contains(.admin) { throw Denial.missingScope(.admin) }
        }
        let body = try await document(of: inquiry)
        try body.requireProfileFields(["name"])
        let change = try nameChange(of: user, to: body["name"], by: caller)
        let outcome =
            try query.flag(.force)
            ? await actions.forceName(change, by: inquiry.principal)
            : await actions.setNames(
                [change], in: inquiry.project, from: .profile, accountGeneration: caller.accountGeneration,
                sender: inquiry.caller.sender(at: inquiry.context.client))[0]
        if let problem = outcome.problem { throw problem }
        return answer { $0.profile(user, change.name?.text) }
    }

    func setNames(_ inquiry: Inquiry, _: Query) async throws -> Response {
        try inquiry.principal.authorizeAllLeaderboards()
        let body = try await document(of: inquiry)
        try body.requireProfileFields(["players"], optional: ["from_metadata"])
        guard case .array(let players)? = body["players"] else {
            throw Problem(.wrongType, at: "players", "Expected an array.")
        }
        guard players.count <= Self.profileBatchCountMax else {
            throw Problem(.tooMany, at: "players", "One request may have at most \(Self.profileBatchCountMax) players.")
        }
        guard case .boolean(let isFromMetadata) = body["from_metadata"] ?? .boolean(false) else {
            throw Problem(.wrongType, at: "from_metadata", "Expected true or false.")
        }
        var (changes, problems) = ([NameChange](), [Int: Problem]())
        for (index, player) in players.enumerated() {
            do { changes.append(try nameChange(player, by: inquiry.caller)) } catch { problems[index] = error }
            // Normalizing a thousand names would hold up the thread's other connections.
            if index % 32 == 31 { await Task.yield() }
        }
        let guests = try await links(inquiry).guests(of: changes.map(\.user), on: nil)
        changes = changes.map { NameChange(user: guests[$0.user] ?? $0.user, name: $0.name) }
        let outcomes = try await actions.setNames(
            changes, in: inquiry.project, from: isFromMetadata ? .metadata : .profile)
        var results = Array(zip(changes, outcomes))[...]
        return answer {
            $0.array("results", players.indices) { writer, index in
                if let problem = problems[index] { return writer.problemElement(problem) }
                let (change, outcome) = results.removeFirst()
                if let problem = outcome.problem { return writer.problemElement(problem) }
                writer.object { $0.profile(change.user, change.name?.text) }
            }
        }
    }

    func resetName(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        try await actions.resetName(of: match.userName(), by: inquiry.principal)
        return Response(status: .noContent)
    }

    private func nameChange(_ player: JSONValue, by caller: Caller) throws(Problem) -> NameChange {
        try player.requireProfileFields(["user", "name"])
        guard case .string(let text)? = player["user"] else {
            throw Problem(.wrongType, at: "user", "Expected a string.")
        }
        guard let user = UserName.decoded(Array(text.utf8)) else {
            throw Problem(.invalidName, at: "user", UserName.unreadable)
        }
        return try nameChange(of: user, to: player["name"], by: caller)
    }

    private func nameChange(of user: [UInt8], to value: JSONValue?, by caller: Caller) throws(Problem) -> NameChange {
        if user.contains(0) { throw Problem(.invalidName, at: "user", "An id with a zero byte can't have a name.") }
        if value == .null { return NameChange(user: user, name: nil) }
        guard case .string(let text)? = value else {
            throw Problem(.wrongType, at: "name", "Expected a string or null.")
        }
        let name: Nickname
        do { name = try Nickname(text) } catch { throw Problem(.invalidName, at: "name", error.message) }
        if let filter = CallerFilter(gatekeeper, caller) {
            try filter.check(String(decoding: user, as: UTF8.self), as: .user, at: "user")
            for spelling in name.spellings { try filter.check(spelling, as: .user, at: "name") }
        }
        return NameChange(user: user, name: name)
    }
}

extension JSONValue {
    func requireProfileFields(_ required: [String], optional: [String] = []) throws(Problem) {
        guard case .object(let members) = self else { throw Problem(.wrongType, "Expected an object.") }
        let known = required + optional
        if let other = members.first(where: { !known.contains($0.name) }) {
            throw Problem(.unknownField, at: other.name, "Known fields: \(known.joined(separator: ", ")).")
        }
        if let missing = required.first(where: { self[$0] == nil }) {
            throw Problem(.missingField, at: missing, "The field is required.")
        }
    }
}

extension NamingOutcome? {
    fileprivate var problem: Problem? {
        switch self {
        case .done: nil
        case nil: Problem(.invalidName, at: "name", "This name can be used after all nodes have been upgraded.")
        case .taken: Problem(.nameTaken, at: "name", "Another player has this name, or one that looks the same.")
        case .blocked: Problem(.nameBlocked, at: "name", "The name contains a blocked word.")
        case .barred: Problem(.nameBlocked, at: "name", "A moderator has reset this name. Choose another one.")
        case .overridden:
            Problem(.conditionFailed, at: "name", "The player's name was set or reset, so metadata can't replace it.")
        }
    }
}

extension JSONWriter {
    fileprivate mutating func profile(_ user: [UInt8], _ name: String?) {
        player(user)
        member("name", name)
    }
}
