import CIntrinsics

/// Finds slots by the hash of their names: open addressing in lines of one cache line, 16 slots each.
///
/// The top bits of the hash divide the table into segments (extendible hashing). A full segment is rebuilt a quarter
/// larger, or split when it has reached its maximum size. So growth is spread evenly, lines are between 72% and 90%
/// full for any number of names, and no insertion waits for more than one segment.
///
/// A cell contains a slot and as many bits of the hash as fit, at least 8 for up to 2^24 slots: about one look-up in
/// twenty compares a wrong name.
/// Invariant: a slot is in the first line for its hash, or in a later one with only full lines between them.
@safe
package struct SlotTable: ~Copyable {
    private static let slotBitsMin: UInt8 = 20
    /// With this many bits in the directory, a table has about two million names and fills several huge pages.
    private static let pooledDepthMin: UInt8 = 10

    let linesMax: Int
    private var directory: UnsafeMutablePointer<UInt32>
    private(set) var depth: UInt8 = 0
    private var segments: UnsafeMutablePointer<Segment>
    private(set) var segmentCount = 0
    private var segmentCapacity = 1
    private(set) var lineCount = 0
    private var pool: LinePool?

    /// - Parameter linesMax: maximum number of lines, of 16 slots each, in a segment
    package init(linesMax: Int = 256) {
        self.linesMax = linesMax
        unsafe directory = .allocate(capacity: 1)
        unsafe segments = .allocate(capacity: 1)
        unsafe directory[0] = 0
        addSegment(lines: 1, depth: 0, slotBits: Self.slotBitsMin)
    }

    deinit {
        for index in 0..<segmentCount { unsafe segments[index].free(in: nil) }
        unsafe segments.deallocate()
        unsafe directory.deallocate()
    }

    package var memoryBytes: Int {
        lineCount * 64 + segmentCapacity * MemoryLayout<Segment>.stride + 4 << Int(depth)
    }

    @inline(__always)
    private func number(of hash: UInt64) -> Int {
        let entry = Int(truncatingIfNeeded: (hash &>> 1) &>> UInt64(63 &- depth))
        return unsafe Int(truncatingIfNeeded: directory[entry])
    }

    @inline(__always)
    private func segment(of hash: UInt64) -> Segment { unsafe segments[number(of: hash)] }

    // MARK: Finding

    /// The slot with this hash for which `isMatch` returns true.
    @inline(__always)
    package func find(hash: UInt64, _ isMatch: (UInt32) -> Bool) -> UInt32? {
        let segment = segment(of: hash)
        var line = segment.firstLine(of: hash)
        while true {
            var candidates = segment.candidates(inLine: line, for: hash)
            while candidates != 0 {
                let cell = segment[line, candidates.trailingZeroBitCount]
                if cell < Segment.tombstone && isMatch(cell & segment.slotMask) { return cell & segment.slotMask }
                candidates &= candidates &- 1
            }
            if segment.hasEmpty(inLine: line) { return nil }
            line = segment.line(after: line)
        }
    }

    /// The first slot in the hash's first line that is likely the right one. Otherwise `none`, or `unsure` if a
    /// search must go on, whose next line is then prefetched.
    @inline(__always)
    func guess(hash: UInt64) -> UInt32 {
        let segment = segment(of: hash)
        let line = segment.firstLine(of: hash)
        let candidates = segment.candidates(inLine: line, for: hash)
        guard candidates != 0 else {
            let isFull = !segment.hasEmpty(inLine: line)
            unsafe intrinsic_prefetch(segment.address(ofLine: line &+ (isFull ? 1 : 0)))
            return isFull ? Self.unsure : none
        }
        let cell = segment[line, candidates.trailingZeroBitCount]
        return cell < Segment.tombstone ? cell & segment.slotMask : Self.unsure
    }

    /// Greater than every slot, and less than `none`.
    static var unsure: UInt32 { .max - 1 }

    @inline(__always)
    func prefetch(hash: UInt64) {
        let segment = segment(of: hash)
        unsafe intrinsic_prefetch(segment.address(ofLine: segment.firstLine(of: hash)))
    }

    // MARK: Changing

    /// Adds a slot if its segment has room. Otherwise returns false: call `grow` and try again.
    @inline(__always)
    package mutating func insert(_ slot: UInt32, hash: UInt64) -> Bool {
        let number = number(of: hash)
        if unsafe slot > segments[number].slotMask &- 2 { unsafe segments[number].widen(for: slot) }
        let segment = unsafe segments[number]
        guard Int(segment.used) < Int(segment.lines) * Segment.lineCellsMax else { return false }
        var line = segment.firstLine(of: hash)
        while true {
            let free = segment.lanes(ofLine: line, with: Segment.tombstone, mask: Segment.tombstone)
            if free != 0 {
                let lane = free.trailingZeroBitCount
                if segment[line, lane] == Segment.empty { unsafe segments[number].used = segment.used &+ 1 }
                segment[line, lane] = segment.cell(slot, hash: hash)
                return true
            }
            line = segment.line(after: line)
        }
    }

    package mutating func remove(_ slot: UInt32, hash: UInt64) {
        let number = number(of: hash)
        let segment = unsafe segments[number]
        let cell = segment.cell(slot, hash: hash)
        var line = segment.firstLine(of: hash)
        while true {
            let place = segment.lanes(ofLine: line, with: cell)
            // No search continues past a line with an empty cell, so the line can get another one.
            let isPassed = !segment.hasEmpty(inLine: line)
            if place != 0 {
                segment[line, place.trailingZeroBitCount] = isPassed ? Segment.tombstone : Segment.empty
                if !isPassed { unsafe segments[number].used -= 1 }
                return
            }
            precondition(isPassed, "the removed slot isn't in the table")
            line = segment.line(after: line)
        }
    }

    /// The slots in the segment of a hash.
    package func slots(inSegmentOf hash: UInt64) -> [UInt32] { segment(of: hash).slots() }

    /// Rebuilds the segment of a hash with more room, or splits it. Takes its slots and the hash of each.
    package mutating func grow(at hash: UInt64, slots: [UInt32], hashes: [UInt64]) {
        let number = number(of: hash)
        let old = unsafe segments[number]
        old.free(in: pool)
        lineCount -= Int(old.lines)
        let lines = linesNeeded(for: slots.count)
        let bit = UInt64(63 - old.depth)
        let upper = lines <= linesMax ? 0 : hashes.reduce(0) { $0 &+ Int(($1 &>> bit) & 1) }
        let lower = hashes.count - upper
        // If the hashes are so similar that a split wouldn't help, the segment exceeds the maximum size instead.
        if lines <= linesMax || min(upper, lower) < hashes.count / 8 || old.depth == 31 {
            unsafe segments[number] = makeSegment(lines: lines, depth: old.depth, slotBits: old.slotBits)
            return unsafe segments[number].fill(slots: slots[...], hashes: hashes[...])
        }
        split(number, depth: old.depth, slotBits: old.slotBits, lower: lower, upper: upper)
        var (sortedSlots, sortedHashes, nextLower, nextUpper) = (slots, hashes, 0, lower)
        for (slot, hash) in zip(slots, hashes) {
            let side = Int((hash &>> bit) & 1)
            let place = nextLower &+ side &* (nextUpper &- nextLower)
            (sortedSlots[place], sortedHashes[place]) = (slot, hash)
            (nextLower, nextUpper) = (nextLower &+ 1 &- side, nextUpper &+ side)
        }
        unsafe segments[number].fill(slots: sortedSlots[..<lower], hashes: sortedHashes[..<lower])
        unsafe segments[segmentCount - 1].fill(slots: sortedSlots[lower...], hashes: sortedHashes[lower...])
    }

    /// Number of lines for these slots and a quarter more.
    private func linesNeeded(for slots: Int) -> Int { (slots + slots / 4) / Segment.lineCellsMax + 1 }

    private mutating func split(_ number: Int, depth oldDepth: UInt8, slotBits: UInt8, lower: Int, upper: Int) {
        if oldDepth == depth { doubleDirectory() }
        let other = UInt32(segmentCount)
        unsafe segments[number] = makeSegment(
            lines: linesNeeded(for: lower), depth: oldDepth + 1, slotBits: slotBits)
        addSegment(lines: linesNeeded(for: upper), depth: oldDepth + 1, slotBits: slotBits)
        let bit = 1 << Int(depth - oldDepth - 1)
        for entry in 0..<(1 << Int(depth)) where unsafe Int(directory[entry]) == number && entry & bit != 0 {
            unsafe directory[entry] = other
        }
    }

    private mutating func doubleDirectory() {
        let count = 1 << Int(depth)
        let doubled = UnsafeMutablePointer<UInt32>.allocate(capacity: count * 2)
        for entry in 0..<(count * 2) { unsafe doubled[entry] = directory[entry / 2] }
        unsafe directory.deallocate()
        unsafe directory = doubled
        depth += 1
    }

    private mutating func makeSegment(lines: Int, depth: UInt8, slotBits: UInt8) -> Segment {
        lineCount += lines
        if pool == nil, depth >= Self.pooledDepthMin { pool = LinePool() }
        return Segment(lines: lines, depth: depth, slotBits: slotBits, in: pool)
    }

    private mutating func addSegment(lines: Int, depth: UInt8, slotBits: UInt8) {
        if segmentCount == segmentCapacity {
            let grown = UnsafeMutablePointer<Segment>.allocate(capacity: segmentCapacity * 2)
            unsafe grown.update(from: segments, count: segmentCount)
            unsafe segments.deallocate()
            unsafe segments = grown
            segmentCapacity *= 2
        }
        unsafe (segments + segmentCount).initialize(
            to: makeSegment(lines: lines, depth: depth, slotBits: slotBits))
        segmentCount += 1
    }

    /// Prepares an empty table for a number of names, so that it needn't grow while they are added.
    mutating func prepare(for names: Int, slotsBelow slots: Int) {
        for index in 0..<segmentCount { unsafe segments[index].free(in: pool) }
        unsafe directory.deallocate()
        (segmentCount, lineCount, depth) = (0, 0, 0)
        // With thousands of names in a segment, random variation stays below a sixteenth.
        func lines() -> Int { ((names >> Int(depth)) * 17 / 16) / Segment.lineCellsMax + 1 }
        while lines() > linesMax { depth += 1 }
        let slotBits = max(Self.slotBitsMin, UInt8(Int.bitWidth - (slots + 2).leadingZeroBitCount))
        unsafe directory = .allocate(capacity: 1 << Int(depth))
        for entry in 0..<(1 << Int(depth)) {
            unsafe directory[entry] = UInt32(entry)
            addSegment(lines: lines(), depth: depth, slotBits: slotBits)
        }
    }

    /// All slots, and whether the cell count of every segment is correct.
    func contents() -> (slots: [UInt32], isCounted: Bool) {
        let all = (0..<segmentCount).map { unsafe segments[$0] }
        return (all.flatMap { $0.slots() }, all.allSatisfy { $0.usedCells() == Int($0.used) })
    }
}
