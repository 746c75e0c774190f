import Leaderboards
import RankTrees
import ShardModel

// The order of equal scores by the time at which they were reached, whenever they arrived.
//
// New entries nearly always have the latest time, so their place follows from the tie rule. Only the others compare
// times.
extension Board {
    /// Whether an entry comes before a new one with the same key, according to their times.
    func precedesByTime(_ existing: UInt32, _ new: UInt32) -> Bool {
        let order = compareFurther(existing, new)
        if order != 0 { return order < 0 }
        let (existing, new) = (updatedAt[Int(existing)], updatedAt[Int(new)])
        // For equal times, the order of arrival decides.
        return rules.tie == .last ? existing > new : existing <= new
    }

    // MARK: Entries of older records

    /// Sorts equal scores, which are in order of arrival, by time. O(n), plus O(log n) for each entry that moves.
    func orderByTime() {
        guard rules.ordersByTime else { return }
        let misplaced = misplacedByTime()
        if misplaced.isEmpty { return }
        edgeVersion &+= 1
        var places: [(slot: UInt32, key: UInt64, trees: [UInt32?])] = []
        for slot in misplaced {
            touch(slot)
            places.append((slot, ranking.forest.key(of: slot)!, slices.map { $0.forest.tree(of: slot) }))
            for slice in slices where slice.forest.contains(slot) { slice.remove(slot, in: self) }
            ranking.remove(slot, in: self)
        }
        for (slot, key, trees) in places {
            // After entries with the same time, which arrived earlier.
            let precedes = { (existing: UInt32) -> Bool in
                let order = self.compareFurther(existing, slot)
                if order != 0 { return order < 0 }
                let (existing, new) = (self.updatedAt[Int(existing)], self.updatedAt[Int(slot)])
                return self.rules.tie == .last ? existing >= new : existing <= new
            }
            ranking.insert(slot, key: key, tree: 0, .after(precedes), in: self)
            for (slice, tree) in zip(slices, trees) {
                if let tree { slice.insert(slot, key: key, tree: tree, .after(precedes), in: self) }
            }
        }
    }

    /// The entries that come after an equal one although their time should put them before it, in their current order.
    private func misplacedByTime() -> [UInt32] {
        var misplaced: [UInt32] = []
        var last: RankForest.Entry?
        var bound: Int64 = 0
        ranking.forest.forEach(in: 0) { entry in
            let time = updatedAt[Int(entry.slot)]
            let isEqual = last.map { $0.key == entry.key && compareFurther($0.slot, entry.slot) == 0 } ?? false
            last = entry
            if isEqual, rules.tie == .last ? time > bound : time < bound {
                misplaced.append(entry.slot)
            } else {
                bound = time
            }
            return true
        }
        return misplaced
    }
}
