/// The slot already has an entry.
package struct OccupiedSlot: Error {
    package let slot: UInt32
}

extension RankForest {
    /// Maximum number of entries in a twig.
    package static var twigEntriesMax: Int { Limits.full.twigEntries }

    /// Number of entries per leaf in a bulk-built twig. Leaves some room for later updates.
    private var bulkLeafEntries: Int { max(1, limits.leaf - limits.leaf / 16) }

    /// Number of entries that `append` puts into each twig but the last.
    package var bulkTwigEntries: Int { bulkLeafEntries * max(1, limits.twig * 7 / 8) }

    /// Appends entries to a tree. They must be sorted by key, with equal keys in the desired order, and the slots must
    /// not have entries. O(n): over 100 million entries per second into memory that was used before, and a fifth of
    /// that into new memory, because of page faults.
    package mutating func append(
        keys: UnsafeBufferPointer<UInt64>, slots: UnsafeBufferPointer<UInt32>, to tree: UInt32
    ) {
        precondition(keys.count == slots.count)
        let chunk = bulkTwigEntries
        var start = 0
        while start < keys.count {
            let end = min(start + chunk, keys.count)
            do throws(OccupiedSlot) {
                try unsafe appendTwig(
                    keys: UnsafeBufferPointer(rebasing: keys[start..<end]),
                    slots: UnsafeBufferPointer(rebasing: slots[start..<end]), to: tree)
            } catch {
                preconditionFailure("slot \(error.slot) has an entry already")
            }
            start = end
        }
    }

    /// Appends one twig of sorted entries to a tree. O(entries).
    ///
    /// - Parameters:
    ///   - keys: 1 to `twigEntriesMax` keys, none less than the tree's last one
    ///   - storedAs: tag of the stored chunk that the entries come from, if any; the twig then counts as clean
    /// - Returns: the twig's id
    /// - Throws: if a slot already has an entry, which makes the forest unusable
    @discardableResult
    package mutating func appendTwig(
        keys: UnsafeBufferPointer<UInt64>, slots: UnsafeBufferPointer<UInt32>, to tree: UInt32,
        storedAs tag: UInt64? = nil
    ) throws(OccupiedSlot) -> UInt32 {
        precondition(keys.count == slots.count && 1...limits.twigEntries ~= keys.count)
        makeTree(tree)
        unsafe requireOrder(of: keys, behind: lastEntry(in: tree)?.key ?? 0)
        unsafe reserve(slots)
        let node = makeTwig(parent: none, tree: tree)
        try unsafe fill(node, keys: keys.baseAddress!, slots: slots.baseAddress!, count: keys.count, tree: tree)
        attach(node, entries: keys.count, to: tree)
        trees[Int(tree)].count += keys.count
        if let tag {
            twig(node).flags = []
            twig(node).tag = tag
        }
        return node
    }

    private func lastEntry(in tree: UInt32) -> Entry? { entry(at: count(in: tree) - 1, in: tree) }

    private func requireOrder(of keys: UnsafeBufferPointer<UInt64>, behind last: UInt64) {
        var disorders = unsafe keys[0] < last ? 1 : 0
        for index in 0..<keys.count - 1 { disorders &+= unsafe keys[index &+ 1] < keys[index] ? 1 : 0 }
        precondition(disorders == 0, "keys must be in ascending order")
    }

    private mutating func reserve(_ slots: UnsafeBufferPointer<UInt32>) {
        var greatest: UInt32 = 0
        for index in slots.indices { greatest = max(greatest, unsafe slots[index]) }
        precondition(greatest != none, "the greatest slot number is reserved")
        leafOf.reserve(greatest)
        for index in slots.indices.prefix(Self.groupSize) { leafOf.prefetch(unsafe slots[index]) }
    }

    private mutating func fill(
        _ twigNode: UInt32, keys: UnsafePointer<UInt64>, slots: UnsafePointer<UInt32>, count: Int, tree: UInt32
    ) throws(OccupiedSlot) {
        let leafCount = max((count + bulkLeafEntries - 1) / bulkLeafEntries, 1)
        let leavesToMake = min(leafCount, limits.twig)
        var previous = lastLeaf(in: tree)
        var start = 0
        for place in 0..<leavesToMake {
            let entries = count / leavesToMake + (place < count % leavesToMake ? 1 : 0)
            let node = leaves.allocate()
            let leaf = leaf(node)
            leaf.makeEmpty(in: twigNode)
            unsafe leaf.fill(keys: keys + start, slots: slots + start, count: entries)
            for index in start..<(start + entries) {
                if index &+ Self.groupSize < count { leafOf.prefetch(unsafe slots[index &+ Self.groupSize]) }
                let slot = unsafe slots[index]
                guard leafOf[slot] == none else { throw OccupiedSlot(slot: slot) }
                leafOf[slot] = node
            }
            if previous != none { link(node, after: previous) }
            unsafe twig(twigNode).insert(
                child: node, entries: entries, key: keys[start], slot: slots[start], at: place)
            previous = node
            start += entries
        }
    }

    private func lastLeaf(in tree: UInt32) -> UInt32 {
        guard count(in: tree) > 0 else { return none }
        return select(count(in: tree) - 1, in: trees[Int(tree)]).leaf
    }

    /// Makes a twig the last one of its tree.
    private mutating func attach(_ node: UInt32, entries: Int, to tree: UInt32) {
        guard trees[Int(tree)].root != none else {
            trees[Int(tree)].root = node
            trees[Int(tree)].height = 1
            return
        }
        let last = leaf(lastLeaf(in: tree)).twig
        let parentNode = parentWithRoom(of: last, level: 1)
        let parent = inner(parentNode)
        let branch = twig(node)
        branch.parent = parentNode
        parent.insert(
            child: node, entries: entries, key: branch.firstKey(at: 0), slot: branch.firstSlot(at: 0), at: parent.count)
        var child = parentNode
        var above = parent.parent
        while above != none {
            inner(above).add(Int32(entries), at: inner(above).place(of: child))
            child = above
            above = inner(above).parent
        }
    }
}
