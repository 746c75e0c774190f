internal import CIntrinsics
import ShardModel

/// Neighbouring notes: a run for the key and a run for the value of each, in the order of the keys.
///
/// A page is also a chunk of a checkpoint, which shares its bytes until they change.
struct NotePage {
    typealias Bytes = UnsafeRawBufferPointer

    private(set) var bytes: [UInt8]
    /// Under which it was last given to a checkpoint; 0 if it has changed since.
    var serial: UInt64
    /// The beginning of its first key, so that a search seldom has to look into the page.
    private var lead: UInt64 = 0

    static let byteCountMax = 4096

    init(_ bytes: [UInt8], serial: UInt64 = 0) {
        self.bytes = bytes
        self.serial = serial
        findLead()
    }

    /// Whether its first key comes after this one.
    ///
    /// Inlined, so that a search doesn't retain the bytes of each page on its way: that alone waits for memory.
    @inline(__always)
    func begins(after key: Bytes) -> Bool {
        let other = Self.lead(of: key)
        return lead != other ? lead > other : firstKeyFollows(key)
    }

    private func firstKeyFollows(_ key: Bytes) -> Bool {
        var isAfter = false
        forEach { first, _, _ in
            isAfter = Self.precedes(key, first)
            return false
        }
        return isAfter
    }

    /// Calls `body` with each note and its place in `bytes`, until it returns false. Returns whether it never did.
    @inline(__always) @discardableResult
    func forEach(_ body: (_ key: Bytes, _ value: Bytes, _ place: Range<Int>) -> Bool) -> Bool {
        bytes.withUnsafeBytes { bytes in
            var (reader, start) = (ByteReader(bytes), 0)
            while !reader.isAtEnd, let key = try? reader.readRun(), let value = try? reader.readRun() {
                guard body(key, value, start..<reader.offset) else { return false }
                start = reader.offset
            }
            return true
        }
    }

    /// The place of a key's note, or the empty one where it would go.
    func place(of key: Bytes) -> Range<Int> {
        var found = bytes.count..<bytes.count
        forEach { other, _, place in
            if Self.precedes(other, key) { return true }
            found = Self.precedes(key, other) ? place.lowerBound..<place.lowerBound : place
            return false
        }
        return found
    }

    /// The sum of the hashes of the notes in a range.
    func hash(of range: Range<Int>) -> ContentHash {
        bytes.withUnsafeBytes { bytes in
            let bytes = Bytes(rebasing: bytes[range])
            var (reader, start, sum) = (ByteReader(bytes), 0, ContentHash.zero)
            while !reader.isAtEnd, (try? reader.readRun()) != nil, (try? reader.readRun()) != nil {
                let count = reader.offset - start
                let check = intrinsic_crc32c(0, bytes.baseAddress! + start, count)
                sum += ContentHasher(seed: UInt64(check) | UInt64(count) << 32).finalize()
                start = reader.offset
            }
            return sum
        }
    }

    /// Keeps little room to grow: an array would double it.
    mutating func replace(_ range: Range<Int>, with new: [UInt8]) {
        let count = bytes.count - range.count + new.count
        if count > bytes.capacity || count + 512 < bytes.capacity {
            var fitted: [UInt8] = []
            fitted.reserveCapacity(count + min(count / 8, 64))
            fitted += bytes[..<range.lowerBound]
            fitted += new
            fitted += bytes[range.upperBound...]
            bytes = fitted
        } else {
            bytes.replaceSubrange(range, with: new)
        }
        serial = 0
        if range.lowerBound == 0 { findLead() }
    }

    /// Nil unless it is too long, and has several notes.
    var halves: [NotePage]? {
        guard bytes.count > Self.byteCountMax else { return nil }
        var middle = 0
        forEach { _, _, place in
            middle = place.lowerBound
            return middle < bytes.count / 2
        }
        return middle == 0 ? nil : [NotePage(Array(bytes[..<middle])), NotePage(Array(bytes[middle...]))]
    }

    /// In the order of bytes.
    @inline(__always)
    static func precedes(_ one: Bytes, _ other: Bytes) -> Bool {
        let (first, second) = (lead(of: one), lead(of: other))
        return first != second ? first < second : one.lexicographicallyPrecedes(other)
    }

    @inline(__always)
    private static func lead(of key: Bytes) -> UInt64 {
        if key.count >= 8 { return UInt64(bigEndian: key.loadUnaligned(as: UInt64.self)) }
        return key.enumerated().reduce(0) { $0 | UInt64($1.element) << (56 - 8 * $1.offset) }
    }

    private mutating func findLead() {
        var lead: UInt64 = 0
        forEach { key, _, _ in
            lead = Self.lead(of: key)
            return false
        }
        self.lead = lead
    }
}
