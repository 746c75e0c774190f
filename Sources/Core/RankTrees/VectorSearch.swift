// Searches in the small arrays of a node. Every array is padded to its capacity with all-ones, so that a search reads
// whole vectors without branching on the number of entries.
//
// A vector comparison is a single instruction only if both sides have an explicit vector type. With a scalar or
// `SIMD8(repeating:)`, the compiler chooses the generic operator, a loop over the lanes that takes ten times as long.

/// Number of sorted `keys` that are less than `key`. The array has `capacity` cells, at least 8; cells past the last
/// entry contain `UInt64.max`.
///
/// Samples every eighth key first. These loads don't depend on each other, so the cache lines of a cold node arrive
/// together, while a binary search would wait for each in turn. Eight comparisons within the block then finish the
/// search.
@inline(__always)
func countLess(than key: UInt64, in keys: UnsafePointer<UInt64>, capacity: Int) -> Int {
    var block = 0
    var sample = 8
    while sample < capacity {
        block &+= unsafe keys[sample] < key ? 8 : 0
        sample &+= 8
    }
    // The last block may overlap the previous one: the shared keys are known to be less.
    block = min(block, capacity &- 8)
    let lanes = unsafe keys + block
    func isLess(_ lane: Int) -> Int { unsafe lanes[lane] < key ? 1 : 0 }
    // Written like this, it compiles to two vector instructions on processors that can compare 64-bit lanes, and to
    // eight scalar ones elsewhere.
    let low = isLess(0) &+ isLess(1) &+ isLess(2) &+ isLess(3)
    let high = isLess(4) &+ isLess(5) &+ isLess(6) &+ isLess(7)
    return block &+ low &+ high
}

/// The index of `value` among the `capacity` cells, at least 8. Precondition: it occurs exactly once.
@inline(__always)
func index(of value: UInt32, in cells: UnsafePointer<UInt32>, capacity: Int) -> Int {
    let target = SIMD8<UInt32>(repeating: value)
    var places = SIMD8<UInt32>(0, 1, 2, 3, 4, 5, 6, 7)
    var found = SIMD8<UInt32>.zero
    var block = 0
    while block &+ 8 <= capacity {
        let lanes = unsafe UnsafeRawPointer(cells + block).loadUnaligned(as: SIMD8<UInt32>.self)
        found |= SIMD8<UInt32>.zero.replacing(with: places, where: lanes .== target)
        places &+= 8
        block &+= 8
    }
    if block < capacity {
        // The last vector overlaps the previous one. The shared cells must not count twice.
        let overlap = SIMD8<UInt32>(repeating: UInt32(truncatingIfNeeded: 8 &- (capacity &- block)))
        let fresh = SIMD8<UInt32>(0, 1, 2, 3, 4, 5, 6, 7) .>= overlap
        let lanes = unsafe UnsafeRawPointer(cells + (capacity &- 8)).loadUnaligned(as: SIMD8<UInt32>.self)
        found |= SIMD8<UInt32>.zero.replacing(with: places &- overlap, where: (lanes .== target) .& fresh)
    }
    return Int(found.wrappedSum())
}

/// The sum of the first `count` cells. Reads all `capacity` cells, a multiple of 8: stopping at `count` would be a
/// mispredicted branch.
@inline(__always)
func sum(ofFirst count: Int, in cells: UnsafePointer<UInt32>, capacity: Int) -> Int {
    var total = SIMD8<UInt32>.zero
    var places = SIMD8<UInt32>(0, 1, 2, 3, 4, 5, 6, 7)
    let end = SIMD8<UInt32>(repeating: UInt32(truncatingIfNeeded: count))
    var block = 0
    while block < capacity {
        let lanes = unsafe UnsafeRawPointer(cells + block).loadUnaligned(as: SIMD8<UInt32>.self)
        total &+= SIMD8<UInt32>.zero.replacing(with: lanes, where: places .< end)
        places &+= 8
        block &+= 8
    }
    return Int(total.wrappedSum())
}

/// The first index in `range` for which `isPast` is true. Precondition: it's true for all later ones, too.
@inline(__always)
func partitionPoint(of range: Range<Int>, _ isPast: (Int) -> Bool) -> Int {
    var low = range.lowerBound
    var high = range.upperBound
    while low < high {
        let middle = (low &+ high) / 2
        if isPast(middle) { high = middle } else { low = middle &+ 1 }
    }
    return low
}
