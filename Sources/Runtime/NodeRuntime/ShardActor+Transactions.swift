import ClusterTopology
import Leaderboards
import NodeCalls
package import ShardEngine
import Synchronization

extension ShardActor {
    /// Waits for a transaction to let go of a user's entries: usually a few appends, and after a crash until it is settled.
    func outlast(_ hold: MissingPiece, in leaderboard: UInt32) async throws(ServiceError) {
        holdWaiters[leaderboard, default: 0] += 1
        defer { holdWaiters[leaderboard] = holdWaiters[leaderboard].flatMap { $0 > 1 ? $0 - 1 : nil } }
        if try await !poll(for: Transaction.patience + .seconds(2), until: { !shard.isMissing(hold) }) {
            throw .overloaded(retryAfter: 1)
        }
    }

    /// Lets those who wait for holds go before a new one. A large batch would otherwise never find all its users free.
    func yieldToHoldWaiters(of key: LeaderboardKey) async throws(ServiceError) {
        _ = try await poll(for: .milliseconds(100)) {
            shard.keyspace.number(of: key).flatMap { holdWaiters[$0] } == nil
        }
    }

    private func poll(for patience: Duration, until isDone: () -> Bool) async throws(ServiceError) -> Bool {
        let start = environment.clock.uptime()
        while true {
            try admitWrite()
            if isDone() { return true }
            let waited = environment.clock.uptime() - start
            if waited > patience { return false }
            do { try await environment.clock.sleep(for: .milliseconds(1) + waited / 16) } catch { throw .stopping }
        }
    }
}

extension Node {
    /// The transactions that this node's shards have found unfinished since the last call, for `LeaderboardService.settle`.
    package func takeOverduePromises() -> [OverduePromise] { environment.overdue.take() }

    /// The same, but waits until there are any.
    package func nextOverduePromises() async -> [OverduePromise] { await environment.overdue.next() }

    /// The same for the intents of Redis transactions with keys in several shards.
    package func nextOverdueCrossings() async -> [[UInt8]] { await environment.overdueCrossings.next() }

    /// The projects whose erasures are recorded as unfinished in a shard that this node owns.
    package func projectsWithPendingErasures() async -> [String] {
        let found: [[String]] = await environment.table.all.inspect {
            $0.role == .owner && $0.state.isSteady && !$0.state.isLent
                ? $0.shard.fences.projectsWithPendingErasures : []
        }
        return Array(found.joined())
    }
}

/// Bounded, because a shard reports each again until it is settled.
final class Overdue<Item: Sendable>: Sendable {
    private static var countMax: Int { 1000 }
    private let list = Mutex<[Item]>([])
    private let additions = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

    func add(_ items: [Item]) {
        if items.isEmpty { return }
        list.withLock { $0 += items.prefix(Self.countMax - $0.count) }
        additions.continuation.yield()
    }

    /// Waits for items, or until the task is cancelled.
    func next() async -> [Item] {
        for await _ in additions.stream { break }
        return take()
    }

    func take() -> [Item] { list.withLock { exchange(&$0, with: []) } }
}
