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
        let others = ranking.forest.count(below: key, in: 0)..<ranking.forest.count(upTo: key, in: 0) - 1
        let corrected = others.partitioningIndex { place in
            let other = ranking.forest.entry(at: place < index ? place : place + 1, in: 0)!
            guard isTied(other) else { return place >= index }
            return (arrival(self.member(of: other.slot)) <= own) == (rules.tie == .last)
        }
        return corrected == index ? nil : corrected
    }

    /// How many entries with the same score and time arrived before a user's.
    func earlierTieCount(of user: [UInt8]) -> Int {
        members.find(user).flatMap(ties).map { abs($0.own - $0.earliest) } ?? 0
    }

    /// Moves a member's entry as if `count` of those with its score and time had arrived before it.
    func place(_ member: UInt32, afterTies count: Int) {
        guard let slot = slot(of: member), let (own, earliest, latest) = ties(of: member) else { return }
        let index = earliest + (latest - earliest).signum() * min(count, abs(latest - earliest))
        if index != own { move(slot, toIndex: index) }
    }

    /// The indices of a member's entry, and of the first and the last to arrive with its score and time.
    private func ties(of member: UInt32) -> (own: Int, earliest: Int, latest: Int)? {
        guard let slot = slot(of: member), let own = ranking.forest.rank(of: slot) else { return nil }
        let earliest = correctedIndex(of: member) { $0 == member ? 0 : 1 }
        let latest = correctedIndex(of: member) { $0 == member ? 1 : 0 }
        return (own, earliest ?? own, latest ?? own)
    }

    /// Moves an entry among those with its key.
    func move(_ slot: UInt32, toIndex index: Int) {
        let key = ranking.forest.key(of: slot)!
        let trees = slices.map { $0.forest.tree(of: slot) }
        let wasHidden = ranking.isHidden(slot)
        edgeVersion &+= 1
        touch(slot)
        for slice in slices where slice.forest.contains(slot) { slice.remove(slot, in: self) }
        ranking.remove(slot, in: self)
        let place = ranking.insert(slot, key: key, tree: 0, .index(index), in: self)
        for case (let slice, let tree?) in zip(slices, trees) {
            slice.insert(slot, key: key, tree: tree, .after { self.ranking.forest.rank(of: $0)! < place }, in: self)
        }
        if wasHidden { setHidden(true, member(of: slot)) }
    }
}
