import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel
import UseCases

/// Clearing a leaderboard, and undoing that.
extension GatewayResponder {
    static let clearRoutes = [
        Route(.post, "/v1/leaderboards/{id}/clear", scope: .admin) { responder, inquiry, match, _ in
            try await responder.clear(inquiry, match, undo: nil)
        },
        Route(.post, "/v1/leaderboards/{id}/undo-clear", scope: .admin, query: [.deletedAt, .force]) {
            try await $0.clear($1, $2, undo: .init(deletedAt: $3.time(.deletedAt), isForced: $3.flag(.force)))
        },
    ]

    private func clear(_ inquiry: Inquiry, _ match: Route.Match, undo: ClearCommand.Undo?) async throws -> Response {
        let id = try match.leaderboardID()
        let command = ClearCommand(undo: undo, requestKey: try idempotencyKey(inquiry.request.headers))
        do {
            let outcome = try await actions.clear(id, command, by: inquiry.principal)
            return answer(json: outcome.value.json(id: id).adding("position", .string(outcome.position.description)))
        } catch let error as ServiceError where error == ClearRequest.fullTrash {
            throw Problem(.limitReached, ClearRequest.fullTrashAdvice)
        }
    }
}
