internal import Leaderboards
internal import ShardEngine
internal import ShardModel

/// A recovered shard on its way to its actor.
///
/// Sendable because recovery keeps no reference to it: after the hand-over only the actor has it.
struct RecoveredShard: @unchecked Sendable {
    var shard: Shard
    var tail = ShardTail()
    /// The last record that the newest checkpoint reflects, and the one before.
    var checkpointPosition: LogPosition?
    var previousPosition: LogPosition?
    /// The number of the newest checkpoint's last record.
    var checkpointNumber: UInt64 = 0
    /// The size of the records applied after it.
    var appliedBytes = 0
    /// The stored checkpoints, oldest first. The shard was loaded from the last.
    var generations: [UInt64] = []
    /// Pieces that only earlier checkpoints needed, to be deleted.
    var retired: [StoredPiece] = []
    /// Set if a piece of the checkpoint can't be read, so that the one before is needed.
    var damage: String?
}
