import Leaderboards
import RankTrees

/// A board's entries in order, in one tree for the whole board or one for each value of a dimension. Implements the tie
/// rule, and so determines ranks.
///
/// If equal scores share a rank without gaps, a second forest contains one representative of each distinct score, whose
/// index determines the rank.
/// Invariant: it contains exactly one slot of every run of equal scores that has a visible entry.
final class Ranking {
    var forest: RankForest
    private let isDense: Bool
    private var representatives: RankForest
    /// The entries of hidden members. Nil if there are none.
    var hidden: HiddenEntries?
    var states = RankingStates()
    private let limits: RankForest.Limits

    init(rules: BoardRules) {
        forest = RankForest(limits: rules.limits)
        isDense = rules.tie == .sharedDense
        representatives = RankForest(limits: rules.limits)
        limits = rules.limits
    }

    var memoryBytes: Int {
        forest.memoryBytes + (isDense ? representatives.memoryBytes : 0) + (hidden?.forest.memoryBytes ?? 0)
    }

    /// The place of an entry among equal ones.
    enum Place {
        case byRule
        /// By time, according to the tie rule.
        case byTime
        /// Before the first equal entry for which the closure returns false. For entries that must keep an existing
        /// order.
        case after((_ existing: UInt32) -> Bool)
        case index(Int)
    }

    /// Returns the number of entries before the new one.
    @discardableResult
    func insert(_ slot: UInt32, key: UInt64, tree: UInt32, _ place: Place = .byRule, in board: Board) -> Int {
        let index: Int
        switch place {
        case .after(let precedes): index = forest.insert(slot, key: key, in: tree, orderedBy: precedes)
        case .index(let wanted): index = forest.insert(slot, key: key, in: tree, at: wanted)
        case .byTime:
            index = forest.insert(slot, key: key, in: tree, orderedBy: { board.precedesByTime($0, slot) })
        case .byRule:
            if let placement = board.rules.placement {
                index = forest.insert(slot, key: key, in: tree, placing: placement)
            } else if board.hasNamelessTies {
                return insert(
                    slot, key: key, tree: tree, board.placeBesideErased(of: slot, key: key, in: self), in: board)
            } else {
                index = forest.insert(slot, key: key, in: tree, orderedBy: { board.precedes($0, slot) })
            }
        }
        if board.members.hasMarks, board.members.isHidden(board.member(of: slot)) {
            addHidden(slot, key: key, tree: tree)
        } else if isDense {
            represent(slot, key: key, tree: tree, in: board)
        }
        Components.didJoin(slot, self)
        return index
    }

    func remove(_ slot: UInt32, in board: Board) {
        Components.willRerank(slot, in: board)
        Components.willLeave(slot, self)
        if isHidden(slot) {
            removeHidden(slot)
        } else if isDense {
            unrepresent(slot, in: board)
        }
        _ = forest.remove(slot)
    }

    /// The rank among all visible entries. A hidden entry has the one that it would have if it alone were shown.
    ///
    /// Precondition: the slot has an entry.
    func rank(of slot: UInt32, in board: Board) -> Rank {
        switch board.rules.tie {
        case .first, .last, .member: return Rank(index: index(of: slot)!)
        case .sharedWithGap: return Rank(index: count(aheadOf: slot, in: board))
        case .sharedDense:
            let tree = forest.tree(of: slot)!
            return Rank(
                index: representatives.count(
                    before: forest.key(of: slot)!, in: tree, orderedBy: { board.compareFurther($0, slot) < 0 }))
        }
    }

    /// How many visible entries have a better rank. Precondition: the slot has an entry.
    func count(aheadOf slot: UInt32, in board: Board) -> Int {
        if board.rules.ranksAreUnique { return index(of: slot)! }
        let tree = forest.tree(of: slot)!
        let key = forest.key(of: slot)!
        if board.rules.hasOneColumn { return count(below: key, in: tree) }
        let isBetter = { (other: UInt32) in board.compareFurther(other, slot) < 0 }
        let ofAll = forest.count(before: key, in: tree, orderedBy: isBetter)
        return ofAll - (hidden.map { $0.forest.count(before: key, in: tree, orderedBy: isBetter) } ?? 0)
    }

