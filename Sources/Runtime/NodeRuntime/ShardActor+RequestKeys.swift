internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts
internal import Telemetry

// The disk work for archived request keys.
extension ShardActor {
    /// Loads a leaderboard, and what the shard has stored of a request key.
    func load(requestKey: [UInt8], of key: LeaderboardKey) async throws(ServiceError) {
        while true {
            _ = try await prepareRead(key, BoardSelector())
            let missing = shard.idempotencyKeys.missing(forRequestKey: requestKey, project: key.project)
            if missing.isEmpty { return }
            try await load(missing)
        }
    }

    /// The memory that `flushRequestPages` would free now.
    var flushableRequestBytes: Int {
        guard role != .vacant, !state.isLent, state.isServing, !state.isReloading, !isTakingCheckpoint,
            !keeping.isReserved
        else { return 0 }
        return shard.idempotencyKeys.unstoredRequestBytes
    }

    /// Stores sealed pages ahead of the next checkpoint, to free their memory.
    func flushRequestPages() async {
        guard flushableRequestBytes > 0 else { return }
        isTakingCheckpoint = true
        defer { endCheckpoint() }
        var writes = SlowLog.measure("store idempotency keys") { shard.idempotencyKeys.beginRequestWrites() }
        do throws(CheckpointStoreError) {
            while let batch = writes.nextBatch(of: id) {
                try await commit(batch, isCounted: false)
                try checkUse()
            }
            shard.idempotencyKeys.complete(writes)
        } catch {
            environment.logger.warning("idempotency keys of shard \(id) stay in memory for now: \(error)")
        }
    }

    var hasExpiredRequests: Bool {
        mayDoOwnWork && shard.idempotencyKeys.nextRequestExpiry.map { $0 <= environment.clock.now() } == true
    }

    func expireRequests() async throws(ServiceError) {
        if hasExpiredRequests {
            _ = try await write("expire idempotency keys") { shard, record in
                shard.idempotencyKeys.expireRequests(into: &record)
            }
        }
    }

    var requestKeyUsage: RequestKeyUsage {
        if state.isLent { return RequestKeyUsage() }
        let sizes = shard.idempotencyKeys.requestBytes.values
        return RequestKeyUsage(
            memoryBytes: shard.idempotencyKeys.requestMemoryBytes, storedBytes: sizes.reduce(0, +),
            limitUsed: Double(sizes.max() ?? 0) / Double(shard.settings.requestByteCountMax))
    }

    /// Names the projects behind the alert, since the node's metrics have no project label.
    func warnOfRequestLimit() {
        let limit = shard.settings.requestByteCountMax
        for (project, byteCount) in shard.idempotencyKeys.requestBytes where role == .owner && byteCount > limit / 5 * 4
        {
            environment.logger.warning(
                "project \(project) uses \(byteCount * 100 / limit) % of idempotency-bytes in shard \(id)")
        }
    }
}

extension Housekeeping {
    private static var shardBufferBytes: Int { 4 << 20 }
    private static var nodeBufferBytes: Int { 16 << 20 }

    /// Flushes the shards with the most unstored pages, until each shard and the node are within their bounds.
    func flushRequestPages(of shards: [ShardActor], sizes: [Int]) async {
        var total = sizes.reduce(0, +)
        guard total >= Self.shardBufferBytes else { return }
        for (shard, size) in zip(shards, sizes).sorted(by: { $0.1 > $1.1 }) {
            guard size >= Self.shardBufferBytes || total > Self.nodeBufferBytes, !Task.isCancelled else { return }
            await shard.flushRequestPages()
            total -= size
        }
    }
}

/// The request keys of a shard.
struct RequestKeyUsage {
    var memoryBytes = 0
    var storedBytes = 0
    /// The share of the limit that the largest project uses.
    var limitUsed = 0.0

    static func metrics(of shards: [RequestKeyUsage]) -> [MetricFamily] {
        [
            MetricFamily(.idempotencyMemory, Double(shards.reduce(0) { $0 + $1.memoryBytes })),
            MetricFamily(.idempotencyBytes, Double(shards.reduce(0) { $0 + $1.storedBytes })),
            MetricFamily(.idempotencyLimitUsed, shards.map(\.limitUsed).max() ?? 0),
        ]
    }
}

extension RequestWrites {
    /// Nil when all pieces were taken.
    mutating func nextBatch(of shard: ShardID) -> CheckpointBatch? {
        var batch = CheckpointBatch()
        while !batch.isFull, let (piece, bytes) = next() { batch.write(bytes, to: CheckpointKey(piece, of: shard)) }
        return batch.isEmpty ? nil : batch
    }
}
