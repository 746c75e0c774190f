internal import Leaderboards

/// Selects leaderboards of a project by their ids. A pattern that ends in `*` selects all with this prefix.
struct LeaderboardFilter: Sendable {
    /// The ids from a setting, which may list many.
    private var sortedIDs: [[UInt8]] = []
    /// Each other pattern after four bytes with its length, so that a token's list takes one allocation.
    private var bytes: [UInt8] = []

    init(_ patterns: [String]) {
        sortedIDs = patterns.map { Array($0.utf8) }.filter { $0.last != star }.sorted {
            $0.lexicographicallyPrecedes($1)
        }
        for pattern in patterns where pattern.utf8.last == star { pattern.withBytes { add($0) } }
    }

    /// An empty filter with room for `count` patterns of `byteCount` bytes in all.
    init(count: Int, byteCount: Int) { bytes.reserveCapacity(4 * count + byteCount) }

    mutating func add(_ pattern: UnsafeRawBufferPointer) {
        withUnsafeBytes(of: UInt32(pattern.count)) { bytes.append(contentsOf: $0) }
        bytes.append(contentsOf: pattern)
    }

    /// Without their stars, in the order of ids. An id is listed once.
    var patterns: [(stem: String, isPrefix: Bool)] {
        var (prefixes, exact) = ([[UInt8]](), Set(sortedIDs))
        _ = contains { pattern in
            if pattern.last == star { prefixes.append(Array(pattern.dropLast())) } else { exact.insert(Array(pattern)) }
            return false
        }
        let all = prefixes.map { ($0, true) } + exact.map { ($0, false) }
        return all.map { (String(decoding: $0.0, as: UTF8.self), $0.1) }.sorted { $0.0 < $1.0 }
    }

    func includes(_ id: UnsafeRawBufferPointer) -> Bool {
        let index = sortedIDs.partitioningIndex { !$0.lexicographicallyPrecedes(id) }
        if index < sortedIDs.count, sortedIDs[index].withUnsafeBytes({ id.equals($0) }) { return true }
        return contains { $0.last == star ? id.hasPrefix($0.part(0..<$0.count - 1)) : id.equals($0) }
    }

    private func contains(where isMatch: (UnsafeRawBufferPointer) -> Bool) -> Bool {
        bytes.withUnsafeBytes { bytes in
            var end = 0
            while end < bytes.count {
                let start = end + 4
                end = start + Int(bytes.loadUnaligned(fromByteOffset: end, as: UInt32.self))
                if isMatch(bytes.part(start..<end)) { return true }
            }
            return false
        }
    }
}

private let star = UInt8(ascii: "*")
