import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NIOCore
import NodeCalls
import ShardModel
import UseCases

/// Deleted leaderboards: list, undelete, purge.
extension GatewayResponder {
    static let trashRoutes = [
        Route(.get, "/v1/deleted-leaderboards", scope: .admin, query: [.limit, .cursor]) {
            try await $0.listDeleted($1, $3)
        },
        Route(.post, "/v1/leaderboards/{id}/undelete", scope: .admin, query: [.deletedAt]) {
            try await $0.undelete($1, $2, $3)
        },
        Route(.post, "/v1/leaderboards/{id}/purge", scope: .admin, query: [.deletedAt]) {
            try await $0.purge($1, $2, $3)
        },
    ]

    private func listDeleted(_ inquiry: Inquiry, _ query: Query) async throws -> Response {
        try inquiry.principal.authorizeAllLeaderboards()
        let limit = try query.integer(.limit, in: 1...Self.listLimitMax) ?? Self.listLimitMax
        let name = "\(inquiry.project)\ndeleted-leaderboards"
        let cursor = try query.name(behind: name)
        let found = try await service.deletedLeaderboards(of: inquiry.project, after: cursor, limit: limit + 1)
        let page = found.prefix(limit)
        let next = found.count > limit ? page.last.map { Cursor(.after($0.cursor)).encoded(for: name) } : nil
        return answer {
            $0.objects("leaderboards", page) { writer, deleted in
                writer.member("id", deleted.key.id)
                writer.member("entry_count", deleted.entryCount)
                writer.member("deleted_at", deleted.deletedAt.description)
                writer.member("expires_at", deleted.expiresAt.description)
            }
            $0.member("next", next)
        }
    }

    private func undelete(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (id, time) = try (match.leaderboardID(), query.time(.deletedAt))
        do {
            return answer(changed: try await actions.undelete(id, deletedAt: time, by: inquiry.principal))
        } catch ServiceError.refused(.unknownLeaderboard) {
            throw Problem.notInTrash
        } catch ServiceError.refused(.leaderboardExists) {
            throw Problem(
                .leaderboardExists,
                "Another leaderboard or a Redis key has taken this id. Delete it first, then undelete this one by its "
                    + "deleted_at.")
        }
    }

    private func purge(_ inquiry: Inquiry, _ match: Route.Match, _ query: Query) async throws -> Response {
        let (id, time) = try (match.leaderboardID(), query.time(.deletedAt))
        do {
            try await actions.purge(id, deletedAt: time, by: inquiry.principal)
        } catch ServiceError.refused(.unknownLeaderboard) {
            throw Problem.notInTrash
        }
        return Response(status: .noContent)
    }
}

extension Problem {
    fileprivate static var notInTrash: Problem {
        Problem(.unknownLeaderboard, "There is no such deleted leaderboard. It may have been undeleted or purged.")
    }
}
