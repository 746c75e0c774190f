package import Leaderboards
package import ShardModel

/// How far a shard is in the last division that it took part in:
///
///   varint  the number of shards before, varint the number after, u8 stage, varint mark
///
/// Added to the stage: 16 if it goes by kind, 32 if it reuses numbers, 64 if it is relayed, 128 if `Dedications` follow.
package struct Division: Hashable, ByteCoded {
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
        /// No division: a dedication has another pool, or a project that has no data yet.
        case revised = 6
    }

    /// The layout with which it begins.
    package let start: ShardLayout
    package let stage: Stage
    package let mark: UInt64
    /// Whether a filling child keeps its parent's leaderboard numbers and whole value stores, so that it can apply
    /// `Relay`s.
    let isRelayed: Bool
    /// Whether an earlier attempt may have given those numbers to other leaderboards. The child sets it.
    var reusesNumbers = false
    /// Whether a Redis key that is named like a level goes by its own hash. Before `LogRevision` 3, it followed the key
    /// with which its name begins.
    package var isByKind = false

    package init(_ layout: ShardLayout, _ stage: Stage, mark: UInt64 = 0, isRelayed: Bool = false) {
        start = layout.isDividing ? ShardLayout(from: layout.from, to: layout.to, layout.dedications)! : layout
        self.stage = stage
        self.mark = mark
        self.isRelayed = isRelayed
    }

    /// As `ShardLayout.modulus(of:)`.
    package var modulus: Int? { stage == .filling ? nil : inForce.from }

    /// A layout that is right about the keys of a shard in this state.
    package var inForce: ShardLayout { stage == .planned || stage == .filling ? start : start.completed }

    var isOver: Bool { stage.rawValue >= Stage.opened.rawValue }

    package func parent(of shard: ShardID) -> ShardID { ShardID(UInt16(start.parent(of: Int(shard.number)))) }

    /// The layout that the cluster has at least, if this is the state of a shard.
    package func layout(at shard: ShardID) -> ShardLayout {
        if stage == .revised { return start }
        let count = start.turn(of: Int(shard.number)) + (stage == .done ? 1 : 0)
        return ShardLayout(from: start.from, to: start.to, dividedCount: count, start.dedications)!
    }

    /// Whether a shard in this state has been in the other one.
    package func hasReached(_ other: Division) -> Bool {
        (start, stage.rawValue) >= (other.start, other.stage.rawValue)
    }

    /// Whether it is an operator's order. The first shard takes only one that was made for the newest layout.
    func isOrder(at shard: ShardID) -> Bool { stage == .planned || stage == .revised && shard.number == 0 }

    /// Whether a shard can get here in one step.
    func follows(_ last: Division?, at shard: ShardID) -> Bool {
        let nextRevision = (last?.start.dedications.revision ?? 0) + (start.from == start.to ? 1 : 0)
        if isOrder(at: shard), start.dedications.revision != nextRevision { return false }
        let isSame = last?.start == start
        let isAtRest = last.map { $0.isOver && $0.start.to == start.from && $0.start < start } ?? true
        switch stage {
        case .planned, .revised: return isAtRest
        case .filling: return last.map { isSame && $0.stage == .filling && $0.mark < mark } ?? true
        case .divided: return isAtRest || isSame && last?.stage == .planned
        case .opened: return isSame && last?.stage == .filling
        case .done: return isSame && last?.stage == .divided
        }
    }

    package func write(to writer: inout ByteWriter) {
        let hasDedications = start.dedications.revision > 0
        writer.writeVarint(UInt64(start.from))
        writer.writeVarint(UInt64(start.to))
        let options: UInt8 = (isByKind ? 16 : 0) | (reusesNumbers ? 32 : 0) | (isRelayed ? 64 : 0)
        writer.write(stage.rawValue | options | (hasDedications ? 128 : 0))
        writer.writeVarint(mark)
        if hasDedications { start.dedications.write(to: &writer) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let (from, to) = (try reader.readCount(atMost: 1 << 16), try reader.readCount(atMost: 1 << 16))
        let (flags, mark) = (try reader.read(UInt8.self), try reader.readVarint())
        let dedications = flags & 128 == 0 ? Dedications.none : try Dedications(from: &reader)
        guard let layout = ShardLayout(from: from, to: to, dedications), layout.isDividing,
            let stage = Stage(rawValue: flags & 15)
        else {
            throw .invalid("division")
        }
        self.init(stage == .revised ? layout.completed : layout, stage, mark: mark, isRelayed: flags & 64 != 0)
        reusesNumbers = flags & 32 != 0
        isByKind = flags & 16 != 0
    }
}
