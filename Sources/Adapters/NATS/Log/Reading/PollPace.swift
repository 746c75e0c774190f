internal import ShardModel
internal import StoragePorts

/// Recognises a bulk load in what a follower reads.
///
/// A bulk load is polled less often: each poll wakes a dozen threads, and a shard's records apply faster together, while
/// its trees are in the cache (docs/internals/log.md).
struct PollPace {
    private var bulkUntil: ContinuousClock.Instant?

    /// Followers lag by up to this much during a bulk load, which adds as much to a failover.
    static let bulkInterval = Duration.milliseconds(200)
    /// A poll shows a bulk load if it returns this much in total, and this much per record.
    static let bulkByteCount = 32 << 10
    static let bulkRecordByteCount = 2 << 10

    /// Takes the records that a poll has returned.
    mutating func note(_ entries: [LogEntry], at now: ContinuousClock.Instant) {
        let byteCount = entries.reduce(0) { $0 + $1.record.payload.count }
        guard byteCount >= max(Self.bulkByteCount, Self.bulkRecordByteCount * entries.count) else { return }
        // Long enough to outlast one poll that falls between two batches.
        bulkUntil = now + Self.bulkInterval * 2
    }

    func isBulk(at now: ContinuousClock.Instant) -> Bool { bulkUntil.map { now < $0 } ?? false }
}
