package import Leaderboards
package import StoragePorts

/// The key of a piece's bytes. Each kind has its own file with its layout.
///
/// All keys have 13 bytes. Numbers are big-endian, so that RocksDB's byte order is numeric order and the data of one
/// shard lies together. So a compaction after one shard's commit doesn't touch the files of other shards.
package protocol PieceKey: Hashable {
    static var kind: CheckpointKey.Kind { get }
    var shard: ShardID { get }
    var serial: UInt64 { get }
    init(shard: ShardID, serial: UInt64)
}

extension PieceKey {
    package var encoded: [UInt8] { KeyLayout(.piece, Self.kind, shard, serial).encoded }

    /// Nil if the bytes are not a key of this kind.
    package init?(decoding bytes: [UInt8]) {
        guard let layout = KeyLayout(decoding: bytes), layout.role == .piece, layout.kind == Self.kind else {
            return nil
        }
        self.init(shard: layout.shard, serial: layout.serial)
    }
}

extension CheckpointKey {
    /// The key of the piece's bytes.
    var encodedPieceKey: [UInt8] {
        switch kind {
        case .shardManifest: ShardManifestKey(shard: shard, serial: serial).encoded
        case .leaderboardManifest: LeaderboardManifestKey(shard: shard, serial: serial).encoded
        case .entryChunk: EntryChunkKey(shard: shard, serial: serial).encoded
        case .memberChunk: MemberChunkKey(shard: shard, serial: serial).encoded
        }
    }

    init?(decodingPieceKey bytes: [UInt8]) {
        guard let layout = KeyLayout(decoding: bytes), layout.role == .piece else { return nil }
        self.init(kind: layout.kind, shard: layout.shard, serial: layout.serial)
    }
}
