internal import ShardEngine
internal import ShardModel

/// A recovered shard on its way to its actor.
///
/// Sendable because recovery keeps no reference to it: after the hand-over only the actor has it.
struct RecoveredShard: @unchecked Sendable {
    var shard: Shard
    var tail = ShardTail()
    /// The shard was loaded from the last of its generations.
    var checkpoint = CheckpointProgress()
    /// Pieces that only earlier checkpoints needed, to be deleted.
    var retired: [StoredPiece] = []
    /// Set if a piece of the checkpoint can't be read, so that the one before is needed.
    var damage: String?
}
