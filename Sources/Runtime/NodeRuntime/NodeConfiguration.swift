internal import Glibc
import Leaderboards
package import ShardEngine

/// Limits and behaviour of a node. Limits that affect outcomes are in `ShardSettings`.
package struct NodeConfiguration: Sendable {
    /// Number of shards. Fixed when a data directory is created.
    package var shardCount = 256
    package var shard = ShardSettings()
    /// With this many reads a second of another node's shard, this one follows it and answers them. 0: never.
    package var hotReads = 0
    /// Greatest size of the commands in a shard's open record; further ones wait in its `WriteBacklog`.
    package var pendingBytesMax = RecordRoom().pendingByteCountMax
    /// Greatest number of requests that wait in one shard; further ones get 503. Projects share the second half.
    package var waitersMax = 20_000
    /// How many commands of a project a shard runs before other projects have their turn…
    package var turnQuantum = 2048
    /// …and how many further runs and requests may wait, half of them of one project; further ones get 503.
    package var queuedMax = 20_000
    /// How long bulk work runs before its event loop serves other requests.
    package var timeSlice = Duration.milliseconds(2)
    package var durability = Durability.durable
    /// With relaxed durability: how long a record gathers commands before it is appended…
    package var relaxedDelay: Duration = .milliseconds(100)
    /// …and how many bytes of a shard may wait for the log before answers wait as well.
    package var relaxedBytesMax = 2 << 20
    /// A shard is checkpointed when its log has grown by this much…
    package var checkpointBytes = 64 << 20
    /// …or, after a checkpoint that wrote at least this much, by as much as that wrote…
    package var largeCheckpointBytes = 16 << 20
    /// …or when its last checkpoint is this old and something changed.
    package var checkpointAge: Duration = .seconds(60)
    /// How often checkpoints are scanned for metadata of removed players. Nil for never.
    package var scrubInterval: Duration?
    /// Memory for all leaderboards together; beyond it, the least recently used are removed from memory.
    package var memoryBytesMax = 4 << 30
    /// How much of a checkpoint an actor writes between two commands, in bytes.
    package var checkpointSliceBytes = 256 << 10
    /// Pause of a checkpoint while commands arrive, as a multiple of its working time.
    package var checkpointRest = 4
    /// Nil in a cluster, whose log is on other disks.
    package var diskReserve: DiskReserve?
    /// The number of this node in records.
    package var node: UInt64 = 1
    /// A random number for each start of the process.
    package var incarnation: UInt64 = 1

    package init() {}

    package mutating func limitShards(idempotencyBytes: Int, attachmentBytes: Int, trashRetention: Duration) {
        shard.requestByteCountMax = idempotencyBytes
        shard.attachmentByteCountMax = attachmentBytes
        shard.trashRetention = trashRetention
    }

    /// Shrinks the limits, so that tests reach them with a few small requests.
    package mutating func shrinkLimits() {
        shard.shrink()
        pendingBytesMax = shard.records.pendingByteCountMax
        checkpointSliceBytes = 1 << 10
    }
}

/// When a write is answered.
package enum Durability: Sendable {
    /// When its record would survive a power cut.
    case durable
    /// Immediately. A crash can undo the answers of the last tenth of a second or two, or of a longer time if the disk
    /// is slow.
    case relaxed
}
