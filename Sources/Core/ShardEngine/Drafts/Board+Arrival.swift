import Leaderboards
import RankTrees

// Entries with the same score and time are in the order of their arrival. A draft gets them in another order.
extension Board {
    /// Increases with the arrival of a member's entry, among those with the same score and time.
    func arrival(of member: UInt32) -> UInt64? {
        slot(of: member).flatMap { ranking.forest.rank(of: $0) }.map { UInt64(rules.tie == .last ? count - $0 : $0) }
    }

    /// The index at which a member's entry belongs. Nil if it is there.
    func correctedIndex(of member: UInt32, by arrival: (_ member: UInt32) -> UInt64) -> Int? {
        guard rules.ordersByTime, let slot = slot(of: member), let key = ranking.forest.key(of: slot) else {
            return nil
        }
        func isTied(_ other: RankForest.Entry?) -> Bool {
            guard let other, other.key == key else { return false }
            return compareFurther(other.slot, slot) == 0 && updatedAt[Int(other.slot)] == updatedAt[Int(slot)]
        }
        guard isTied(ranking.forest.entry(before: slot)) || isTied(ranking.forest.entry(after: slot)) else {
            return nil
        }
        let (index, own) = (ranking.forest.rank(of: slot)!, arrival(member))
        // A bisection over the other entries with its key.
        var (low, high) = (ranking.forest.count(below: key, in: 0), ranking.forest.count(upTo: key, in: 0) - 1)
        while low < high {
            let middle = (low + high) / 2
            let other = ranking.forest.entry(at: middle < index ? middle : middle + 1, in: 0)!
            let precedes =
                isTied(other) ? (arrival(self.member(of: other.slot)) <= own) != (rules.tie == .last) : middle < index
            if precedes { low = middle + 1 } else { high = middle }
        }
        return low == index ? nil : low
    }

    /// Moves an entry among those with its key.
    func move(_ slot: UInt32, toIndex index: Int) {
        let key = ranking.forest.key(of: slot)!
        let trees = slices.map { $0.forest.tree(of: slot) }
        let wasHidden = ranking.isHidden(slot)
        edgeVersion &+= 1
        ranking.forest.touch(slot)
        drain()
        for slice in slices where slice.forest.contains(slot) { slice.remove(slot, in: self) }
        ranking.remove(slot, in: self)
        let place = ranking.insert(slot, key: key, tree: 0, .index(index), in: self)
        for case (let slice, let tree?) in zip(slices, trees) {
            slice.insert(slot, key: key, tree: tree, .after { self.ranking.forest.rank(of: $0)! < place }, in: self)
        }
        if wasHidden { setHidden(true, member(of: slot)) }
        drain()
    }
}
