import ClusterTopology
package import ControlPlane
package import Leaderboards
package import NodeCalls
package import UseCases

// Releases a shard whose log has lost its end, without the lost records.
extension Administration {
    /// The state of a damaged shard, and the orders that were made, if any.
    package struct LossAnswer: Sendable {
        package var survey: LossSurvey
        package var isDone = false
        package var orders: [ClusterOrder] = []
    }

    /// - Parameter number: the last record of the log, as the operator knows it; nil changes nothing and only returns
    ///   the survey
    package func acceptLoss(of shard: ShardID, endingAt number: UInt64?, fromCheckpoint: Bool, _ call: AdminCall)
        async throws
        -> LossAnswer
    {
        // The orders first: if the quarantine is still the same at the commit, it was in force all the time.
        let state = try await state(ofShards: [Int(shard.number)], call)
        let inspection = try inspection(call)
        guard state.order(.quarantine, of: shard) != nil else { throw ClusterState.notQuarantined(shard) }
        let removed = Set(state.placement.removed.map(\.number))
        var survey = try await askingNode { try await inspection.survey(shard: Int(shard.number), removed: removed) }
        if fromCheckpoint { survey = survey.fromCheckpoint }
        guard let number else { return LossAnswer(survey: survey) }
        if fromCheckpoint, survey.problems.isEmpty, let (node, order) = survey.bridgeOrder, order.reflected == number {
            survey.bridge = try await askingNode { try await inspection.bridge(order, on: node) }
        }
        let now = clock()
        let decision = try state.acceptLoss(
            survey, endingAt: number, Signature(by: call.administrator.text, at: now))
        try await commit(decision, call, at: now)
        await hooks.didChange()
        await inspection.ordersChanged(released: decision.released)
        return LossAnswer(survey: survey, isDone: true, orders: decision.orders)
    }

    /// Commits all orders or, if one of them was changed in the meantime, none.
    private func commit(_ decision: ClusterDecision, _ call: AdminCall, at now: Timestamp) async throws {
        let writes = decision.orders.map { order in
            order.version == 0 ? ControlWrite.insert(.order(order)) : .replace(.order(order))
        }
        let note = note(call, decision.action, decision.target, detail: decision.detail)
        _ = try await changing { try await store.commit(writes, note, at: now) }
    }
}
