package import ClusterTopology
package import Leaderboards
package import ShardEngine
package import ShardModel

/// A node's report of itself and its shards. Its state is `ready`, or says why not.
package struct NodeReport: Hashable, FieldCoded {
    package var node: UInt64
    package var incarnation: UInt64
    package var state: String
    package var shardCount: Int
    package var shards: [ShardSight]

    package init(node: UInt64, incarnation: UInt64, state: String, shardCount: Int, shards: [ShardSight]) {
        self.node = node
        self.incarnation = incarnation
        self.state = state
        self.shardCount = shardCount
        self.shards = shards
    }

    package static let layout = Layout(
        Self.init, .fixed(\.node), .fixed(\.incarnation), .text(\.state), .count(\.shardCount, atMost: 1 << 16),
        .list(\.shards, atMost: 1 << 16))
}

/// One node's view of one shard. Epoch, number, position and hash are those of the last record that it applied.
/// `checkpoint` is the generation of its newest checkpoint, or 0.
package struct ShardSight: Hashable, FieldCoded {
    package var shard: ShardID
    package var role: ShardRole
    package var isBehind = false
    package var epoch: UInt64 = 0
    package var number: UInt64 = 0
    package var position = LogPosition.start
    package var hash = ChainHash.zero
    package var leaderboardCount = 0
    package var memoryBytes = 0
    package var checkpoint: UInt64 = 0
    package var checkpointPosition = LogPosition.start
    package var problem: String?
    package var log = LogSight()

    package init(shard: ShardID, role: ShardRole) {
        self.shard = shard
        self.role = role
    }

    package static let layout = Layout(
        { Self(shard: ShardID($0), role: $1) }, .varint(\.shard.number), .enumCase(\.role)
    ).then(
        .flag(\.isBehind), .varint(\.epoch), .varint(\.number), .value(\.position), .value(\.hash),
        .count(\.leaderboardCount), .count(\.memoryBytes), .varint(\.checkpoint), .value(\.checkpointPosition),
        .optionalText(\.problem), .varint(\.log.number), .varint(\.log.epoch), .value(\.log.position),
        .optional(\.log.owner, of: .fixed(\.self)), .optional(\.log.heir, of: .fixed(\.self)),
        .optional(\.log.target, of: .fixed(\.self)), .optionalText(\.log.quarantine))
}

/// Asks a follower for its fingerprint at a record, or the owner (with number and position 0) for that at its next one.
package struct FingerprintQuestion: Hashable, FieldCoded {
    package var shard: Int
    package var number: UInt64
    package var position: LogPosition

    package init(shard: Int, number: UInt64 = 0, position: LogPosition = .start) {
        self.shard = shard
        self.number = number
        self.position = position
    }

    package static let layout = Layout(
        Self.init, .count(\.shard, atMost: 1 << 16), .varint(\.number), .value(\.position))
}

/// A shard's fingerprint in one node, at a record.
package struct PlacedFingerprint: Hashable, FieldCoded {
    package var number: UInt64
    package var position: LogPosition
    package var content: ShardFingerprint

    package init(number: UInt64, position: LogPosition, content: ShardFingerprint) {
        self.number = number
        self.position = position
        self.content = content
    }

    package static let layout = Layout(Self.init, .varint(\.number), .value(\.position), .value(\.content))
}

extension ShardFingerprint: FieldCoded {
    package static let layout = Layout(Self.init, .value(\.rest), .list(\.leaderboards, atMost: 1 << 24))
}

extension ShardFingerprint.Part: FieldCoded {
    package static let layout = Layout(Self.init, .value(\.key), .value(\.hash))
}

package struct PeerNumber: Hashable, FieldCoded {
    package var number: UInt64
    package init(_ number: UInt64) { self.number = number }

    package static let layout = Layout(Self.init, .varint(\.number))
}

/// Asks for checkpoints.
package struct CheckpointQuestion: Hashable, FieldCoded {
    package var verifies: Bool
    package var shards: ShardQuestion

    package static let layout = Layout(Self.init, .flag(\.verifies), .value(\.shards))
}

extension CheckpointQuestion {
    package init(_ shards: [Int], verifies: Bool) {
        self.shards = ShardQuestion(shards: shards)
        self.verifies = verifies
    }
}

/// A node's checkpoint.
package struct CheckpointSight: Hashable, FieldCoded {
    package enum Verdict: Hashable, Sendable {
        case unknown
        case sound(ChainHash)
        case damaged(String)
    }

    package var shard: ShardID
    package var generation: UInt64
    package var number: UInt64 = 0
    package var position = LogPosition.start
    package var epoch: UInt64 = 0
    package var hash = ChainHash.zero
    package var leaderboardCount = 0
    package var entryCount = 0
    package var byteCount = 0
    package var verdict = Verdict.unknown

    package init(shard: ShardID, generation: UInt64) {
        self.shard = shard
        self.generation = generation
    }

    package static let layout = Layout(
        { Self(shard: ShardID($0), generation: $1) }, .varint(\.shard.number), .varint(\.generation)
    ).then(
        .varint(\.number), .value(\.position), .varint(\.epoch), .value(\.hash), .count(\.leaderboardCount),
        .count(\.entryCount), .count(\.byteCount), .value(\.verdict))
}

extension CheckpointSight.Verdict: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        switch self {
        case .unknown: writer.write(tag: 0)
        case .sound(let content): writer.write(tag: 1, content)
        case .damaged(let reason): writer.write(tag: 2, reason)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 0: self = .unknown
        case 1: self = .sound(try ChainHash(from: &reader))
        case 2: self = .damaged(try reader.readString())
        default: throw .invalid("verdict")
        }
    }
}

// A chain hash: u64 × 2.
extension ChainHash: FieldCoded {
    package static let layout = Layout(Self.init, .fixed(\.low), .fixed(\.high))
}
