/// These shadow the standard library's methods, and are stable too. Specialising its merge sort takes the compiler half
/// a second for each call site, so they share one copy of it, at the price of an indirect call for each comparison.
/// Where that matters, use `sort`.
extension Sequence {
    @inlinable
    package func sorted(by precedes: (Element, Element) throws -> Bool) rethrows -> [Element] {
        var all = Array(self)
        guard all.count > 1 else { return all }
        try all.withUnsafeMutableBufferPointer { buffer in
            let elements = buffer
            try sortByIndex(elements.count, swap: { elements.swapAt($0, $1) }) {
                try precedes(elements[$0], elements[$1])
            }
        }
        return all
    }
}

extension Sequence where Element: Comparable {
    @inlinable
    package func sorted() -> [Element] { sorted { $0 < $1 } }
}

extension Sequence where Element: BinaryInteger {
    /// Specialised, because the call would cost more than the comparison.
    @inlinable
    package func sorted() -> [Element] {
        var all = Array(self)
        all.sort()
        return all
    }
}

/// Makes all comparisons first, and then fewer than `count` swaps.
@usableFromInline @inline(never)
func sortByIndex(_ count: Int, swap: (Int, Int) -> Void, by precedes: (Int, Int) throws -> Bool) rethrows {
    try withUnsafeTemporaryAllocation(of: Int.self, capacity: count) { memory in
        var sources = UnsafeMutableBufferPointer(rebasing: memory[..<memory.initialize(fromContentsOf: 0..<count)])
        try sources.sort(by: precedes)
        // Follows each cycle of the permutation.
        for start in 0..<count {
            var index = start
            while case let source = exchange(&sources[index], with: index), source != start {
                swap(index, source)
                index = source
            }
        }
    }
}
