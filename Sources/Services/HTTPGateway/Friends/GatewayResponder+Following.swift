import ControlPlane
import Events
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy

/// Following, blocking and friend codes.
extension GatewayResponder {
    static let followingRoutes: [Route] = [
        Route(
            .get, "/v1/players/{user}/following", scope: .read, query: [.limit, .cursor], playerView: .chosenByHandler
        ) {
            try await $0.contacts(.following, $1, $2, $3)
        },
        Route(.put, "/v1/players/{user}/following", scope: .write) { try await $0.setFollowing($1, $2, $3) },
        Route(.put, "/v1/players/{user}/following/{other}", scope: .write) {
            try await $0.changeList(.add, .following, $1, $2, $3)
        },
        Route(.delete, "/v1/players/{user}/following/{other}", scope: .write) {
            try await $0.changeList(.remove, .following, $1, $2, $3)
        },
        Route(
            .get, "/v1/players/{user}/followers", scope: .read, query: [.limit, .cursor], playerView: .chosenByHandler
        ) {
            try await $0.contacts(.followers, $1, $2, $3)
        },
        Route(.delete, "/v1/players/{user}/followers/{other}", scope: .write) {
            try await $0.changeList(.remove, .followers, $1, $2, $3)
        },
        Route(.get, "/v1/players/{user}/blocked", scope: .read, query: [.limit, .cursor], playerView: .chosenByHandler)
        {
            try await $0.contacts(.blocked, $1, $2, $3)
        },
        Route(.put, "/v1/players/{user}/blocked/{other}", scope: .write) {
            try await $0.changeList(.add, .blocked, $1, $2, $3)
        },
        Route(.delete, "/v1/players/{user}/blocked/{other}", scope: .write) {
            try await $0.changeList(.remove, .blocked, $1, $2, $3)
        },
        Route(.post, "/v1/players/{user}/friend-code", scope: .write) { try await $0.friendCode($1, $2, $3) },
        Route(.delete, "/v1/players/{user}/friend-code", scope: .write) { try await $0.revokeFriendCode($1, $2, $3) },
        Route(.post, "/v1/players/{user}/friends", scope: .write) { try await $0.addFriend($1, $2, $3) },
    ]

    private func contacts(_ list: ContactList, _ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws
        -> Response
    {
        let user = try inquiry.caller.authorizeContacts(of: match.userName())
        let limit = try query.integer(.limit, in: 1...1000) ?? ContactList.countMax
        let name = "\(inquiry.project)\ncontacts \(list.rawValue)\n\(EventDocument.text(of: user))"
        guard let first = ClientNumber.integer(try query.name(behind: name) ?? "0", in: 0...UInt32.max - 1) else {
            throw Problem.foreignCursor
        }
        let found = try await service.contacts(
            list, of: user, in: inquiry.project, from: first, limit: limit + 1, viewer: inquiry.caller.listViewer)
        let shown = await nameDirectory.profiles(of: found.map(\.user), in: inquiry.project)
        let next = found.dropFirst(limit).first.map { Cursor(.after(String($0.number))).encoded(for: name) }
        return answer {
            $0.objects("players", found.prefix(limit)) { $0.contact($1, as: .player, in: shown) }
            $0.member("next", next)
        }
    }

    private func changeList(
        _ action: FollowRequest.Action, _ list: ContactList, _ inquiry: Inquiry, _ match: Route.Match, _: Query
    ) async throws -> Response {
        let user = try inquiry.caller.authorizeContacts(of: match.userName())
        guard let other = UserName.decoded(Array(try percentDecoded(match[.other]).utf8)) else {
            throw Problem(.invalidPath, at: "other", UserName.unreadable)
        }
        var request = FollowRequest(action, of: user, in: inquiry.project)
        (request.list, request.other) = (list, try ContactHandle.player.reference(other))
        if action == .add {
            if case .user = request.other {
                try checkContact(other, at: "other", CallerFilter(gatekeeper, inquiry.caller))
            }
            try await admit(.addition, of: user, inquiry)
        }
        _ = try await applyForPlayer(request, inquiry)
        return Response(status: .noContent)
    }

    private func setFollowing(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let user = try inquiry.caller.authorizeContacts(of: match.userName())
        guard inquiry.caller.userName == nil else { throw Problem(.missingScope, "A whole list needs a secret key.") }
        let body = try await document(of: inquiry)
        try body.requireProfileFields(["users"])
        guard case .array(let ids)? = body["users"] else {
            throw Problem(.wrongType, at: "users", "Expected an array.")
        }
        guard ids.count <= ContactList.countMax else {
            throw Problem(.tooMany, at: "users", "A player follows at most \(ContactList.countMax) others.")
        }
        var request = FollowRequest(.replace, of: user, in: inquiry.project)
        request.users = try ids.indices.map { try ids[$0].playerID(at: "users[\($0)]") }
        let filter = CallerFilter(gatekeeper, inquiry.caller)
        try checkContact(user, at: "user", filter)
        for id in request.users { try checkContact(id, at: "users", filter) }
        let skipped = try await applyForPlayer(request, inquiry).skipped
        return answer { $0.array("skipped", skipped) { $0.user($1[...]) } }
    }

    private func friendCode(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let user = try inquiry.caller.authorizeContacts(of: match.userName())
        try await admit(.addition, of: user, inquiry)
        var request = FollowRequest(.offerCode, of: user, in: inquiry.project)
        request.code = .random()
        let stored = try await applyForPlayer(request, inquiry).code
        return answer {
            $0.member("friend_code", stored?.code.text)
            $0.member("uses_left", stored?.usesLeft ?? 0)
        }
    }

    private func revokeFriendCode(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let user = try inquiry.caller.authorizeContacts(of: match.userName())
        _ = try await applyForPlayer(FollowRequest(.revokeCode, of: user, in: inquiry.project), inquiry)
        return Response(status: .noContent)
    }

    private func addFriend(_ inquiry: Inquiry, _ match: Route.Match, _: Query) async throws -> Response {
        let user = try inquiry.caller.authorizeContacts(of: match.userName())
        var request = FollowRequest(.redeemCode, of: user, in: inquiry.project)
        request.code = try await typedCode("friend_code", of: user, inquiry)
        guard let friend = try await applyForPlayer(request, inquiry).friend else {
            throw Problem(Refusal.objection(.invalidCode))
        }
        let shown = await nameDirectory.profiles(of: [friend.user], in: inquiry.project)
        return answer { $0.contact(friend, as: .player, in: shown) }
    }
}
