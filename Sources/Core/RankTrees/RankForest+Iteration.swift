extension RankForest {
    /// Calls `body` for the entries at `indices` of a tree in ascending order, until it returns false. Ignores indices
    /// past the end. O(log n) to start, O(1) per entry.
    package func forEach(in tree: UInt32, at indices: Range<Int>, _ body: (Entry) -> Bool) {
        let indices = indices.clamped(to: 0..<count(in: tree))
        guard !indices.isEmpty else { return }
        var (node, place) = select(indices.lowerBound, in: trees[Int(tree)])
        var rest = indices.count
        while true {
            let leaf = leaf(node)
            if leaf.next != none { self.leaf(leaf.next).prefetchAll() }
            let end = min(leaf.count, place + rest)
            for entry in place..<end {
                guard body(leaf.entry(at: entry)) else { return }
            }
            rest -= end - place
            guard rest > 0 else { return }
            node = leaf.next
            place = 0
        }
    }

    /// Calls `body` for all entries of a tree in ascending order, until it returns false.
    package func forEach(in tree: UInt32, _ body: (Entry) -> Bool) {
        forEach(in: tree, at: 0..<count(in: tree), body)
    }

    /// Calls `body` for the entries at `indices` of a tree in descending order, from the highest index down, until it
    /// returns false. O(log n) to start, O(1) per entry.
    package func forEachDescending(in tree: UInt32, at indices: Range<Int>, _ body: (Entry) -> Bool) {
        let indices = indices.clamped(to: 0..<count(in: tree))
        guard !indices.isEmpty else { return }
        var (node, place) = select(indices.upperBound - 1, in: trees[Int(tree)])
        var rest = indices.count
        while true {
            let leaf = leaf(node)
            if leaf.previous != none { self.leaf(leaf.previous).prefetchAll() }
            let last = max(0, place + 1 - rest)
            for entry in stride(from: place, through: last, by: -1) {
                guard body(leaf.entry(at: entry)) else { return }
            }
            rest -= place + 1 - last
            guard rest > 0 else { return }
            node = leaf.previous
            place = self.leaf(node).count - 1
        }
    }
}

extension RankForest {
    /// Copies the entries at these indices, which must exist. O(log n + entries).
    package func copyEntries(
        at indices: Range<Int>, in tree: UInt32, keys: UnsafeMutableBufferPointer<UInt64>,
        slots: UnsafeMutableBufferPointer<UInt32>
    ) {
        precondition(indices.upperBound <= count(in: tree) && indices.count <= min(keys.count, slots.count))
        if indices.isEmpty { return }
        var (node, place) = select(indices.lowerBound, in: trees[Int(tree)])
        var copied = 0
        while copied < indices.count {
            let leaf = leaf(node)
            let count = min(leaf.count - place, indices.count - copied)
            unsafe (keys.baseAddress! + copied).initialize(from: leaf.keys + place, count: count)
            unsafe (slots.baseAddress! + copied).initialize(from: leaf.slots + place, count: count)
            (node, place, copied) = (leaf.next, 0, copied + count)
        }
    }
}
