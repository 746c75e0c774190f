import AsyncIO
import Leaderboards
package import ShardEngine
import ShardModel

// Ends transactions. All of this can be repeated, and by several nodes at once.
extension LeaderboardService {
    typealias StepResult = Result<Positioned<[SubmissionOutcome]>, ServiceError>

    /// Does what the nodes that began these transactions haven't done. What fails is overdue again later.
    package func settle(_ overdue: [OverduePromise]) async {
        await withDiscardingTaskGroup { group in
            for one in overdue { group.addTask { await self.settle(one.promise, of: one.key) } }
        }
    }

    private func settle(_ promise: Promise, of key: LeaderboardKey) async {
        let partners = promise.partners.map { LeaderboardKey(project: key.project, id: $0) }
        guard !promise.isDecided, let decider = partners.first else {
            _ = await commit(promise.transaction, in: partners, decidedBy: key)
            return
        }
        var isDecided = false
        do throws(ServiceError) {
            isDecided = try await apply(DecisionRequest(key: decider, transaction: promise.transaction)).value
        } catch {
            // A leaderboard isn't deleted while it has a decision to tell.
            guard error == .refused(.unknownLeaderboard) else { return }
        }
        _ = await send(isDecided ? .commit : .release, of: promise.transaction, to: [key])
    }

    /// The decider forgets the transaction once nobody will ask for it any more.
    func commit(_ transaction: Transaction, in keys: [LeaderboardKey], decidedBy decider: LeaderboardKey) async
        -> [LeaderboardKey: StepResult]
    {
        let results = await send(.commit, of: transaction, to: keys)
        for case .failure(let error) in results.values where error != .refused(.unknownLeaderboard) { return results }
        _ = await send(.release, of: transaction, to: [decider])
        return results
    }

    func send(_ step: TransactionStep.Kind, of transaction: Transaction, to keys: [LeaderboardKey]) async
        -> [LeaderboardKey: StepResult]
    {
        let results: [StepResult] = await keys.concurrentResults { key throws(ServiceError) in
            try await self.apply(TransactionStep(key: key, transaction: transaction, kind: step))
        }
        return Dictionary(zip(keys, results)) { _, last in last }
    }
}
