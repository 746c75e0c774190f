import ShardModel

/// An immutable map from 36-bit hashes to the pages that may have their keys, in little more than 4 bytes an entry.
///
/// As in a quotient filter, the high bits of a hash select a bucket and aren't stored. An entry has the low bits and
/// the page. Twice the pages take one more bit of the entry and twice the buckets give it back, so indexes merge
/// without reading a page or losing precision.
///
///   varint  pages, varint entries
///   u32     for each bucket, and once more: the number of entries before it
///   u32     for each entry, by ascending hash
struct RequestIndex: Sendable {
    typealias Entry = (hash: UInt64, page: Int)

    static let pageCountMax = 1 << 16
    /// Bounds the size of a stored piece.
    static let countMax = 1 << 21

    let pageCount: Int
    private let pageBitCount: UInt64
    private let bucketShift: UInt64
    private var starts: [UInt32] = []
    private var entries: [UInt32] = []

    /// The index of one page.
    init(hashes: [UInt64]) {
        self.init(pageCount: 1, count: hashes.count)
        for hash in hashes.sorted() { append((hash, 0)) }
        startBuckets(through: bucketCount)
    }

    /// Builds the index of the pages of `older`, followed by those of `newer`, in steps.
    struct Merge {
        private let older: RequestIndex
        private let newer: RequestIndex
        private var (left, right) = (Cursor(), Cursor())
        private(set) var result: RequestIndex

        init(_ older: RequestIndex, _ newer: RequestIndex) {
            (self.older, self.newer) = (older, newer)
            result = RequestIndex(pageCount: older.pageCount + newer.pageCount, count: older.count + newer.count)
            older.advance(&left)
            newer.advance(&right)
        }

        /// Merges up to `budget` more entries, and subtracts them from it. Returns whether `result` is complete.
        mutating func advance(within budget: inout Int) -> Bool {
            let count = min(budget, older.count + newer.count - result.count)
            for _ in 0..<count {
                if left.entry.hash <= right.entry.hash {
                    result.append(left.entry)
                    older.advance(&left)
                } else {
                    result.append((right.entry.hash, older.pageCount + right.entry.page))
                    newer.advance(&right)
                }
            }
            budget -= count
            guard result.count == older.count + newer.count else { return false }
            result.startBuckets(through: result.bucketCount)
            return true
        }
    }

    private init(pageCount: Int, count: Int) {
        func bitCount(_ value: Int) -> Int { Int.bitWidth - value.leadingZeroBitCount }
        self.pageCount = pageCount
        pageBitCount = UInt64(bitCount(pageCount - 1))
        bucketShift = min(32 - pageBitCount, UInt64(RequestDigest.hashBitCount - bitCount(count / 48)))
        starts.reserveCapacity(bucketCount + 1)
        entries.reserveCapacity(count)
    }

    var count: Int { entries.count }
    var memoryBytes: Int { (starts.capacity + entries.capacity) * 4 + 64 }
    private var bucketCount: Int { 1 << (RequestDigest.hashBitCount - Int(bucketShift)) }

    func hasEntry(near groupHash: UInt64) -> Bool {
        var isFound = false
        forEach(near: groupHash) { _ in isFound = true }
        return isFound
    }

    /// Calls `body` with the entries that may belong to a group or one of its elements.
    @inline(__always)
    func forEach(near groupHash: UInt64, _ body: (Entry) -> Void) {
        let bucket = Int(groupHash &>> bucketShift)
        let (start, end) = (Int(starts[bucket]), Int(starts[bucket + 1]))
        let sought = groupHash >> RequestDigest.elementBitCount
        func prefix(at place: Int) -> UInt64 { entry(at: place, in: bucket).hash >> RequestDigest.elementBitCount }
        // Hashes are uniform, so this is only a few entries off.
        var place = start + Int(((groupHash & (1 &<< bucketShift - 1)) &* UInt64(end - start)) &>> bucketShift)
        while place > start, prefix(at: place - 1) >= sought { place -= 1 }
        while place < end, prefix(at: place) <= sought {
            if prefix(at: place) == sought { body(entry(at: place, in: bucket)) }
            place += 1
        }
    }

    @inline(__always)
    private func entry(at place: Int, in bucket: Int) -> Entry {
        let bits = UInt64(entries[place])
        let pageMask: UInt64 = (1 &<< pageBitCount) - 1
        return (UInt64(bucket) &<< bucketShift | bits &>> pageBitCount, Int(bits & pageMask))
    }

    @inline(__always)
    private mutating func append(_ entry: Entry) {
        startBuckets(through: Int(entry.hash &>> bucketShift))
        entries.append(UInt32(truncatingIfNeeded: entry.hash &<< pageBitCount | UInt64(entry.page)))
    }

    @inline(__always)
    private mutating func startBuckets(through bucket: Int) {
        while starts.count <= bucket { starts.append(UInt32(entries.count)) }
    }

    private struct Cursor {
        var next = 0
        var bucket = 0
        /// After the last entry, the hash is greater than any other.
        var entry: Entry = (0, 0)
    }

    @inline(__always)
    private func advance(_ cursor: inout Cursor) {
        guard cursor.next < count else {
            cursor.entry.hash = .max
            return
        }
        while starts[cursor.bucket + 1] <= cursor.next { cursor.bucket += 1 }
        cursor.entry = entry(at: cursor.next, in: cursor.bucket)
        cursor.next += 1
    }
}

extension RequestIndex {
    var encoded: [UInt8] {
        var writer = ByteWriter(capacity: memoryBytes)
        writer.writeVarint(UInt64(pageCount))
        writer.writeVarint(UInt64(count))
        // Laurel runs only on little-endian machines.
        for numbers in [starts, entries] { numbers.withUnsafeBytes { writer.write(bytes: $0) } }
        return writer.bytes
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let pageCount = try reader.readCount(atMost: Self.pageCountMax)
        let count = try reader.readCount(atMost: Self.countMax)
        guard pageCount > 0 else { throw .invalid("index without pages") }
        self.init(pageCount: pageCount, count: count)
        for _ in 0...bucketCount { starts.append(try reader.read()) }
        for _ in 0..<count { entries.append(try reader.read()) }
        guard starts[0] == 0, starts[bucketCount] == count, zip(starts, starts.dropFirst()).allSatisfy({ $0 <= $1 })
        else { throw .invalid("buckets of an index") }
    }
}
