internal import CIntrinsics
import ShardModel

/// Neighbouring notes: a run for the key and a run for the value of each, in the order of the keys.
///
/// A page is also a chunk of a checkpoint, which shares its bytes until they change.
///
/// A key's *lead* is its first 8 bytes as a number. The page divides the range of its leads into equal *sections*, and
/// marks where each starts. Keys of values start with a hash, so a search reads only a few notes.
/// Invariant: each mark is the start of the first note in its section or a later one. A huge page has all marks at 0.
struct NotePage {
    typealias Bytes = UnsafeRawBufferPointer

    private(set) var bytes: [UInt8]
    /// Under which it was last given to a checkpoint; 0 if it has changed since.
    var serial: UInt64
    /// That of its first key.
    private(set) var lead: UInt64 = 0
    private var marks = InlineArray<15, UInt16>(repeating: 0)
    /// The binary logarithm of a section's width.
    private var shift: UInt8 = 0

    static let byteCountMax = 4096

    init(_ bytes: [UInt8], serial: UInt64 = 0) {
        self.bytes = bytes
        self.serial = serial
        findMarks()
    }

    /// Valid until the page changes.
    @inline(__always) private var memory: Bytes { bytes.withUnsafeBytes { $0 } }

    /// Whether its first key comes after this one.
    @inline(never)
    func begins(after key: Bytes) -> Bool {
        var runs = ByteStrings(memory)
        return runs.next().map { key.precedes($0) } ?? false
    }

    /// Whether its first key has a prefix.
    func begins(with prefix: [UInt8]) -> Bool {
        var runs = ByteStrings(memory)
        return runs.next()?.starts(with: prefix) ?? false
    }

    /// Calls `body` with each note and its place in `bytes`, until it returns false. Returns whether it never did.
    @inline(__always) @discardableResult
    func forEach(from start: Int = 0, _ body: (_ key: Bytes, _ value: Bytes, _ place: Range<Int>) -> Bool) -> Bool {
        bytes.withUnsafeBytes { ByteStrings($0, from: start).forEachPair(body) }
    }

    /// The place of a key's note, or the empty one where it would go. The value is valid until the page changes.
    @inline(__always)
    func find(_ key: Bytes, lead: UInt64) -> (place: Range<Int>, value: Bytes?) {
        var start = Int(marks[min(section(of: lead), marks.count - 1)])
        var runs = ByteStrings(memory, from: start)
        while let other = runs.next(), let value = runs.next() {
            let otherLead = Self.lead(of: other)
            if otherLead > lead { break }
            if otherLead == lead {
                if other.hasBytes(of: key) { return (start..<runs.offset, value) }
                if key.precedes(other) { break }
            }
            start = runs.offset
        }
        return (start..<start, nil)
    }

    /// The start of a lead's section.
    @inline(__always)
    func memory(near lead: UInt64) -> Prefetch.Elements {
        let section = min(section(of: lead), marks.count - 1)
        let start = Int(marks[section])
        let count = section + 1 < marks.count ? Int(marks[section + 1]) - start : 256
        return Prefetch.Elements(of: bytes, from: start, count: min(count + 16, 512))
    }

    /// The sum of the hashes of the notes in a range.
    @inline(__always)
    func hash(of range: Range<Int>) -> ContentHash { Self.hash(of: Bytes(rebasing: memory[range])) }

    private static func hash(of notes: Bytes) -> ContentHash {
        var sum = ContentHash(low: 0, high: 0)
        ByteStrings(notes).forEachPair { _, _, place in
            let check = intrinsic_crc32c(0, notes.baseAddress! + place.lowerBound, place.count)
            sum += ContentHasher(seed: UInt64(check) | UInt64(place.count) << 32).finalize()
            return true
        }
        return sum
    }

