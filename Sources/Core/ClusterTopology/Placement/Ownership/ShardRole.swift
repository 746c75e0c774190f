/// A node's role for a shard, with its number in messages between nodes.
package enum ShardRole: UInt8, Hashable, Sendable {
    /// Has nothing of the shard in memory.
    case vacant = 0
    /// Applies the records that the owner appends.
    case follower = 1
    /// Appends the shard's records.
    case owner = 2
}
