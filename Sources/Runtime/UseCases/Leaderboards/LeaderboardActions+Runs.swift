package import ControlPlane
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

    /// Applies a verifier's response.
    ///
    /// Only the rejection of a ranked run is audited, since it can change a closed season. The others are as frequent as scores.
    package func decidePendingRun(
        _ id: RunID, _ verdict: Verdict, of key: LeaderboardKey, by verifier: EndpointID, in project: Project
    ) async throws {
        let run = try await service.answer(RunQuestion(key, id)).value
        let request = VerdictRequest(key, id, verdict, user: run.user, ifPending: true)
        if run.isRanked, verdict.kind == .reject {
            try await audited(
                "run.reject", key.id, player: run.user, by: Principal(verifier: verifier, in: project),
                detail: id.description, change: { try await request.decide(on: service) })
        } else {
            _ = try await request.decide(on: service)
        }
    }
}
