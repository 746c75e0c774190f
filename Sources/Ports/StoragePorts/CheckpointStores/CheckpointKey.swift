package import Leaderboards

/// Identifies a piece. The shard assigns ascending serials, so no piece is ever overwritten.
package struct CheckpointKey: Hashable, Sendable {
    /// Numbers are never reused.
    package enum Kind: UInt8, Sendable, CaseIterable {
        /// A shard's state at a position: its leaderboards, each with the serial of its manifest. Serial: the
        /// generation.
        case shardManifest = 1
        /// A leaderboard's state: definition, seasons, and the serials of its chunks in order.
        case leaderboardManifest = 2
        /// About a thousand entries of one ranking, in rank order.
        case entryChunk = 3
        /// The names of up to 1024 members, by slot.
        case memberChunk = 4
    }

    package let kind: Kind
    package let shard: ShardID
    package let serial: UInt64

    package init(kind: Kind, shard: ShardID, serial: UInt64) {
        self.kind = kind
        self.shard = shard
        self.serial = serial
    }
}

extension CheckpointKey: CustomStringConvertible {
    package var description: String { "\(kind) \(serial) of shard \(shard)" }
}
