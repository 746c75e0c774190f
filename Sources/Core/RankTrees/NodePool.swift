/// Stands for "no node", "no slot" and "no tree".
let none = UInt32.max

/// Memory layout of one kind of nodes.
protocol NodeLayout {
    /// Size of a node in bytes, in whole cache lines.
    static var stride: Int { get }
    /// log2 of the number of nodes in a chunk, chosen so that chunks fill whole huge pages where the pool can get
    /// large.
    static var chunkShift: Int { get }
}

/// Nodes of one kind, addressed by 32-bit numbers: half the size of a pointer. Free nodes store their own links.
///
/// Invariant: every number below `highWater` is either in use, or on the free list exactly once.
@safe
struct NodePool<Layout: NodeLayout>: ~Copyable {
    private var memory = ChunkedMemory(stride: Layout.stride, chunkShift: Layout.chunkShift, fill: nil)
    private var firstFree = none
    private(set) var freeCount = 0
    /// Numbers from here on have never been used; their memory is untouched.
    private(set) var highWater = 0

    var inUse: Int { highWater - freeCount }
    var memoryBytes: Int { highWater * Layout.stride }

    @inline(__always)
    subscript(node: UInt32) -> UnsafeMutableRawPointer {
        unsafe memory.address(of: Int(truncatingIfNeeded: node), stride: Layout.stride, shift: Layout.chunkShift)
    }

    /// Returns a node with unspecified contents. O(1), except when the pool grows.
    ///
    /// A small pool may move when it grows: addresses from before this call are invalid afterwards.
    mutating func allocate() -> UInt32 {
        guard firstFree == none else {
            let node = firstFree
            unsafe firstFree = self[node].load(as: UInt32.self)
            freeCount -= 1
            return node
        }
        precondition(highWater < Int(none), "a pool holds at most 2^32 - 1 nodes")
        memory.grow(toHold: highWater + 1)
        highWater += 1
        return UInt32(highWater - 1)
    }

    mutating func release(_ node: UInt32) {
        unsafe self[node].storeBytes(of: firstFree, as: UInt32.self)
        firstFree = node
        freeCount += 1
    }

    /// The numbers on the free list, limited to one more than expected, so that a cycle in it can't loop forever.
    func freeNodes() -> [UInt32] {
        var nodes: [UInt32] = []
        var node = firstFree
        while node != none && nodes.count <= freeCount {
            nodes.append(node)
            guard Int(node) < highWater else { break }
            unsafe node = self[node].load(as: UInt32.self)
        }
        return nodes
    }
}