    /// The rank in the whole board that an entry with a score would get.
    ///
    /// - Parameter isBehind: whether it would follow an entry with an equal score
    func rank(ofNew score: Score, replacing own: UInt32?, in board: Board, isBehind: (UInt32) -> Bool) -> Rank {
        func isAhead(_ slot: UInt32) -> Bool {
            let other = board.score(of: slot)
            guard let index = (0..<score.count).first(where: { other[$0] != score[$0] }) else { return isBehind(slot) }
            return board.rules.columns[index].isBetter(other[index], than: score[index])
        }
        let key = board.rules.coding.key(ofBits: score[0])
        var count: Int
        if isDense {
            count = representatives.count(before: key, in: 0, orderedBy: isAhead)
        } else {
            count = forest.count(before: key, in: 0, orderedBy: isAhead)
            if let hidden { count -= hidden.forest.count(before: key, in: 0, orderedBy: isAhead) }
        }
        if let own, !isHidden(own), isAhead(own), !isDense || !hasVisibleEqual(of: own, in: board) { count -= 1 }
        return Rank(index: max(count, 0))
    }

    // MARK: Hiding

    /// Takes an entry out of the visible ones. It keeps its place in `forest`.
    func hide(_ slot: UInt32, in board: Board) {
        guard !isHidden(slot), let tree = forest.tree(of: slot), let key = forest.key(of: slot) else { return }
        Components.willLeave(slot, self)
        if isDense { unrepresent(slot, in: board) }
        addHidden(slot, key: key, tree: tree)
    }

    func show(_ slot: UInt32, in board: Board) {
        guard isHidden(slot), let tree = forest.tree(of: slot), let key = forest.key(of: slot) else { return }
        removeHidden(slot)
        Components.didJoin(slot, self)
        if isDense { represent(slot, key: key, tree: tree, in: board) }
    }

    private func addHidden(_ slot: UInt32, key: UInt64, tree: UInt32) {
        let hidden = hidden ?? HiddenEntries(limits: limits)
        self.hidden = hidden
        let place = forest.rank(of: slot)!
        hidden.forest.insert(slot, key: key, in: tree, orderedBy: { self.forest.rank(of: $0)! < place })
    }

    func removeHidden(_ slot: UInt32) {
        guard let hidden else { return }
        _ = hidden.forest.remove(slot)
        if hidden.forest.totalCount == 0 { self.hidden = nil }
    }

    // MARK: Distinct scores

    /// Makes the new entry `slot` the representative of its score, unless a neighbour has the same.
    private func represent(_ slot: UInt32, key: UInt64, tree: UInt32, in board: Board) {
        if equalNeighbour(of: slot, key: key, in: board) == nil {
            insertRepresentative(slot, key: key, tree, in: board)
        }
    }

    /// Before `slot` is removed: makes a neighbour with the same score the representative.
    private func unrepresent(_ slot: UInt32, in board: Board) {
        guard representatives.contains(slot), let key = forest.key(of: slot), let tree = forest.tree(of: slot) else {
            return
        }
        _ = representatives.remove(slot)
        if let heir = equalNeighbour(of: slot, key: key, in: board) {
            insertRepresentative(heir, key: key, tree, in: board)
        }
    }

    func hasVisibleEqual(of slot: UInt32, in board: Board) -> Bool {
        equalNeighbour(of: slot, key: forest.key(of: slot)!, in: board) != nil
    }

    /// Another visible entry with the same score.
    private func equalNeighbour(of slot: UInt32, key: UInt64, in board: Board) -> UInt32? {
        func isEqual(_ entry: RankForest.Entry) -> Bool {
            entry.key == key && board.compareFurther(entry.slot, slot) == 0
        }
        var next = forest.entry(before: slot)
        while let before = next, isEqual(before) {
            if !isHidden(before.slot) { return before.slot }
            next = forest.entry(before: before.slot)
        }
        next = forest.entry(after: slot)
        while let after = next, isEqual(after) {
            if !isHidden(after.slot) { return after.slot }
            next = forest.entry(after: after.slot)
        }
        return nil
    }

    private func insertRepresentative(_ slot: UInt32, key: UInt64, _ tree: UInt32, in board: Board) {
        representatives.insert(slot, key: key, in: tree, orderedBy: { board.compareFurther($0, slot) < 0 })
    }

    /// Finds all representatives after a bulk load.
    func representAll(in board: Board) {
        guard isDense else { return }
        for tree in 0..<UInt32(forest.treeCount) { represent(0..<forest.count(in: tree), of: tree, in: board) }
    }

    /// Finds the representatives among entries that were appended to a tree.
    func represent(_ indices: Range<Int>, of tree: UInt32, in board: Board) {
        guard isDense, !indices.isEmpty else { return }
        var last = indices.lowerBound > 0 ? forest.entry(at: indices.lowerBound - 1, in: tree) : nil
        forest.forEach(in: tree, at: indices) { entry in
            if let last, last.key == entry.key, board.compareFurther(last.slot, entry.slot) == 0 { return true }
            last = entry
            insertRepresentative(entry.slot, key: entry.key, tree, in: board)
            return true
        }
    }
}
