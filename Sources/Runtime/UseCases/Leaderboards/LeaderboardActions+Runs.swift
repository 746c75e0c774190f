import NodeCalls
package import ShardModel

extension LeaderboardActions {
    /// - Parameter isAutomatic: the verdict is a verifier's response, and applies only to a run that is still pending
    @discardableResult
    package func decideRun(
        _ run: RunID, _ verdict: Verdict, on id: String, isAutomatic: Bool = false, by principal: Principal
    ) async throws -> Run {
        let key = try principal.authorize(id)
        let user = try await service.answer(RunQuestion(key, run)).value.user
        let request = VerdictRequest(key, run, verdict, user: user, ifPending: isAutomatic)
        let action =
            switch verdict.kind {
            case .accept: "run.accept"
            case .reject: "run.reject"
            case .review: "run.review"
            }
        // The reason may name the player, and an erasure wouldn't find it in the audit log.
        return try await audited(
            action, id, player: user, by: principal, detail: run.description, waits: !isAutomatic, if: \.isChange,
            change: { try await request.decide(on: service) }
        ).run
    }
}
