import ShardModel

/// The values of one dimension, numbered from 1. Entries and their content hashes refer to the numbers.
///
/// A freed value leaves a *gap* with an empty name. A new value takes the lowest gap, so its number depends on nothing
/// but the stored names.
struct ValueDictionary {
    private(set) var names: [[UInt8]] = []
    private(set) var numbers = ValueNumbers()
    /// As defined by `StoredBytes`.
    private(set) var storedBytes = 0
    /// How many members have each value.
    private var memberCounts: [Int32] = []
    /// How many of those counts aren't 0.
    private var heldCount = 0
    /// No gap has a lower index.
    private var firstGap = 0

    /// The number of rank trees that each value pays for.
    var treeCount = 0 {
        didSet {
            if treeCount == oldValue { return }
            storedBytes = names.indices.reduce(0) { $0 + price(byteCount: names[$1].count, at: $1) }
        }
    }

    func price(byteCount: Int, at index: Int) -> Int {
        StoredBytes.ofValue(byteCount: byteCount, at: index, treeCount: treeCount)
    }

    /// How many values no member has. Entries of seasons may still have them.
    var abandonedCount: Int { numbers.count - heldCount }
    var memoryBytes: Int { numbers.count * 80 + names.capacity * 12 + numbers.capacity * 16 }

    /// The lowest of those values above a number.
    func abandoned(after number: Int, limit: Int) -> [UInt32] {
        var found: [UInt32] = []
        for index in names.indices.dropFirst(number) where memberCounts[index] == 0 && !names[index].isEmpty {
            found.append(UInt32(index + 1))
            if found.count == limit { break }
        }
        return found
    }

    mutating func intern(_ name: [UInt8]) -> UInt32 {
        if let number = numbers[name] { return number }
        while firstGap < names.count, !names[firstGap].isEmpty { firstGap += 1 }
        if firstGap < names.count { rename(at: firstGap, to: name) } else { append(name) }
        return UInt32(firstGap + 1)
    }

    /// Counts a member's change of value. 0 stands for none.
    mutating func moveMember(from old: UInt32, to new: UInt32) {
        if old != 0 {
            memberCounts[Int(old) - 1] -= 1
            if memberCounts[Int(old) - 1] == 0 { heldCount -= 1 }
        }
        if new != 0 {
            if memberCounts[Int(new) - 1] == 0 { heldCount += 1 }
            memberCounts[Int(new) - 1] += 1
        }
    }

    /// Frees those of the values that exist and that no member has.
    ///
    /// - Parameter isTrimmed: whether to remove the gaps at the end
    mutating func free(_ freed: [UInt32], isTrimmed: Bool) {
        for index in freed.map({ Int($0) - 1 }) where names.indices.contains(index) && memberCounts[index] == 0 {
            rename(at: index, to: [])
            firstGap = min(firstGap, index)
        }
        while isTrimmed, names.last?.isEmpty == true {
            storedBytes -= price(byteCount: 0, at: names.count - 1)
            names.removeLast()
            memberCounts.removeLast()
        }
        // Collections never shrink by themselves. With more values, `numbers` merges its segments instead.
        if numbers.count < min(numbers.capacity / 8, ValueNumbers.averageCountMin) { numbers = numbers.compacted() }
        if names.count < names.capacity / 8 { (names, memberCounts) = (names.map(\.self), memberCounts.map(\.self)) }
    }

    /// An empty name adds a gap.
    mutating func append(_ name: [UInt8]) {
        storedBytes += price(byteCount: name.count, at: names.count)
        names.append(name)
        memberCounts.append(0)
        if !name.isEmpty { numbers[name] = UInt32(names.count) }
    }

    private mutating func rename(at index: Int, to name: [UInt8]) {
        storedBytes -= price(byteCount: names[index].count, at: index)
        storedBytes += price(byteCount: name.count, at: index)
        numbers[names[index]] = nil
        names[index] = name
        if !name.isEmpty { numbers[name] = UInt32(index + 1) }
    }
}

/// Numbers by name. It splits or merges one segment at a time (linear hashing), so no change rehashes all names.
struct ValueNumbers {
    private typealias Segment = [[UInt8]: UInt32]

    fileprivate static let averageCountMin = 768
    private static let averageCountMax = 2048

    private var segments: [Segment] = []
    private(set) var count = 0

    var capacity: Int { segments.reduce(0) { $0 + $1.capacity } }

    subscript(name: [UInt8]) -> UInt32? {
        get { segments.isEmpty ? nil : segments[place(of: name)][name] }
        set {
            if segments.isEmpty { segments = [Segment()] }
            let index = place(of: name)
            count -= segments[index].count
            segments[index][name] = newValue
            count += segments[index].count
            if count > segments.count * Self.averageCountMax { split() }
            if count < (segments.count - 1) * Self.averageCountMin { merge() }
        }
    }

    func compacted() -> ValueNumbers {
        var copy = ValueNumbers()
        for (name, number) in segments.joined() { copy[name] = number }
        return copy
    }

    /// The largest power of two that doesn't exceed the number of segments.
    private var base: Int { 1 << (Int.bitWidth - 1 - segments.count.leadingZeroBitCount) }

    private func place(of name: [UInt8]) -> Int {
        if segments.count == 1 { return 0 }
        let hash = name.withUnsafeBytes { ContentHasher.hash(of: $0).low }
        let index = Int(truncatingIfNeeded: hash) & (2 * base - 1)
        return index < segments.count ? index : index - base
    }

    private mutating func merge() {
        let last = segments.removeLast()
        for (name, number) in last { segments[place(of: name)][name] = number }
    }

    private mutating func split() {
        let index = segments.count - base
        let old = segments[index]
        segments[index] = Segment()
        segments.append(Segment())
        for (name, number) in old { segments[place(of: name)][name] = number }
    }
}
