package import Leaderboards
package import ShardModel

extension CheckpointKey {
    package init(manifest generation: UInt64, of shard: ShardID) {
        self.init(kind: .shardManifest, shard: shard, serial: generation)
    }

    /// The key of a piece that a manifest refers to.
    package init(_ piece: StoredPiece, of shard: ShardID) {
        let kind: Kind =
            switch piece.kind {
            case .leaderboardManifest: .leaderboardManifest
            case .entryChunk: .entryChunk
            case .memberChunk: .memberChunk
            }
        self.init(kind: kind, shard: shard, serial: piece.serial)
    }
}
