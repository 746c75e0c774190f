package import ClusterTopology
package import Leaderboards
import NodeCalls
package import ShardEngine
package import ShardModel

/// Asks what a node has of some shards.
package struct HoldingsQuestion: Hashable, FieldCoded {
    package enum Wish: UInt8, Sendable {
        case look = 0
        case verified = 1
        case newer = 2
    }

    package var shards: [Int]
    package var wish = Wish.look

    package static let layout = Layout(
        Self.init, .list(\.shards, of: .count(\.self, atMost: 1 << 16), atMost: 1 << 16), .enumCase(\.wish))
}

/// A node's holdings of one shard, with its checkpoints oldest first.
///
/// `applied` is the position of the last record that it applied. Below `aged`, the log is older than the time it is
/// kept for. Both are 0 if there is none. From `floor` on, this node needs the log for anything else.
package struct ShardHoldings: Hashable, FieldCoded {
    package var role: ShardRole
    package var applied: LogPosition
    package var aged = LogPosition.start
    package var floor: LogPosition?
    package var checkpoints: [HeldCheckpoint]

    package static let layout = Layout(
        Self.init, .enumCase(\.role), .fixedPosition(\.applied), .fixedPosition(\.aged),
        .optional(\.floor, of: .fixedPosition(\.self)), .list(\.checkpoints, atMost: 64))
}

/// A checkpoint in a node's store, with the last record that it reflects. `byteCount` is 0 if it wasn't counted. It is
/// verified if it was loaded completely and every content hash held.
package struct HeldCheckpoint: Hashable, FieldCoded {
    package var generation: UInt64
    package var record: ShardPoint
    package var byteCount = 0
    package var isVerified: Bool

    package static let layout = Layout(
        Self.init, .fixed(\.generation), .value(\.record), .count(\.byteCount), .flag(\.isVerified))
}

extension ShardPoint: FieldCoded {
    package static let layout = Layout(
        Self.init, .fixedPosition(\.position), .fixed(\.number), .value(\.hash), .fixed(\.epoch))
}

/// Asks for a chunk of a checkpoint. The answer is an encoded `CheckpointChunk`.
package struct ChunkQuestion: Hashable, FieldCoded {
    package var shard: Int
    package var generation: UInt64
    package var place: CheckpointPlace

    package static let layout = Layout(
        { Self(shard: $0, generation: $1, place: CheckpointPlace(pieces: $2, bytes: $3)) },
        .count(\.shard, atMost: 1 << 16), .fixed(\.generation), .count(\.place.pieces), .count(\.place.bytes))
}
