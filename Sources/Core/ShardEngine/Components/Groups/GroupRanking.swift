import Leaderboards
import RankTrees

/// The groups of one board in order. A group is a tree of a dimension's ranking, and has that tree's number for its slot.
///
/// It is derived and never stored: the first read makes it, scores keep the sums current, and each later read moves the groups
/// that have changed.
/// Invariant: a group that isn't in `changed` is in `order` with its score, if it has a visible or kept entry.
final class GroupRanking {
    let scoring: GroupScoring
    /// If set, sums are in its units.
    private let fixed: FixedPoint?
    private let ofMembers: Column
    /// Type and order of the groups' scores.
    let column: Column
    /// Where the lowest sum leads, a missing member would be an advantage. So tree n has the groups that are n members short of
    /// `top`, and ranks behind tree n - 1. Otherwise all groups are in tree 0.
    private(set) var order: RankForest
    /// Of the visible entries. Only if all members count.
    private var sums = SegmentedDictionary<ExactSum>()
    private var changed = SegmentedDictionary<Bool>()
    /// By group, in order: the hidden entries of a closed season that still count, such as those of erased players.
    private var kept: [UInt32: [UInt32]] = [:]

    init(_ scoring: GroupScoring, of ranking: Ranking, _ rules: BoardRules) {
        self.scoring = scoring
        fixed = rules.first.fixedPoint
        ofMembers = rules.first
        column = Column(
            name: "score", type: scoring.rule.isAverage ? .decimal : rules.first.type, order: rules.first.order,
            operator: .sum)
        order = RankForest(limits: rules.limits)
        for group in 0..<UInt32(ranking.forest.treeCount) where ranking.count(in: group) > 0 {
            changed[group] = true
            if rule.top == nil { sums[group] = sum(of: group, in: ranking) }
        }
    }

    private var rule: GroupRule { scoring.rule }

    var memoryBytes: Int { order.memoryBytes + sums.capacity * 80 + changed.capacity * 5 }

    /// Call this before an entry leaves its group or is hidden, and after the opposite.
    func count(_ slot: UInt32, isLeaving: Bool, in ranking: Ranking) {
        guard let group = ranking.forest.tree(of: slot), let key = ranking.forest.key(of: slot)
        else { return }
        changed[group] = true
        if rule.top == nil, !ranking.isHidden(slot) {
            let value = score(ofKey: key)
            sums.withSegment(of: group) { $0[group, default: ExactSum()].add(value, isNegated: isLeaving) }
        }
    }

    /// Brings `order` up to date. Equal groups are listed by name.
    func settle(in ranking: Ranking, kept new: [UInt32: [UInt32]], name: (_ group: UInt32) -> [UInt8]) {
        for group in Set(kept.keys).union(new.keys) where kept[group] != new[group] { changed[group] = true }
        kept = new
        // All of them first, because the name of an empty one may have been freed.
        for group in changed.keys { _ = order.remove(group) }
        for group in changed.keys {
            let keptKeys = countedKeptKeys(of: group, in: ranking)
            let count = countedCount(of: group, in: ranking) + keptKeys.count
            var total = sums[group] ?? sum(of: group, in: ranking)
            for key in keptKeys { total.add(self.score(ofKey: key)) }
            let score = total.value(
                as: column.type, dividedBy: (rule.isAverage ? max(count, 1) : 1) * Int(fixed?.scale ?? 1))
            guard count > 0, let bits = column.bits(of: score) else { continue }
            let needsAll = scoring.ranksIncompleteLast && column.order == .ascending && !rule.isAverage
            let missingCount = needsAll ? (rule.top ?? count) - count : 0
            order.insert(group, key: column.key(ofBits: bits), in: UInt32(missingCount)) {
                name($0).lexicographicallyPrecedes(name(group))
            }
        }
        changed = SegmentedDictionary()
    }

    func groups(at places: Range<Int>) -> [UInt32] {
        var (groups, first) = ([UInt32](), 0)
        for tree in 0..<UInt32(order.treeCount) {
            let end = first + order.count(in: tree)
            groups += places.clamped(to: first..<end).compactMap { order.entry(at: $0 - first, in: tree)?.slot }
            first = end
        }
        return groups
    }

    func rank(ofKey key: UInt64, in tree: UInt32) -> Int {
        (0..<tree).reduce(order.count(below: key, in: tree) + 1) { $0 + order.count(in: $1) }
    }

    /// How many of a group's visible members count.
    func countedCount(of group: UInt32, in ranking: Ranking) -> Int {
        min(ranking.count(in: group), rule.top.map { $0 - countedKeptKeys(of: group, in: ranking).count } ?? .max)
    }

    private func countedKeptKeys(of group: UInt32, in ranking: Ranking) -> [UInt64] {
        kept[group, default: []].enumerated()
            .prefix { keptBefore, slot in keptBefore + (ranking.index(of: slot) ?? 0) < rule.top ?? .max }
            .compactMap { ranking.forest.key(of: $0.element) }
    }

    private func sum(of group: UInt32, in ranking: Ranking) -> ExactSum {
        var sum = ExactSum()
        ranking.forEach(in: group, at: 0..<countedCount(of: group, in: ranking)) { entry in
            sum.add(score(ofKey: entry.key))
            return true
        }
        return sum
    }

    private func score(ofKey key: UInt64) -> Column.Value {
        let value = ofMembers.value(ofBits: ofMembers.bits(ofKey: key))
        return fixed.map { .decimal($0.units(of: value.double)) } ?? value
    }
}

extension Ranking {
    @inline(__always)
    func countInGroup(_ slot: UInt32, isLeaving: Bool) { states.groups?.count(slot, isLeaving: isLeaving, in: self) }
}

extension Board {
    var groupBytes: Int { slices.reduce(0) { $0 + ($1.states.groups?.memoryBytes ?? 0) } }
}
