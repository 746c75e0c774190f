import Leaderboards
import RankTrees
import ShardModel

/// The scores and the order of a board of standings: each player's total, and their number of levels.
///
/// Levels add to a player's *tally*, and `settle` copies it to their *row*, which decides their place. So the board
/// stays in order while tallies change.
final class PlayerTotals {
    /// What one entry of a level contributes.
    struct Share: Equatable {
        let player: UInt32
        /// The bits of its first column, or its 0-based place if places earn points.
        let value: UInt64
        let visibility: Visibility
    }

    enum Visibility: UInt8 {
        case visible, hidden
        /// Hidden, but it keeps its place in a closed season's result.
        case kept
    }

    private struct Tally {
        var sum = ExactSum()
        /// How often the player has each place.
        var places: [Int32] = []
        var levelCount: Int32 = 0
        var hiddenCount: Int32 = 0
        var keptCount: Int32 = 0
    }

    struct Row: Hashable {
        /// Orders totals that are too large for their column.
        var exact: Int128 = 0
        var bits: UInt64 = 0
        var places: [Int32] = []
        var levelCount: Int32 = 0
    }

    let members: Members
    let points: [Int]?
    let column: Column
    /// Nil if rows have no `display`.
    var formatter: ValueFormatter?
    private let fixed: FixedPoint?
    private var tallies = SegmentedArray<Tally>()
    private var rows = SegmentedArray<Row>()
    private let changed = SlotQueue()
    private var kept: Set<UInt32> = []
    private var keptInOrder: [UInt32]?

    init(points: [Int]?, column: Column, seed: UInt64) {
        members = Members(seed: seed, dimensionCount: 0)
        (self.points, self.column, fixed) = (points, column, column.fixedPoint)
    }

    var isSettled: Bool { changed.isEmpty }

    var memoryBytes: Int {
        let arrayBytes: Int = points.map { 32 + 4 * $0.count } ?? (column.type == .decimal && fixed == nil ? 64 : 0)
        let playerBytes: Int = MemoryLayout<Tally>.stride + MemoryLayout<Row>.stride + arrayBytes
        return members.memoryBytes + changed.memoryBytes + rows.count * playerBytes
    }

    /// Adds the player if they are new. The caller must then count a share of theirs.
    func player(named name: UnsafeRawBufferPointer) -> UInt32 {
        let player = members.member(named: name)
        while rows.count <= player {
            rows.append(Row())
            tallies.append(Tally())
        }
        return player
    }

    func count(_ share: Share, isLeaving: Bool) {
        count(share, isLeaving ? -1 : 1, in: &tallies[Int(share.player)])
        changed.insert(share.player)
    }

    /// Moves changed players to their places, until the budget is used up.
    func settle(_ board: Board, budget: inout Int) {
        while budget > 0, let player = changed.next() {
            budget -= 8
            settle(player, in: board)
        }
    }

    /// Players with equal rows share a rank.
    func row(of player: UInt32) -> Row { rows[Int(player)] }

    func score(of player: UInt32) -> Score {
        var score = Score()
        score.append(bits: rows[Int(player)].bits, type: column.type)
        score.append(.integer(Int64(rows[Int(player)].levelCount)))
        return score
    }

    /// Compares players with the same key: by total, then by countback. Negative if the first one leads.
    func compare(_ first: UInt32, _ second: UInt32) -> Int {
        let (left, right) = (rows[Int(first)], rows[Int(second)])
        if left.bits != right.bits { return column.isBetter(left.bits, than: right.bits) ? -1 : 1 }
        if left.exact != right.exact { return (left.exact < right.exact) == (column.order == .ascending) ? -1 : 1 }
        if left.places == right.places { return 0 }
        return right.places.lexicographicallyPrecedes(left.places) ? -1 : 1
    }

    fileprivate func keptSlots(in ranking: Ranking) -> [UInt32] {
        if let keptInOrder { return keptInOrder }
        let slots = kept.map { (index: ranking.forest.rank(of: $0)!, slot: $0) }.sorted(by: <).map(\.slot)
        keptInOrder = slots
        return slots
    }

    private func count(_ share: Share, _ change: Int32, in tally: inout Tally) {
        var value = column.value(ofBits: share.value)
        if let points {
            if tally.places.isEmpty { tally.places = Array(repeating: 0, count: points.count) }
            tally.places[Int(share.value)] += change
            value = .integer(Int64(points[Int(share.value)]))
        } else if let units = fixed?.units(of: value.double) {
            value = Int64(exactly: units).map { .integer($0) } ?? .decimal(units)
        }
        tally.sum.add(value, isNegated: change < 0)
        tally.levelCount += change
        if share.visibility == .hidden { tally.hiddenCount += change }
        if share.visibility == .kept { tally.keptCount += change }
    }

    private func settle(_ player: UInt32, in board: Board) {
        let tally = tallies[Int(player)]
        let total = tally.sum.value(as: column.type, dividedBy: Int(fixed?.scale ?? 1))
        let row = Row(
            exact: tally.sum.integer, bits: column.bits(of: total) ?? 0, places: tally.places,
            levelCount: tally.levelCount)
        if tally.keptCount > 0, tally.hiddenCount == 0 {
            kept.insert(player)
            keptInOrder = nil
        } else if kept.remove(player) != nil {
            keptInOrder = nil
        }
        if row != rows[Int(player)] { move(player, to: row, in: board) }
        guard row.levelCount > 0 else { return members.forget(player) }
        if tally.hiddenCount + tally.keptCount > 0 {
            board.ranking.hide(player, in: board)
        } else {
            board.ranking.show(player, in: board)
        }
        board.edgeVersion &+= 1
    }

    private func move(_ player: UInt32, to row: Row, in board: Board) {
        if board.ranking.forest.contains(player) {
            board.willChange(player)
            board.ranking.remove(player, in: board)
        }
        rows[Int(player)] = row
        guard row.levelCount > 0 else { return }
        board.ranking.forest.insert(player, key: key(of: row), in: 0) { other in
            let order = compare(other, player)
            return order == 0 ? members.isName(of: other, before: player) : order < 0
        }
    }

    /// For sums: the number of levels and then 48 bits of the total, so that `compare` is seldom needed.
    private func key(of row: Row) -> UInt64 {
        let total = column.key(ofBits: row.bits)
        guard points == nil else { return total }
        // Decimals lose their last digits. Integers are clamped around 0, whose key is in the middle.
        let (low, high): (UInt64, UInt64) = (0x7FFF_8000_0000_0000, 0x8000_7FFF_FFFF_FFFF)
        let coarse: UInt64 = column.type == .decimal ? total >> 16 : min(max(total, low), high) - low
        return UInt64(~UInt16(clamping: row.levelCount)) << 48 | coarse
    }

    func addDisplay(to entry: inout Entry) { entry.display = formatter?.text(entry.score.value(0)) }
}

extension Board {
    /// The hidden rows of standings that keep their places, in order. Nil for other boards.
    var keptTotals: [UInt32]? { totals?.keptSlots(in: ranking) }

    /// Nil unless it holds standings.
    @inline(__always)
    var totals: PlayerTotals? { states.totals }
}
