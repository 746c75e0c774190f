internal import Leaderboards
import ShardModel

/// Outcomes of one project's keyed submissions, in arrival order. A page doesn't depend on leaderboard numbers or
/// current definitions, so it is never rewritten and is valid in any shard.
///
///   varint  origins, then for each: u64 incarnation, run leaderboard id, varint windows, for each run name
///   run     receipts, each:
///             u8      element; 128 more if u64 × 2 group and i64 time follow, else those are the previous receipt's;
///                     64 more if u64 player follows after that; 32 more if the key is only a player's
///             u16     origin
///             u64     fingerprint
///             u16     length, then the outcome (`SubmissionOutcome+Codec`) with the origin's windows
struct RequestPage: Sendable {
    /// A leaderboard as it was when it took a score.
    struct Origin: Equatable {
        /// Distinguishes it from a deleted leaderboard with the same id.
        let incarnation: UInt64
        let id: String
        let windows: [String]
    }

    struct Receipt {
        let digest: RequestDigest
        let time: Timestamp
        let origin: Origin
        let fingerprint: UInt64
        var outcome: [UInt8] = []
        /// The tag of the player who shares the key with their project, or 0.
        var player: UInt64 = 0
    }

    private static let offsetBitCount = 64 - RequestDigest.hashBitCount
    private static let startFlag: UInt8 = 128
    private static let playerFlag: UInt8 = 64
    private static let scopeFlag: UInt8 = 32
    private static let headByteCountMax = 45

    private(set) var origins: [Origin] = []
    private var originByteCount = 0
    private var bytes: [UInt8] = []
    /// For each series of receipts with the same group and time: its hash in the high bits, and its offset.
    private var series: [UInt64] = []
    /// 16 bits of the group of each series, for a scan with vector instructions.
    private var tags: [UInt16] = []
    private var lastGroup = ChainHash.zero
    /// A bit for each element of the last series.
    private var lastElements: UInt32 = 0
    /// The `scopeBit`s of its keys.
    private(set) var scopes: UInt8 = 0
    private(set) var oldest = Timestamp.never
    private(set) var newest = Timestamp(milliseconds: .min)

    init() {}

    /// An empty page with room for a little more than another has.
    init(sizedLike other: RequestPage) {
        bytes.reserveCapacity(other.bytes.count + other.bytes.count / 16)
        series.reserveCapacity(other.series.count + other.series.count / 8)
        tags.reserveCapacity(series.capacity)
    }

    var isEmpty: Bool { bytes.isEmpty }
    var byteCount: Int { bytes.count + originByteCount }
    var memoryBytes: Int { bytes.capacity + series.capacity * 10 + origins.count * 128 }
    var hashes: [UInt64] { series.map { $0 >> Self.offsetBitCount } }

    func continues(_ digest: RequestDigest, at time: Timestamp) -> Bool {
        !isEmpty && digest.group == lastGroup && time == newest
    }

    mutating func append(_ receipt: Receipt) { receipt.outcome.withUnsafeBytes { append(receipt, outcome: $0) } }

    /// - Parameter outcome: in place of the receipt's, so that the caller needs no array
    mutating func append(_ receipt: Receipt, outcome: UnsafeRawBufferPointer) {
        let digest = receipt.digest
        let isStart = !continues(digest, at: receipt.time)
        index(digest, at: receipt.time, startingAt: isStart ? bytes.count : nil)
        let origin = origins.lastIndex(of: receipt.origin) ?? add(receipt.origin)
        let flags: UInt8 = (digest.isScoped ? Self.scopeFlag : 0) | (receipt.player == 0 ? 0 : Self.playerFlag)
        withUnsafeTemporaryAllocation(byteCount: Self.headByteCountMax, alignment: 8) { head in
            var count = 0
            func write<Integer: FixedWidthInteger & BitwiseCopyable>(_ value: Integer) {
                head.storeBytes(of: value.littleEndian, toByteOffset: count, as: Integer.self)
                count += MemoryLayout<Integer>.size
            }
            write(digest.element | flags | (isStart ? Self.startFlag : 0))
            if isStart {
                write(digest.group.low)
                write(digest.group.high)
                write(receipt.time.milliseconds)
            }
            if receipt.player != 0 { write(receipt.player) }
            write(UInt16(origin))
            write(receipt.fingerprint)
            write(UInt16(outcome.count))
            bytes.append(contentsOf: UnsafeRawBufferPointer(rebasing: head[..<count]))
        }
        bytes.append(contentsOf: outcome)
    }

    /// False if it has no receipt of a key. Rarely true without one.
    func mayHave(_ digest: RequestDigest) -> Bool {
        guard scopes & digest.scopeBit != 0 else { return false }
        if digest.group == lastGroup, lastElements & 1 &<< digest.element != 0 { return true }
        let tag = UInt16(truncatingIfNeeded: digest.group.high)
        return tags.withUnsafeBufferPointer { tags in
            var least = UInt16.max
            for index in 0..<tags.count - 1 { least = min(least, tags[index] ^ tag) }
            return least == 0
        }
    }

