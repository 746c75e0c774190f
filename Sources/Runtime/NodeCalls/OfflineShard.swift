package import Leaderboards
package import ShardEngine

/// A shard that was rebuilt from a backup and serves nobody.
package protocol OfflineShard {
    var id: ShardID { get }

    /// Runs `body` with everything about `keys` in memory. The record is dropped.
    func change(loading keys: [LeaderboardKey], at time: Timestamp, _ body: (Shard, inout RecordBuilder) -> Void) throws
}
