package import Leaderboards
import NodeCalls
package import ShardModel

extension LeaderboardActions {
    package func decideRun(_ run: RunID, _ verdict: Verdict, on id: String, by principal: Principal) async throws -> Run
    {
        let key = try principal.authorize(id)
        let user = try await service.answer(RunQuestion(key, run)).value.user
        let request = VerdictRequest(key, run, verdict, user: user, ifPending: false)
        let action =
            switch verdict.kind {
            case .accept: "run.accept"
            case .reject: "run.reject"
            case .review: "run.review"
            }
        // The reason may name the player, and an erasure wouldn't find it in the audit log.
        return try await audited(
            action, id, player: user, by: principal, detail: run.description, if: \.isChange,
            change: { try await request.decide(on: service) }
        ).run
    }

    /// Applies a verifier's response. An admin authorized its endpoint by subscribing it to runs.
    ///
    /// It isn't audited: the audit log has a limit, so players could push the staff's actions out of it.
    package func decidePendingRun(_ run: RunID, _ verdict: Verdict, of key: LeaderboardKey) async throws {
        let user = try await service.answer(RunQuestion(key, run)).value.user
        _ = try await VerdictRequest(key, run, verdict, user: user, ifPending: true).decide(on: service)
    }
}
