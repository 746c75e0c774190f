/// Sorted entries that answer "how many are ahead of me?" in O(log n): one or more counted B+trees that share one pool
/// of nodes and one index of slots.
///
/// An entry has a key and a *slot*, a small number chosen by the caller to identify it. A slot is in at most one tree.
/// Trees are in ascending order of keys. The caller decides where a new entry goes among equal keys, and that order
/// never changes by itself. Indices are 0-based.
///
/// Leaves contain the entries. Their parents, the *twigs*, have about a thousand entries and are the unit of
/// checkpointing (`RankForest+Snapshots.swift`). Above them are inner nodes. Each of these stores the number of entries
/// beneath every child, so that a rank is a sum along one path, and the first entry of every child.
///
/// Invariant: the stored count and first entry of each child are exact between calls, and `leafOf` has the leaf of
/// every entry. `checkInvariants` has the details.
package struct RankForest: ~Copyable {
    let limits: Limits
    var leaves = NodePool<LeafLayout>()
    var twigs = NodePool<TwigLayout>()
    var inners = NodePool<InnerLayout>()
    var leafOf = SlotIndex()
    var trees: [Tree] = []
    var snapshot = SnapshotState()
    private let inPlace = BorrowedInPlace()

    /// - Parameter limits: maximum sizes of nodes; smaller ones make small tests split and merge them
    package init(limits: Limits = .full) { self.limits = limits }

    package struct Entry: Hashable, Sendable {
        package let key: UInt64
        package let slot: UInt32

        package init(key: UInt64, slot: UInt32) {
            self.key = key
            self.slot = slot
        }
    }

    /// The place of a new entry among those with the same key.
    package enum Placement: Sendable {
        /// After them: the first to reach a score stays ahead.
        case afterEqual
        /// Before them.
        case beforeEqual
    }

    /// Maximum number of entries in a leaf, and of children in a twig or an inner node.
    package struct Limits: Sendable {
        package let leaf: Int
        package let twig: Int
        package let inner: Int

        package static let full = Limits(
            leaf: Leaf.capacity, twig: Branch.twigCapacity, inner: Branch.innerCapacity)

        package init(leaf: Int, twig: Int, inner: Int) {
            precondition((3...Leaf.capacity).contains(leaf))
            precondition((3...Branch.twigCapacity).contains(twig))
            precondition((3...Branch.innerCapacity).contains(inner))
            self.leaf = leaf
            self.twig = twig
            self.inner = inner
        }

        var twigEntries: Int { leaf * twig }
    }

    struct Tree {
        var root = none
        /// Levels above the leaves: 0 for an empty tree, 1 if the root is a twig.
        var height = 0
        var count = 0
    }
}

// Sound because the forest is the only owner of its memory and can't be copied.
extension RankForest: @unchecked Sendable {}

// MARK: Questions about one slot or one tree

extension RankForest {
    /// Number of entries in a tree; 0 if it was never used. O(1).
    package func count(in tree: UInt32) -> Int {
        Int(tree) < trees.count ? trees[Int(tree)].count : 0
    }

    /// Number of entries in all trees. O(trees).
    package var totalCount: Int { trees.reduce(0) { $0 + $1.count } }

    /// Upper bound of tree numbers. Some trees may be empty.
    package var treeCount: Int { trees.count }

    /// Whether the slot has an entry. O(1).
    package func contains(_ slot: UInt32) -> Bool { leafOf.leaf(of: slot) != none }

    /// The key of a slot's entry. O(1).
    package func key(of slot: UInt32) -> UInt64? {
        guard let (leaf, place) = find(slot) else { return nil }
        return leaf.key(at: place)
    }

    /// The tree of a slot's entry. O(log n).
    package func tree(of slot: UInt32) -> UInt32? {
        guard let (leaf, _) = find(slot) else { return nil }
        return tree(ofTwig: leaf.twig)
    }

    /// The entry before a slot's, in its tree. O(1).
    package func entry(before slot: UInt32) -> Entry? {
        guard let (leaf, place) = find(slot) else { return nil }
        return entry(before: place, in: leaf)
    }

    /// The entry after a slot's, in its tree. O(1).
    package func entry(after slot: UInt32) -> Entry? {
        guard let (leaf, place) = find(slot) else { return nil }
        return entry(at: place + 1, in: leaf)
    }

    /// Memory in use, in bytes: nodes, slot index, and copies for a snapshot.
    package var memoryBytes: Int {
        leaves.memoryBytes + twigs.memoryBytes + inners.memoryBytes + leafOf.memoryBytes
            + trees.capacity * MemoryLayout<Tree>.stride + snapshot.memoryBytes
    }

    /// How full the leaves are on average, up to 1.
    package var leafFill: Double {
        leaves.inUse == 0 ? 1 : Double(totalCount) / Double(leaves.inUse * limits.leaf)
    }
}

// MARK: Nodes

extension RankForest {
    @inline(__always) func leaf(_ node: UInt32) -> Leaf { unsafe Leaf(leaves[node]) }
    @inline(__always) func twig(_ node: UInt32) -> Branch {
        unsafe Branch(twigs[node], capacity: Branch.twigCapacity)
    }
    @inline(__always) func inner(_ node: UInt32) -> Branch {
        unsafe Branch(inners[node], capacity: Branch.innerCapacity)
    }
    /// A twig at level 1, an inner node above.
    @inline(__always) func branch(_ node: UInt32, level: Int) -> Branch { level == 1 ? twig(node) : inner(node) }

    @inline(__always) func find(_ slot: UInt32) -> (leaf: Leaf, place: Int)? {
        let node = leafOf.leaf(of: slot)
        guard node != none else { return nil }
        let leaf = leaf(node)
        return (leaf, leaf.place(of: slot))
    }

    func tree(ofTwig node: UInt32) -> UInt32 {
        var branch = twig(node)
        while branch.parent != none { branch = inner(branch.parent) }
        return branch.tree
    }

    @inline(__always) func entry(before place: Int, in leaf: Leaf) -> Entry? {
        if place > 0 { return leaf.entry(at: place - 1) }
        guard leaf.previous != none else { return nil }
        let previous = self.leaf(leaf.previous)
        return previous.entry(at: previous.count - 1)
    }

    /// The entry at a place of a leaf, or the first one of the next leaf if the place is past the end.
    @inline(__always) func entry(at place: Int, in leaf: Leaf) -> Entry? {
        if place < leaf.count { return leaf.entry(at: place) }
        return leaf.next == none ? nil : self.leaf(leaf.next).entry(at: 0)
    }
}
