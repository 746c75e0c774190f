// Checkpoints are written while commands continue. `beginSnapshot` fixes the contents; the twigs that changed since the
// previous snapshot are then taken one at a time, between commands. Before a command changes a twig that hasn't been
// taken, a copy is set aside.
//
// The caller's side data must be from the same moment. So the caller keeps the former side data of each slot that it
// changes, until it has taken the slot's twig.

extension RankForest {
    /// A twig in the table of contents of a snapshot.
    package struct TwigReference: Hashable, Sendable {
        package let tree: UInt32
        /// Stable for the twig's lifetime. May then be reused for a new twig, which is always dirty.
        package let id: UInt32
        package let entryCount: Int
        /// The value of the last `setTag`; 0 for a new twig.
        package let tag: UInt64
        /// Changed since the last snapshot began: get its contents from `takeSetAside` or `takeNextTwig`.
        package let isDirty: Bool
    }

    /// Fixes the contents of a snapshot and returns its twigs, by tree and in order. All twigs are clean afterwards.
    /// O(twigs): about 0.1 ms per million entries.
    package mutating func beginSnapshot() -> [TwigReference] {
        precondition(!snapshot.isActive, "a snapshot is in progress")
        var list: [TwigReference] = []
        list.reserveCapacity(twigs.inUse)
        for tree in trees.indices where trees[tree].count > 0 {
            forEachTwig(of: trees[tree]) { node, entries in
                let twig = twig(node)
                let isDirty = twig.flags.contains(.dirty)
                list.append(
                    TwigReference(
                        tree: UInt32(tree), id: node, entryCount: entries, tag: twig.tag, isDirty: isDirty))
                twig.flags = isDirty ? [.wasDirty, .pending] : []
            }
        }
        snapshot.begin(with: list.lazy.filter(\.isDirty).map(\.id))
        return list
    }

    /// The next twig that a command has set aside. O(1).
    package mutating func takeSetAside() -> FrozenTwig? { snapshot.popSetAside() }

    /// The next dirty twig of the current snapshot, in any order; nil when all have been taken. O(twig).
    package mutating func takeNextTwig() -> FrozenTwig? {
        if let twig = snapshot.popSetAside() { return twig }
        while let node = snapshot.nextPending() {
            guard Int(node) < twigs.highWater, twig(node).flags.contains(.pending) else { continue }
            twig(node).flags.remove(.pending)
            return FrozenTwig(freeze(node))
        }
        return nil
    }

    /// Ends a snapshot. Precondition: all twigs have been taken.
    package mutating func endSnapshot() {
        precondition(snapshot.isActive && !snapshot.hasSetAside && snapshot.nextPending() == nil, "twigs are left")
        snapshot.end()
    }

    /// Abandons a snapshot: whatever was dirty when it began is dirty again. O(twigs).
    package mutating func abandonSnapshot() {
        precondition(snapshot.isActive)
        for tree in trees where tree.count > 0 {
            forEachTwig(of: tree) { node, _ in
                let twig = twig(node)
                if !twig.flags.isDisjoint(with: [.dirty, .wasDirty]) { twig.flags = .dirty }
            }
        }
        snapshot.end()
    }

    /// Call this before changing side data of a slot's entry. Its twig counts as changed, and is set aside if it
    /// belongs to the current snapshot. O(1).
    package mutating func touch(_ slot: UInt32) {
        guard let (leaf, _) = find(slot) else { return }
        willChange(twig: leaf.twig)
    }

    /// Calls `body` with `tree(of:)` of each slot, in order. Several times faster, because the cache misses overlap.
    package func forEachTree(of slots: UnsafeBufferPointer<UInt32>, _ body: (UInt32?) -> Void) {
        let ahead = 16
        for place in slots.indices {
            if place + 2 * ahead < slots.count { leafOf.prefetch(unsafe slots[place + 2 * ahead]) }
            if place + ahead < slots.count, case let node = leafOf.leaf(of: unsafe slots[place + ahead]), node != none {
                unsafe prefetchLines(leaves[node], bytes: 1)
            }
            let node = leafOf.leaf(of: unsafe slots[place])
            body(node == none ? nil : tree(ofTwig: leaf(node).twig))
        }
    }

    /// Marks every twig as changed. O(twigs).
    package mutating func touchAll() {
        precondition(!snapshot.isActive, "a snapshot is in progress")
        for tree in trees where tree.count > 0 {
            forEachTwig(of: tree) { node, _ in twig(node).flags = .dirty }
        }
    }

    /// The caller's identifier for the stored copy of a twig.
    package func tag(ofTwig id: UInt32) -> UInt64 { twig(id).tag }
    /// Has no effect if the twig is dirty again by the time the tag is read.
    package mutating func setTag(_ tag: UInt64, ofTwig id: UInt32) {
        if Int(id) < twigs.highWater { twig(id).tag = tag }
    }
}

// MARK: Forests that are one twig

extension RankForest {
    /// The tag of the only twig of tree 0, if it's unchanged since it was stored. Lets a small forest be rebuilt
    /// without storing it again.
    package var storedTag: UInt64? {
        guard !snapshot.isActive, twigs.inUse == 1, count(in: 0) > 0 else { return nil }
        let twig = twig(trees[0].root)
        return twig.flags.contains(.dirty) || twig.tag == 0 ? nil : twig.tag
    }

    /// Marks the only twig of tree 0 as stored under this tag.
    package mutating func markStored(as tag: UInt64) {
        precondition(!snapshot.isActive && twigs.inUse == 1 && count(in: 0) > 0)
        let twig = twig(trees[0].root)
        twig.flags = []
        twig.tag = tag
    }
}

// MARK: Before a change

extension RankForest {
    /// Call this before changing the entries of a twig.
    @inline(__always)
    mutating func willChange(twig node: UInt32) {
        let twig = twig(node)
        let flags = twig.flags
        guard flags != .dirty else { return }
        if flags.contains(.pending) { snapshot.setAside(freeze(node)) }
        twig.flags = flags.subtracting(.pending).union(.dirty)
    }

    @inline(never)
    private func freeze(_ node: UInt32) -> FrozenTwig.Content {
        let twig = twig(node)
        var content = FrozenTwig.Content(
            twig: node, tree: tree(ofTwig: node), tag: twig.tag, capacity: limits.twigEntries)
        for place in 0..<twig.count {
            if place + 1 < twig.count { self.leaf(twig.child(at: place + 1)).prefetchAll() }
            let leaf = leaf(twig.child(at: place))
            unsafe content.append(keys: leaf.keys, slots: leaf.slots, count: leaf.count)
        }
        return content
    }

    private func forEachTwig(of tree: Tree, _ body: (_ node: UInt32, _ entries: Int) -> Void) {
        guard tree.height > 1 else { return body(tree.root, tree.count) }
        forEachTwig(beneath: tree.root, level: tree.height, body)
    }

    private func forEachTwig(beneath node: UInt32, level: Int, _ body: (UInt32, Int) -> Void) {
        let inner = inner(node)
        // The headers of twigs are scattered over megabytes. Prefetching them together takes a tenth of the time.
        if level == 2 { for place in 0..<inner.count { twig(inner.child(at: place)).prefetchHeader() } }
        for place in 0..<inner.count {
            if level == 2 {
                body(inner.child(at: place), inner.entryCount(at: place))
            } else {
                forEachTwig(beneath: inner.child(at: place), level: level - 1, body)
            }
        }
    }
}
