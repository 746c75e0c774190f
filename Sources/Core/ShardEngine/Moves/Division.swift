package import Leaderboards
package import ShardModel

/// How far a shard is in the last division that it took part in:
///
///   varint  the number of shards before, varint the number after, u8 stage, varint mark
package struct Division: Hashable, Sendable {
    /// In their order. Stored, so never reuse a number.
    package enum Stage: UInt8, Sendable {
        /// The first shard has the operator's order.
        case planned = 1
        /// A child takes parcels and serves nobody. The mark names the attempt, and a higher one starts again.
        case filling = 2
        /// The parent has dropped what its children have. From here on there is no way back.
        case divided = 3
        /// A child serves. The mark is a record of its parent, after all that concern the child's leaderboards.
        case opened = 4
        /// The parent knows that its children serve.
        case done = 5
    }

    package let from: Int
    package let to: Int
    package let stage: Stage
    package let mark: UInt64

    package init(_ layout: ShardLayout, _ stage: Stage, mark: UInt64 = 0) {
        (from, to) = (layout.from, layout.to)
        self.stage = stage
        self.mark = mark
    }

    /// As `ShardLayout.modulus(of:)`.
    package var modulus: Int? {
        switch stage {
        case .planned: from
        case .filling: nil
        case .divided, .opened, .done: to
        }
    }

    package func parent(of shard: ShardID) -> ShardID { ShardID(shard.number % UInt16(from)) }

    /// The layout that the cluster has at least, if this is the state of a shard.
    package func layout(at shard: ShardID) -> ShardLayout {
        ShardLayout(from: from, to: to, dividedCount: Int(parent(of: shard).number) + (stage == .done ? 1 : 0))!
    }

    /// Whether a shard in this state has been in the other one.
    func hasReached(_ other: Division) -> Bool { (to, stage.rawValue) >= (other.to, other.stage.rawValue) }

    /// Whether a shard can get here in one step.
    func follows(_ last: Division?) -> Bool {
        let isSame = last?.from == from && last?.to == to
        let isAtRest = last.map { $0.to == from && ($0.stage == .opened || $0.stage == .done) } ?? true
        switch stage {
        case .planned: return isAtRest
        case .filling: return last.map { isSame && $0.stage == .filling && $0.mark < mark } ?? true
        case .divided: return isAtRest || isSame && last?.stage == .planned
        case .opened: return isSame && last?.stage == .filling
        case .done: return isSame && last?.stage == .divided
        }
    }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(from))
        writer.writeVarint(UInt64(to))
        writer.write(stage.rawValue)
        writer.writeVarint(mark)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let (from, to) = (try reader.readCount(atMost: 1 << 16), try reader.readCount(atMost: 1 << 16))
        guard let layout = ShardLayout(from: from, to: to), layout.isDividing,
            let stage = Stage(rawValue: try reader.read())
        else {
            throw .invalid("division")
        }
        self.init(layout, stage, mark: try reader.readVarint())
    }
}