    /// Writes or removes the note at the place that `find` returned, and updates `content`. Returns the growth.
    mutating func set(_ key: Bytes, to value: Bytes?, at place: Range<Int>, content: inout ContentHash) -> Int {
        let count = value.map { ByteStrings.byteCount(of: key) + ByteStrings.byteCount(of: $0) } ?? 0
        let (new, growth) = (place.lowerBound..<place.lowerBound + count, count - place.count)
        content -= hash(of: place)
        if growth != 0 { resize(min(new.upperBound, place.upperBound)..<place.upperBound, to: max(growth, 0)) }
        if let value {
            bytes.withUnsafeMutableBytes { bytes in
                var writer = FixedWriter(UnsafeMutableRawBufferPointer(rebasing: bytes[new]))
                writer.writeRun(key)
                writer.writeRun(value)
            }
        }
        content += hash(of: new)
        serial = 0
        if place.upperBound == 0 || new.upperBound == 0 {
            findMarks()
        } else if growth != 0 {
            moveMarks(after: section(of: Self.lead(of: key)), by: growth)
        }
        return growth
    }

    mutating func removeNotes(in range: Range<Int>, content: inout ContentHash) {
        content -= hash(of: range)
        resize(range, to: 0)
        serial = 0
        findMarks()
    }

    /// Leaves any bytes in the range. An array would double its room; a page keeps a little, and only for small changes.
    private mutating func resize(_ range: Range<Int>, to count: Int) {
        let total = bytes.count - range.count + count
        guard total > bytes.capacity || total + 512 < bytes.capacity else {
            return bytes.replaceSubrange(range, with: repeatElement(0, count: count))
        }
        var fitted: [UInt8] = []
        fitted.reserveCapacity(count - range.count > 64 ? total : total + min(total / 8, 64))
        bytes.withUnsafeBufferPointer { old in
            fitted += UnsafeBufferPointer(rebasing: old[..<range.lowerBound])
            fitted += repeatElement(0, count: count)
            fitted += UnsafeBufferPointer(rebasing: old[range.upperBound...])
        }
        bytes = fitted
    }

    /// Nil unless it has several notes.
    var halves: [NotePage]? {
        var middle = 0
        forEach { _, _, place in
            middle = place.lowerBound
            return middle < bytes.count / 2
        }
        return middle == 0 ? nil : [NotePage(Array(bytes[..<middle])), NotePage(Array(bytes[middle...]))]
    }

    @inline(__always)
    static func lead(of key: Bytes) -> UInt64 {
        if key.count >= 8 { return UInt64(bigEndian: key.loadUnaligned(as: UInt64.self)) }
        var lead: UInt64 = 0
        for index in key.indices { lead |= UInt64(key[index]) &<< UInt64(56 - 8 * index) }
        return lead
    }

    // MARK: Marks

    /// The number of marks for a lead beyond the last section.
    @inline(__always)
    private func section(of other: UInt64) -> Int {
        other <= lead ? 0 : Int(min((other - lead) &>> UInt64(shift), UInt64(marks.count)))
    }

    private mutating func moveMarks(after section: Int, by growth: Int) {
        guard section < marks.count, max(bytes.count, bytes.count - growth) <= UInt16.max else { return findMarks() }
        for index in section + 1..<marks.count { marks[index] &+= UInt16(truncatingIfNeeded: growth) }
    }

    private mutating func findMarks() {
        let runs = ByteStrings(memory)
        var last = lead
        runs.forEachPair { key, _, place in
            last = Self.lead(of: key)
            if place.lowerBound == 0 { lead = last }
            return true
        }
        shift = UInt8(64 - ((last &- lead) / UInt64(marks.count)).leadingZeroBitCount)
        marks = InlineArray(repeating: UInt16(exactly: bytes.count) ?? 0)
        guard bytes.count <= UInt16.max else { return }
        var next = 0
        runs.forEachPair { key, _, place in
            while next <= min(section(of: Self.lead(of: key)), marks.count - 1) {
                marks[next] = UInt16(place.lowerBound)
                next += 1
            }
            return true
        }
    }
}
