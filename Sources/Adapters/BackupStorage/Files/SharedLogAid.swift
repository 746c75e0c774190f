package import Leaderboards
package import ShardEngine
package import StoragePorts

/// What a node does for a backup of its cluster, besides reading its store and its logs.
package struct SharedLogAid: Sendable {
    package typealias Take = (CheckpointKey, [UInt8]) async throws -> Void

    /// Delays truncation of the log for a while. Called with every request and every part that is sent.
    package var hold: @Sendable () -> Void
    /// Whether the log has all records after a checkpoint, or the whole history if that is nil.
    package var continues: @Sendable (ShardID, ShardManifest?) async throws -> Bool
    /// Passes on the pieces of another node's checkpoint, the shard's manifest last. Returns false if no node has one
    /// that the log continues; then some pieces may have been passed on.
    package var relay: @Sendable (ShardID, Take) async throws -> Bool
    /// The number of shards, if they may have been divided since the start.
    package var shardCount: @Sendable () -> Int? = { nil }

    package init(
        hold: @escaping @Sendable () -> Void,
        continues: @escaping @Sendable (ShardID, ShardManifest?) async throws -> Bool,
        relay: @escaping @Sendable (ShardID, Take) async throws -> Bool
    ) {
        self.hold = hold
        self.continues = continues
        self.relay = relay
    }
}
