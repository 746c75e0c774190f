extension RankForest {
    /// Number of entries before a slot's in its tree. O(log n), without a search by key.
    package func rank(of slot: UInt32) -> Int? {
        guard let (leaf, place) = find(slot) else { return nil }
        return place &+ rank(ofFirstIn: leafOf[slot], twig: leaf.twig)
    }

    /// Number of entries before a leaf's first one: the counts of earlier siblings, from the leaf up to the root.
    @inline(__always)
    func rank(ofFirstIn leafNode: UInt32, twig twigNode: UInt32) -> Int {
        var branch = twig(twigNode)
        var rank = branch.entries(before: branch.place(of: leafNode))
        var node = twigNode
        while branch.parent != none {
            let parent = inner(branch.parent)
            rank &+= parent.entries(before: parent.place(of: node))
            node = branch.parent
            branch = parent
        }
        return rank
    }

    /// Number of entries in a tree with a key less than `key`. O(log n).
    package func count(below key: UInt64, in tree: UInt32) -> Int {
        guard count(in: tree) > 0 else { return 0 }
        let place = descend(to: key, in: trees[Int(tree)], by: .beforeEqual, adding: 0) { _ in false }
        return place.rank
    }

    /// Number of entries in a tree with a key of at most `key`. O(log n).
    package func count(upTo key: UInt64, in tree: UInt32) -> Int {
        guard count(in: tree) > 0 else { return 0 }
        let place = descend(to: key, in: trees[Int(tree)], by: .afterEqual, adding: 0) { _ in false }
        return place.rank
    }

    /// The entry at an index of a tree; nil past its end. O(log n).
    package func entry(at index: Int, in tree: UInt32) -> Entry? {
        guard index >= 0, index < count(in: tree) else { return nil }
        let (node, place) = select(index, in: trees[Int(tree)])
        return leaf(node).entry(at: place)
    }

    /// The leaf of an index, and the place in it. Precondition: the index is below the tree's count.
    func select(_ index: Int, in tree: Tree) -> (leaf: UInt32, place: Int) {
        var rest = index
        var node = tree.root
        var level = tree.height
        while level > 0 {
            let branch = branch(node, level: level)
            var child = 0
            while rest >= branch.entryCount(at: child) {
                rest -= branch.entryCount(at: child)
                child += 1
            }
            node = branch.child(at: child)
            level -= 1
        }
        return (node, rest)
    }
}

// MARK: The way down

extension RankForest {
    /// Determines the place of a new entry among those with the same key.
    enum TieRule {
        case afterEqual, beforeEqual
        /// The caller decides whether an existing entry precedes the new one.
        case ordered

        init(_ placement: Placement) { self = placement == .afterEqual ? .afterEqual : .beforeEqual }
    }

    /// A place between two entries of a tree, and the number of entries before it.
    struct Place {
        let leaf: UInt32
        let offset: Int
        let rank: Int
    }

    /// Finds the place for a key in a non-empty tree, and adds `delta` to the counts along the way.
    @inline(__always)
    func descend(
        to key: UInt64, in tree: Tree, by rule: TieRule, adding delta: Int32, precedes: (UInt32) -> Bool
    ) -> Place {
        var rank = 0
        var node = tree.root
        var level = tree.height
        while level > 1 {
            let inner = inner(node)
            let child = childPlace(of: key, in: inner, by: rule, precedes: precedes)
            rank &+= inner.entries(before: child)
            inner.add(delta, at: child)
            node = inner.child(at: child)
            level &-= 1
        }
        let twig = twig(node)
        let child = childPlace(of: key, in: twig, by: rule, precedes: precedes)
        rank &+= twig.entries(before: child)
        twig.add(delta, at: child)
        let leafNode = twig.child(at: child)
        let offset = leafOffset(of: key, in: leaf(leafNode), by: rule, precedes: precedes)
        return Place(leaf: leafNode, offset: offset, rank: rank &+ offset)
    }

    @inline(__always)
    private func childPlace(
        of key: UInt64, in branch: Branch, by rule: TieRule, precedes: (UInt32) -> Bool
    ) -> Int {
        if rule == .beforeEqual { return branch.lastChild(startingBelow: key) }
        let upTo = branch.lastChild(startingUpTo: key)
        if rule == .afterEqual || branch.firstKey(at: upTo) != key { return upTo }
        return tiedChildPlace(of: key, in: branch, upTo: upTo, precedes: precedes)
    }

    /// Children that start with the key form a run. The new entry belongs beneath the last one whose first entry precedes it.
    @inline(never)
    private func tiedChildPlace(of key: UInt64, in branch: Branch, upTo: Int, precedes: (UInt32) -> Bool) -> Int {
        let below = branch.lastChild(startingBelow: key)
        let run = (branch.firstKey(at: below) == key ? below : below + 1)..<(upTo + 1)
        return max(partitionPoint(of: run) { !precedes(branch.firstSlot(at: $0)) } - 1, 0)
    }

    @inline(__always)
    private func leafOffset(of key: UInt64, in leaf: Leaf, by rule: TieRule, precedes: (UInt32) -> Bool) -> Int {
        if rule == .beforeEqual { return leaf.countBelow(key) }
        let upTo = leaf.countUpTo(key)
        if rule == .afterEqual || upTo == 0 || leaf.key(at: upTo &- 1) != key { return upTo }
        return tiedLeafOffset(of: key, in: leaf, upTo: upTo, precedes: precedes)
    }

    @inline(never)
    private func tiedLeafOffset(of key: UInt64, in leaf: Leaf, upTo: Int, precedes: (UInt32) -> Bool) -> Int {
        partitionPoint(of: leaf.countBelow(key)..<upTo) { !precedes(leaf.slot(at: $0)) }
    }

    /// Adds `delta` to all counts above a leaf.
    func addToAncestors(ofLeaf leafNode: UInt32, _ delta: Int32) {
        var node = leafNode
        var parent = leaf(leafNode).twig
        var level = 1
        while parent != none {
            let branch = branch(parent, level: level)
            branch.add(delta, at: branch.place(of: node))
            node = parent
            parent = branch.parent
            level += 1
        }
    }
}
