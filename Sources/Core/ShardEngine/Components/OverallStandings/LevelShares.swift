import Leaderboards
import RankTrees

/// What each entry of one level's board has added to the totals, so that it can be taken back without that board.
///
/// Invariant: after `findMoves`, a slot's share is current unless the slot is in `changed` or `unread`.
final class LevelShares {
    /// Everything but reviews and bans that the rows of a sealed board depend on. It is known without the board.
    struct Seal: Equatable {
        let version: UInt32
        let sum: Leaderboard.BoardSum
        let marks: [UInt32: UInt8]
        let withdrawn: [UInt32: UInt64]
    }

    var seal: Seal?
    private(set) var hasHiddenRows = false
    private let totals: PlayerTotals
    private let scoring: LevelScoring
    /// How many places earn points. Nil for sums.
    private let placeCount: Int?
    private let changed = SlotQueue()
    private var unread: Range<UInt32> = 0..<0
    private var players = PagedColumn<UInt32>(absent: .max)
    private var values = PagedColumn<UInt64>(absent: 0)
    private var visibilities = PagedColumn<UInt8>(absent: 0)
    /// No later slot has a share.
    private var slotCount: UInt32 = 0
    private var kept: Set<UInt32> = []
    /// The kept rows that take up a rank, in order.
    private var keptRanks: [UInt32] = []
    private var edgeVersion: UInt64?
    /// Whether the last step read all changes. Otherwise an entry without a share may already have moved others.
    private var wasCurrent = false

    init(of board: Board, scoredBy scoring: LevelScoring, in totals: PlayerTotals) {
        (self.totals, self.scoring) = (totals, scoring)
        placeCount = (scoring.points ?? totals.arithmetic.rule.points)?.count
        board.addObserver(changed)
        let slotCount = board.isAllTime ? UInt32(board.members.table.slotCapacity) : board.slotCount
        guard placeCount != nil, totals.adjustments.count < slotCount else {
            unread = 0..<slotCount
            return
        }
        if totals.adjustments.isEmpty { return }
        for member in totals.adjustments.keys.compactMap(board.members.find) + board.members.withdrawn.keys {
            if let slot = board.slot(of: member) { changed.insert(slot) }
        }
    }

    var isCurrent: Bool { changed.isEmpty && unread.isEmpty }

    var memoryBytes: Int {
        let columnBytes: Int = players.memoryBytes + values.memoryBytes + visibilities.memoryBytes
        return 512 + columnBytes + changed.memoryBytes + kept.count * 12
    }

    func observes(_ board: Board) -> Bool { board.states.standingsQueues?.contains { $0 === changed } == true }
    func stopObserving() { changed.cancel() }

    /// Sets the hidden rows that keep their places, in order.
    func keep(_ slots: [UInt32], in board: Board) {
        for slot in kept.symmetricDifference(slots) { changed.insert(slot) }
        (kept, keptRanks, edgeVersion) = (Set(slots), slots, nil)
        guard board.rules.tie == .sharedDense else { return }
        keptRanks = slots.indices.filter { $0 == 0 || !board.sharesRank(slots[$0 - 1], with: slots[$0]) }
            .map { slots[$0] }.filter { !board.ranking.hasVisibleEqual(of: $0, in: board) }
    }

    /// Reads changed entries until the budget is used up.
    func update(from board: Board, budget: inout Int) {
        hasHiddenRows = board.ranking.hidden != nil
        // A small board is finished at once, because it may be folded before the next step.
        let floor = min(budget - 256, 0)
        var searchCost = 0
        if placeCount != nil, edgeVersion != board.edgeVersion {
            if mayHaveMoves(in: board) { searchCost = findMoves(in: board) }
            edgeVersion = board.edgeVersion
        }
        while budget > floor, let slot = changed.next() ?? unread.popFirst() {
            budget -= 1
            set(presentShare(of: slot, in: board), at: slot)
        }
        budget -= searchCost
        wasCurrent = isCurrent
    }

    /// Takes shares back until the budget is used up. Returns true when none is left.
    func withdraw(budget: inout Int) -> Bool {
        while budget > 0, slotCount > 0 {
            slotCount -= 1
            if players[Int(slotCount)] != .max || slotCount % 64 == 0 { budget -= 1 }
            set(nil, at: slotCount)
        }
        return slotCount == 0
    }