    /// The receipts of a key, or of its whole group.
    func receipts(of digest: RequestDigest, wholeGroup: Bool = false) -> [Receipt] {
        let shift = Self.offsetBitCount + RequestDigest.elementBitCount
        let prefix = digest.groupHash >> RequestDigest.elementBitCount
        var found: [Receipt] = []
        for index in series.indices where series[index] >> shift == prefix {
            let end = index + 1 < series.count ? offset(ofSeries: index + 1) : bytes.count
            found += receipts(in: offset(ofSeries: index)..<end) {
                $0.digest.group == digest.group && (wholeGroup || $0.digest.element == digest.element)
            }
        }
        return found
    }

    /// A page with only the receipts of some leaderboards.
    func keeping(_ ids: Set<String>) -> RequestPage {
        let isKept = origins.map { ids.contains($0.id) }
        if !isKept.contains(false) { return self }
        var page = RequestPage()
        for receipt in receipts(in: bytes.indices, where: { isKept[$0.origin] }) { page.append(receipt) }
        return page
    }

    private func offset(ofSeries index: Int) -> Int { Int(series[index] & (1 << Self.offsetBitCount - 1)) }

    private mutating func add(_ origin: Origin) -> Int {
        origins.append(origin)
        originByteCount += origin.windows.reduce(10 + origin.id.utf8.count) { $0 + 1 + $1.utf8.count }
        return origins.count - 1
    }

    /// - Parameter start: nil if the receipt continues the last series
    private mutating func index(_ digest: RequestDigest, at time: Timestamp, startingAt start: Int?) {
        scopes |= digest.scopeBit
        lastElements = (start == nil ? lastElements : 0) | 1 &<< digest.element
        guard let start else {
            let last = series.count - 1
            series[last] = digest.groupHash << Self.offsetBitCount | UInt64(offset(ofSeries: last))
            return
        }
        series.append(digest.ownHash << Self.offsetBitCount | UInt64(start))
        tags.append(UInt16(truncatingIfNeeded: digest.group.high))
        (lastGroup, oldest, newest) = (digest.group, min(oldest, time), max(newest, time))
    }

    private func receipts(in range: Range<Int>, where isWanted: (Cursor) -> Bool) -> [Receipt] {
        bytes.withUnsafeBytes { bytes in
            var cursor = Cursor(reader: ByteReader(UnsafeRawBufferPointer(rebasing: bytes[range])))
            var found: [Receipt] = []
            while !cursor.reader.isAtEnd {
                do { _ = try cursor.advance() } catch { preconditionFailure("pages are validated when they are read") }
                guard isWanted(cursor) else { continue }
                found.append(
                    Receipt(
                        digest: cursor.digest, time: cursor.time, origin: origins[cursor.origin],
                        fingerprint: cursor.fingerprint, outcome: Array(cursor.outcome), player: cursor.player))
            }
            return found
        }
    }

    private struct Cursor {
        var reader: ByteReader
        var digest = RequestDigest(group: .zero, element: 0)
        var time = Timestamp.never
        var player: UInt64 = 0
        var origin = 0
        var fingerprint: UInt64 = 0
        var outcome = UnsafeRawBufferPointer(start: nil, count: 0)

        /// Reads a receipt. Returns whether it starts a series.
        mutating func advance() throws(ByteReader.Problem) -> Bool {
            let head: UInt8 = try reader.read()
            var group = digest.group
            if head >= startFlag {
                group = ChainHash(low: try reader.read(), high: try reader.read())
                time = Timestamp(milliseconds: try reader.read())
            }
            digest = RequestDigest(group: group, element: head % scopeFlag, isScoped: head & scopeFlag != 0)
            player = head & playerFlag == 0 ? 0 : try reader.read()
            origin = Int(try reader.read(UInt16.self))
            fingerprint = try reader.read()
            outcome = try reader.readBytes(Int(try reader.read(UInt16.self)))
            return head >= startFlag
        }
    }
}

extension RequestPage: ByteCoded {
    var encoded: [UInt8] {
        var writer = ByteWriter(capacity: byteCount + 64)
        write(to: &writer)
        return writer.bytes
    }

    /// Identifies the page by its content.
    var checksum: UInt64 {
        var writer = ByteWriter(capacity: byteCount + 64)
        write(to: &writer)
        return writer.withBytes { Self.checksum(of: $0) }
    }

    static func checksum(of encoded: UnsafeRawBufferPointer) -> UInt64 {
        let hash = ContentHasher.hash(of: encoded)
        return hash.low ^ hash.high
    }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(origins.count))
        for origin in origins {
            writer.write(origin.incarnation)
            writer.writeRun(origin.id)
            writer.writeRuns(origin.windows)
        }
        writer.writeRun(bytes)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        for _ in 0..<(try reader.readCount(atMost: 1 << 15)) {
            _ = add(try Origin(incarnation: reader.read(), id: reader.readString(), windows: reader.readStrings()))
        }
        let body = try reader.readBytes(try reader.readCount(atMost: 1 << 24))
        var cursor = Cursor(reader: ByteReader(body))
        while !cursor.reader.isAtEnd {
            let offset = cursor.reader.offset
            let isStart = try cursor.advance()
            guard isStart || offset > 0, cursor.origin < origins.count, Timestamp.accepted.contains(cursor.time)
            else { throw .invalid("receipt") }
            index(cursor.digest, at: cursor.time, startingAt: isStart ? offset : nil)
        }
        bytes = Array(body)
    }
}
