internal import AsyncIO
internal import Leaderboards
internal import StoragePorts
internal import Synchronization

enum BatchedTail: Sendable {
    case record(LogEntry)
    /// A replica that has reached the leader's end has no record of the shard.
    case empty
    /// No replica has a record of the shard, but none has said how far it has come.
    case unseen
}

/// Combines lookups of last records that come at the same time, as when a node takes over all shards of another. A
/// batch takes as many requests as one shard would.
final class TailBatches: Sendable {
    private typealias Waiter = (shard: ShardID, continuation: CheckedContinuation<BatchedTail?, Never>)

    private struct State {
        var askedAt: ContinuousClock.Instant?
        /// Nil unless a batch is being gathered.
        var waiters: [Waiter]?
    }

    private let state = Mutex(State())

    private static let gatheringTime = Duration.milliseconds(3)
    /// The first lookup after this long doesn't wait for others.
    private static let quietTime = Duration.milliseconds(50)

    /// The shard's part of a batch. Nil if the caller must ask alone.
    func entry(of shard: ShardID, lookUp: ([ShardID]) async -> [ShardID: BatchedTail]) async -> BatchedTail? {
        var gathers = false
        let entry: BatchedTail? = await withCheckedContinuation { continuation in
            state.withLock { state in
                let now = ContinuousClock.now
                let isQuiet = exchange(&state.askedAt, with: now).map { now - $0 >= Self.quietTime } ?? true
                if state.waiters?.append((shard, continuation)) != nil { return }
                if !isQuiet { (gathers, state.waiters) = (true, []) }
                continuation.resume(returning: nil)
            }
        }
        guard gathers else { return entry }
        try? await Task.sleep(for: Self.gatheringTime)
        let waiters = state.withLock { $0.waiters.take() } ?? []
        guard !waiters.isEmpty else { return nil }
        let entries = await lookUp(Set(waiters.map(\.shard)).union([shard]).sorted())
        for waiter in waiters { waiter.continuation.resume(returning: entries[waiter.shard]) }
        return entries[shard]
    }
}

extension LogReader {
    /// The last records of several shards, over as many replies as `tail` takes. A shard is missing if anything about it
    /// is in doubt.
    func lastEntries(of shards: [ShardID]) async -> [ShardID: BatchedTail] {
        // A slow leader may have more than the replicas. Single lookups report errors.
        guard case .success(let leader) = await leadership(in: nil, by: replicas.main, within: Self.timeout)
        else { return [:] }
        var answers: [Heads] = []
        // Giving up early would send servers that are already slow as many requests for each shard.
        for time in [Self.replicaTimeout, Self.timeout * 2] where answers.count * 2 < askCount {
            answers += await (1...askCount).concurrentResults { choice throws(Trouble) in
                try await heads(
                    of: shards, from: 1, choice: choice, within: time, answerByteCount: Self.batchByteCount / 4)
            }.compactMap { try? $0.get() }
        }
        guard answers.count * 2 >= askCount else { return [:] }
        let isCurrent = answers.contains { $0.through >= leader.state.last_seq }
        var newest = Heads()
        for answer in answers { newest.merge(answer) }
        var tails: [ShardID: BatchedTail] = [:]
        for shard in shards {
            switch newest.messages[shard]?.entry(in: group) {
            case nil: tails[shard] = isCurrent ? .empty : .unseen
            case .success(let entry)? where isCurrent: tails[shard] = .record(entry)
            default: break
            }
        }
        return tails
    }
}