    /// Asks the changed entries, if they are fewer than the places and hidden entries that `findMoves` may ask.
    private func mayHaveMoves(in board: Board) -> Bool {
        let countMax: Int = (placeCount ?? 0) + board.count - board.visibleCount
        guard wasCurrent, edgeVersion != nil, kept.isEmpty, changed.slots.count <= countMax else { return true }
        return changed.slots.contains { slot in
            share(at: slot)?.visibility == .visible
                || (!board.ranking.isHidden(slot) && value(of: slot, in: board) != nil)
        }
    }

    /// Enqueues the entries that others have moved to another place. Returns how many it has asked.
    ///
    /// Tied entries move together, so it asks one for all. A place may be shared by thousands.
    private func findMoves(in board: Board) -> Int {
        let ranking = board.ranking
        var (index, count) = (0, 0)
        while true {
            var next: RankForest.Entry?
            ranking.forest.forEach(in: 0, at: index..<board.count) { entry in
                if changed.contains(entry.slot) { index += 1 } else { next = entry }
                return next == nil
            }
            guard let next else { return count }
            let old = share(at: next.slot).flatMap { $0.value == PlayerTotals.unplaced ? nil : $0.value }
            let new = value(of: next.slot, in: board)
            if old == nil, new == nil { return count }
            let end =
                board.rules.ranksAreUnique
                ? index + 1 : ranking.forest.count(before: next.key, in: 0) { board.compareFurther($0, next.slot) <= 0 }
            if old != new {
                ranking.forest.forEach(in: 0, at: index..<end) { entry in
                    changed.insert(entry.slot)
                    return true
                }
            }
            (index, count) = (end, count + 1)
        }
    }

    private func value(of slot: UInt32, in board: Board) -> UInt64? {
        let ranking = board.ranking
        guard let key = ranking.forest.key(of: slot) else { return nil }
        guard let placeCount else { return board.rules.coding.bits(ofKey: key) }
        let keptAhead = keptRanks.partitioningIndex {
            ranking.forest.rank(of: $0)! >= ranking.forest.rank(of: slot)! || board.sharesRank($0, with: slot)
        }
        let place = board.rank(of: slot).number - 1 + keptAhead
        return place < placeCount ? UInt64(place) : nil
    }

    private func unplacedValue(of slot: UInt32, in board: Board) -> UInt64? {
        guard !totals.adjustments.isEmpty, board.ranking.forest.contains(slot) else { return nil }
        let (members, member) = (board.members, board.member(of: slot))
        return totals.adjustments[members.pseudonym(of: member) ?? members.name(of: member)].map { _ in
            PlayerTotals.unplaced
        }
    }

    private func presentShare(of slot: UInt32, in board: Board) -> PlayerTotals.Share? {
        guard let value = value(of: slot, in: board) ?? unplacedValue(of: slot, in: board) else { return nil }
        let (members, member) = (board.members, board.member(of: slot))
        guard board.ranking.isHidden(slot) else {
            return .init(
                player: totals.player(named: members.table.name(of: member)), value: value, visibility: .visible)
        }
        let name = members.pseudonym(of: member) ?? members.name(of: member)
        return .init(
            player: name.withUnsafeBytes(totals.player), value: value, visibility: kept.contains(slot) ? .kept : .hidden
        )
    }

    private func share(at slot: UInt32) -> PlayerTotals.Share? {
        let index = Int(slot)
        guard players[index] != .max else { return nil }
        return .init(player: players[index], value: values[index], visibility: .init(rawValue: visibilities[index])!)
    }

    private func set(_ new: PlayerTotals.Share?, at slot: UInt32) {
        let (old, index) = (share(at: slot), Int(slot))
        guard old != new else { return }
        if let old { totals.count(old, on: scoring, isLeaving: true) }
        players[index] = new?.player ?? .max
        guard let new else { return }
        totals.count(new, on: scoring, isLeaving: false)
        values[index] = new.value
        if visibilities[index] != new.visibility.rawValue { visibilities[index] = new.visibility.rawValue }
        slotCount = max(slotCount, slot + 1)
    }
}
