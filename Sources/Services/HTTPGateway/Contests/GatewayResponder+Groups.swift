import Events
import Tenancy
import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel

extension GatewayResponder {
    static let groupRoutes = [
        Route(.get, "/v1/leaderboards/{id}/groups", scope: .read, query: [.by, .window, .season, .limit, .fromRank]) {
            try await $0.groups($1, $2, $3)
        },
        Route(
            .get, "/v1/leaderboards/{id}/groups/{group}", scope: .read,
            query: [.by, .window, .season, .limit, .fromRank]
        ) { try await $0.group($1, $2, $3) },
        Route(.put, "/v1/leaderboards/{id}/memberships/{user}", scope: .write, query: [.by, .group]) {
            try await $0.setGroup($3.attribute(.group), $1, $2, $3)
        },
        Route(.delete, "/v1/leaderboards/{id}/memberships/{user}", scope: .write, query: [.by]) {
            try await $0.setGroup([], $1, $2, $3)
        },
    ]

    func groups(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let found = try await service.answer(question(about: nil, inquiry.key(match), query))
        return answer(at: found.position) {
            $0.objects("groups", found.value.groups) { $0.members(of: $1) }
            $0.frame(of: found.value)
        }
    }

    func group(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let question = try question(about: percentDecoded(match[.group]), inquiry.key(match), query)
        let found = try await service.answer(question)
        guard let group = found.value.groups.first else { throw Problem(Refusal.objection(.unknownGroup)) }
        let members = await nameDirectory.named(found.value.members, in: inquiry.project)
        return answer(at: found.position) {
            $0.members(of: group)
            $0.objects("contributions", members.enumerated()) { writer, member in
                writer.entryMembers(member.element, ReadOptions())
                writer.member("counts", question.offset + member.offset < group.countedCount)
            }
            $0.frame(of: found.value)
        }
    }

    func setGroup(_ group: [UInt8], _ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let membership = GroupMembership(user: try player(inquiry, match), dimension: query[.by], group: group)
        try await checkClan(of: membership, in: inquiry.key(match), by: inquiry.caller)
        _ = try await service.apply(
            MembershipRequest(inquiry.key(match), membership), accountGeneration: inquiry.caller.accountGeneration,
            sender: inquiry.caller.sender(at: inquiry.context.client))
        return Response(status: .noContent)
    }

    private func question(about group: String?, _ key: LeaderboardKey, _ query: Query) throws(Problem) -> GroupQuestion
    {
        var board = try query.board()
        (board.dimension, board.value) = (query[.by], group)
        let offset = try query.rowOffset() ?? 0
        return GroupQuestion(key, board, offset: offset, limit: try query.pageLimit())
    }
}

extension JSONWriter {
    fileprivate mutating func frame(of page: GroupPage) {
        member("by", page.dimension)
        member("total", page.total)
        member("season", page.season)
    }
}
