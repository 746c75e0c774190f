extension RandomAccessCollection where Index == Int {
    /// The first index at which `isReached` is true, by binary search. It must stay true from there on.
    @inlinable @inline(__always)
    package func partitioningIndex(where isReached: (Element) -> Bool) -> Int {
        var (low, high) = (startIndex, endIndex)
        while low < high {
            let middle = (low + high) / 2
            if isReached(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }

    @inlinable package func chunks(of size: Int) -> [[Element]] {
        stride(from: startIndex, to: endIndex, by: size).map { Array(self[$0...].prefix(size)) }
    }
}
