internal import Leaderboards
import NodeCalls

// A script's writes depend on what it has read, so nothing may come in between, even if a shard changes owner. Before the
// first write, each hold therefore becomes a logged *lock*. The script takes effect if and only if all keys get one
// (docs/internals/transactions.md).
extension Crossing {
    /// Without an intent there is only one step, which checks its holds itself.
    var usesLocks: Bool { terms.isScripted && hasIntent }

    /// False if a hold was lost. No key is locked then.
    func lock() async throws(ServiceError) -> Bool {
        guard try await askAll(.lock).contains(where: \.isHoldLost) else { return true }
        try await unlock()
        return false
    }

    func unlock() async throws(ServiceError) { _ = try await askAll(.unlock) }

    /// Takes no holds: other crossings may have the finished keys while they wait for the locked ones.
    func finishUnderLocks() async throws(ServiceError) {
        let answers = try await askAll(.survey)
        let done = Set(answers.flatMap(\.done))
        if answers.contains(where: \.hasIntent), !done.isEmpty || !answers.contains(where: \.hasChanged) {
            _ = try await runStages(without: done)
        }
        try await unlock()
        _ = try await ask(.dropIntent, of: anchor)
    }

    private func askAll(_ action: CrossingStep.Action) async throws(ServiceError) -> [CrossingAnswer] {
        let steps = holds.groups.flatMap { $0.chunks(of: 128) }.map { holds.step(action, on: $0) }
        return try await courier.send(steps).map { result throws(ServiceError) in try result.get() }
    }
}
