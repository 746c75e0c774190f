import AdminUseCases
import ControlPlane
import Formats
import HTTPTypes
import ShardModel
import UseCases

extension AdminRoute {
    static let clearing: [AdminRoute] = [
        AdminRoute(.post, "projects/{project}/clear-leaderboard") { try await $0.clear { _ in nil } },
        AdminRoute(.post, "projects/{project}/undo-clear-leaderboard") { exchange in
            try await exchange.clear { ClearCommand.Undo(deletedAt: $0.time("deleted_at"), isForced: $0.flag("force")) }
        },
    ]
}

extension Exchange {
    fileprivate func clear(undo: (ObjectReader) -> ClearCommand.Undo?) async throws -> AdminAnswer {
        let (leaderboard, command) = try read { body in
            let command = ClearCommand(undo: undo(body), requestKey: body.text("idempotency_key", byteCount: 1...128))
            return (body.text("leaderboard", byteCount: 1...128, required: true) ?? "", command)
        }
        let outcome = try await administration.clear(leaderboard, in: id("project"), command, call)
        return AdminAnswer(outcome.json(id: leaderboard))
    }
}
