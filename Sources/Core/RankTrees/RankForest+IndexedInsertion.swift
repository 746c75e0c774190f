extension RankForest {
    /// Adds an entry at an index of the tree, or as close to it as its key allows. O(log² n).
    ///
    /// Precondition: the slot has no entry.
    package mutating func insert(_ slot: UInt32, key: UInt64, in tree: UInt32, at index: Int) -> Int {
        guard count(in: tree) > 0 else { return insert(slot, key: key, in: tree) }
        leafOf.reserve(slot)
        precondition(leafOf[slot] == none, "the slot has an entry already")
        while true {
            // The counts must stay valid during the search.
            let place = descend(to: key, in: trees[Int(tree)], by: .ordered, adding: 0) { rank(of: $0)! < index }
            if leaf(place.leaf).count < limits.leaf {
                addToAncestors(ofLeaf: place.leaf, 1)
                put(slot, key: key, at: place, in: leaf(place.leaf))
            } else {
                guard makeRoom(for: key, slot, at: place) else { continue }
            }
            trees[Int(tree)].count &+= 1
            return place.rank
        }
    }
}
