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
        /// The bits of its first column, or else its 0-based place or `unplaced` if places earn points.
        let value: UInt64
        let visibility: Visibility
    }

    /// Lists a player with an adjustment, although their place earns nothing.
    static let unplaced = UInt64.max

    enum Visibility: UInt8 {
        case visible, hidden
        /// Hidden, but it keeps its place in a closed season's result.
        case kept
    }

    private struct Tally {
        var sum = ExactSum()
        /// Instead of `sum` if only the best levels count. The best first.
        var amounts: [StandingsArithmetic.Amount] = []
        var shareCount: Int32 = 0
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
        var isListed = false
    }

    let members: Members
    let arithmetic: StandingsArithmetic
    /// In `Thousandths`, by player.
    let adjustments: [[UInt8]: Int]
    let column: Column
    /// Nil if rows have no `display`.
    var formatter: ValueFormatter?
    private var amountCount = 0
    private var tallies = SegmentedArray<Tally>()
    private var rows = SegmentedArray<Row>()
    private let changed = SlotQueue()
    private var kept: Set<UInt32> = []
    private var keptInOrder: [UInt32]?

    init(_ basis: StandingsTable.Basis, adjustments: [[UInt8]: Int], seed: UInt64) {
        members = Members(seed: seed, dimensionCount: 0)
        arithmetic = StandingsArithmetic(basis.rule, column: basis.column, adjustments: adjustments.values)
        (self.adjustments, column) = (adjustments, arithmetic.column)
    }

    var isSettled: Bool { changed.isEmpty }

    var memoryBytes: Int {
        let arrayBytes: Int =
            arithmetic.placeCount.map { 32 + 4 * $0 } ?? (column.type == .decimal && column.decimals == nil ? 64 : 0)
        let playerBytes: Int = MemoryLayout<Tally>.stride + MemoryLayout<Row>.stride + arrayBytes
        let otherBytes: Int = amountCount * MemoryLayout<StandingsArithmetic.Amount>.stride + adjustments.count * 96
        return members.memoryBytes + changed.memoryBytes + rows.count * playerBytes + otherBytes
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

    func count(_ share: Share, on level: LevelScoring, isLeaving: Bool) {
        count(share, on: level, isLeaving ? -1 : 1, in: &tallies[Int(share.player)])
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

    private func count(_ share: Share, on level: LevelScoring, _ change: Int32, in tally: inout Tally) {
        tally.shareCount += change
        if share.visibility == .hidden { tally.hiddenCount += change }
        if share.visibility == .kept { tally.keptCount += change }
        if let placeCount = arithmetic.placeCount {
            if tally.places.isEmpty { tally.places = Array(repeating: 0, count: placeCount) }
            if share.value == Self.unplaced { return }
            tally.places[Int(share.value)] += change
        }
        tally.levelCount += change
        let amount = arithmetic.amount(of: share.value, on: level)
        guard arithmetic.rule.bestCount != nil else { return tally.sum.add(amount: amount, isNegated: change < 0) }
        let index = tally.amounts.partitioningIndex { !arithmetic.isBetter($0, than: amount) }
        if change < 0 { tally.amounts.remove(at: index) } else { tally.amounts.insert(amount, at: index) }
        amountCount += Int(change)
    }

    private func row(of tally: Tally, player: UInt32) -> Row {
        var (sum, levelCount) = (tally.sum, tally.levelCount)
        if let best = arithmetic.rule.bestCount {
            for amount in tally.amounts.prefix(best) { sum.add(amount: amount) }
            // A sum ranks by its number of levels first, so those that are dropped must give no advantage.
            if arithmetic.placeCount == nil { levelCount = min(levelCount, Int32(best)) }
        }
        if !adjustments.isEmpty, let points = adjustments[members.name(of: player)] {
            sum.add(amount: arithmetic.amount(ofAdjustment: points))
        }
        // Totals that look the same are equal, however they are made up of doubles and units.
        let hasDoubles = arithmetic.hasDoubles
        return Row(
            exact: hasDoubles ? 0 : sum.integer, bits: arithmetic.total(of: sum), places: tally.places,
            levelCount: levelCount,
            isListed: tally.shareCount > 0)
    }

    private func settle(_ player: UInt32, in board: Board) {
        let tally = tallies[Int(player)]
        let row = row(of: tally, player: player)
        if tally.keptCount > 0, tally.hiddenCount == 0 {
            kept.insert(player)
            keptInOrder = nil
        } else if kept.remove(player) != nil {
            keptInOrder = nil
        }
        if row != rows[Int(player)] { move(player, to: row, in: board) }
        guard row.isListed else { return members.forget(player) }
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
        guard row.isListed else { return }
        board.ranking.forest.insert(player, key: key(of: row), in: 0) { other in
            let order = compare(other, player)
            return order == 0 ? members.isName(of: other, before: player) : order < 0
        }
    }

    /// For sums: the number of levels and then 48 bits of the total, so that `compare` is seldom needed.
    private func key(of row: Row) -> UInt64 {
        let total = column.key(ofBits: row.bits)
        guard arithmetic.placeCount == nil, arithmetic.rule.ranksLevelsFirst else { return total }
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
