extension RankForest {
    /// The old and new index of an entry.
    package struct Move: Hashable, Sendable {
        package let oldRank: Int
        package let newRank: Int

        package init(oldRank: Int, newRank: Int) {
            self.oldRank = oldRank
            self.newRank = newRank
        }
    }

    /// Changes the key of a slot's entry. An equal key changes nothing: an entry keeps its place among equals. Nil if
    /// the slot has no entry. O(log n).
    @discardableResult
    package mutating func update(
        _ slot: UInt32, key: UInt64, placing placement: Placement = .afterEqual
    ) -> Move? {
        let node = leafOf.leaf(of: slot)
        guard node != none else { return nil }
        let leaf = leaf(node)
        let place = leaf.place(of: slot)
        if leaf.key(at: place) == key {
            let rank = place + rank(ofFirstIn: node, twig: leaf.twig)
            return Move(oldRank: rank, newRank: rank)
        }
        let (tree, oldRank) = remove(slot, at: place, of: node)
        return Move(oldRank: oldRank, newRank: insert(slot, key: key, in: tree, placing: placement))
    }

    /// An entry that was added or got another key.
    package struct Placed {
        /// Nil if it was added.
        package let oldKey: UInt64?
        package let outcome: Outcome
    }

    /// Sets the key of a slot's entry, and adds it to the tree if it doesn't exist. The caller decides the order among
    /// equal keys (see `insert`). Nil if the entry already has the key. O(log n).
    package mutating func place(
        _ slot: UInt32, key: UInt64, in tree: UInt32, orderedBy precedes: (_ existing: UInt32) -> Bool
    ) -> Placed? {
        let node = leafOf.leaf(of: slot)
        guard node != none else {
            let rank = insert(slot, key: key, in: tree, by: .ordered, precedes: precedes)
            return Placed(oldKey: nil, outcome: Outcome(oldRank: nil, newRank: rank))
        }
        let leaf = leaf(node)
        let place = leaf.place(of: slot)
        let oldKey = leaf.key(at: place)
        if oldKey == key { return nil }
        let (tree, oldRank) = remove(slot, at: place, of: node)
        let newRank = insert(slot, key: key, in: tree, by: .ordered, precedes: precedes)
        return Placed(oldKey: oldKey, outcome: Outcome(oldRank: oldRank, newRank: newRank))
    }
}
