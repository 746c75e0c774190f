internal import Leaderboards
internal import ShardModel

/// Reads and checks a log's directory without changing it.
///
/// Several threads read the segments, and the results are joined in order.
struct LogRecovery {
    /// A segment that was prepared but never begun.
    struct Blank {
        let number: UInt64
        let fileByteCount: Int
        let isAllZeros: Bool
    }

    private let fileSystem: any LogFileSystem
    private let directory: String
    private let guards: TestingGuards
    private let continuesAfterDamage: Bool

    private(set) var identity: LogIdentity?
    private(set) var headers: [SegmentHeader] = []
    private(set) var blanks: [Blank] = []
    private(set) var spares: [String] = []
    private(set) var hasUnfinishedSegment = false
    private(set) var tails = ShardTails()
    private(set) var index = SegmentIndex()
    private(set) var summary = RecoverySummary()
    /// Offset of the last group with records in the last segment, if any.
    private(set) var lastGroupOffset: Int?
    private(set) var damages: [LogDamage] = []

    init(
        _ fileSystem: any LogFileSystem, _ directory: String, threads: Int, guards: TestingGuards,
        continuesAfterDamage: Bool
    ) throws(LogOpenError) {
        self.fileSystem = fileSystem
        self.directory = directory
        self.guards = guards
        self.continuesAfterDamage = continuesAfterDamage
        identity = try LogIdentity.read(fileSystem, directory)
        do throws(SystemError) {
            try readHeaders(listFiles())
        } catch {
            throw LogOpenError(error)
        }
        if let version = unknownVersion { throw version }
        try stopAtDamage()
        do throws(SystemError) {
            let unchanged = try scanUnchanged(threads: threads)
            let scans =
                if let unchanged { unchanged } else { try scan(headers.indices, threads: threads, hashesAll: true) }
            join(scans)
        } catch {
            throw LogOpenError(error)
        }
        try stopAtDamage()
    }

    private var unknownVersion: LogOpenError?

    private func stopAtDamage() throws(LogOpenError) {
        if !continuesAfterDamage, let damage = damages.first { throw .damaged(damage) }
    }

    private mutating func damage(_ file: String, _ offset: Int, _ position: UInt64?, _ problem: String) {
        damages.append(
            LogDamage(file: file, offset: offset, position: position.map { LogPosition($0) }, problem: problem))
    }

    // MARK: Files

    /// The numbers of the segment files, ascending.
    private mutating func listFiles() throws(SystemError) -> [UInt64] {
        var numbers: [UInt64] = []
        for name in try fileSystem.contents(of: directory) {
            if let number = SegmentHeader.number(ofFile: name) {
                numbers.append(number)
            } else if LogDirectory.isSpare(name) {
                spares.append(name)
            } else if name == LogDirectory.unfinishedSegment {
                hasUnfinishedSegment = true
            }
        }
        spares.sort()
        numbers.sort()
        for (number, next) in zip(numbers, numbers.dropFirst()) where next != number + 1 {
            damage(SegmentHeader.fileName(number + 1), 0, nil, "the segment is missing")
        }
        if identity == nil, !numbers.isEmpty {
            damage(LogDirectory.identity, 0, nil, "is missing, though there are segments")
        }
        return numbers
    }

    private mutating func readHeaders(_ numbers: [UInt64]) throws(SystemError) {
        let page = UnsafeMutableRawBufferPointer.allocate(
            byteCount: SegmentHeader.byteCount, alignment: 4096)
        defer { unsafe page.deallocate() }
        for number in numbers {
            let name = SegmentHeader.fileName(number)
            let file = try fileSystem.open(directory + "/" + name, .read)
            let count = try unsafe file.readAll(into: page, at: 0)
            switch unsafe SegmentHeader.decode(UnsafeRawBufferPointer(rebasing: page[..<count])) {
            case .valid(let header): accept(header, name, number)
            case .blank: try accept(blank: number, name, file)
            case .unknownVersion(let version):
                if unknownVersion == nil { unknownVersion = .unknownVersion(file: name, version) }
            case .damaged: damage(name, 0, nil, "the segment's header is damaged")
            }
        }
        // Only segment 1 can be blank without a segment before it.
        if headers.isEmpty, let blank = blanks.first, blank.number > 1 {
            damage(SegmentHeader.fileName(blank.number - 1), 0, nil, "the segment is missing")
        }
    }

    private mutating func accept(_ header: SegmentHeader, _ name: String, _ number: UInt64) {
        if let identity, header.logID != identity.logID {
            return damage(name, 0, nil, "belongs to another log")
        }
        guard header.number == number else {
            return damage(name, 0, nil, "is segment \(header.number) by its header")
        }
        if let blank = blanks.last {
            damage(SegmentHeader.fileName(blank.number), 0, nil, "is blank, but segment \(number) after it is not")
        }
        headers.append(header)
    }

    private mutating func accept(blank number: UInt64, _ name: String, _ file: any LogFile) throws(SystemError) {
        let byteCount = try file.byteCount()
        let header = SegmentHeader(
            logID: identity?.logID ?? 0, number: number, firstPosition: 0, fileByteCount: byteCount, openCount: 0,
            isRecycled: false)
        let reader = SegmentReader(file, header)
        let isAllZeros = try reader.isBlank(from: SegmentHeader.byteCount)
        // The header is synced before the first group is written, so groups without a header mean damage.
        if !isAllZeros, try reader.hasGroupHeader() { damage(name, 0, nil, "has groups, but its header is blank") }
        blanks.append(Blank(number: number, fileByteCount: byteCount, isAllZeros: isAllZeros))
    }

    // MARK: Contents

    /// Scans a log without hashing every record. Nil unless it was closed, and its groups are the same as then.
    private func scanUnchanged(threads: Int) throws(SystemError) -> [SegmentScan]? {
        guard !continuesAfterDamage, let last = try scan(headers.indices.suffix(1), threads: 1, hashesAll: false).first,
            last.closingDigest != 0
        else { return nil }
        let scans = try scan(headers.indices.dropLast(), threads: threads, hashesAll: false) + [last]
        return LogDigest(scans.map(\.digest)).stored == last.closingDigest ? scans : nil
    }

    private func scan(_ segments: Range<Int>, threads: Int, hashesAll: Bool) throws(SystemError) -> [SegmentScan] {
        let headers = headers
        let pending = Monitor(segments)
        let results = Monitor([Int: Result<SegmentScan, SystemError>]())
        let (fileSystem, directory, guards, continues) = (fileSystem, directory, guards, continuesAfterDamage)
        @Sendable func work() {
            while let task = pending.withLock({ $0.popFirst() }) {
                let header = headers[task]
                let limit = task + 1 < headers.count ? headers[task + 1].firstPosition : nil
                let result = Result { () throws(SystemError) in
                    let file = try fileSystem.open(directory + "/" + SegmentHeader.fileName(header.number), .read)
                    return try SegmentScan(
                        file, header, limit: limit, guards: guards, hashesAll: hashesAll,
                        continuesAfterDamage: continues)
                }
                results.withLock { $0[task] = result }
            }
        }
        let helpers = (1..<max(1, min(threads, segments.count))).map { _ in LogThread(name: "log-verify", work) }
        work()
        for helper in helpers { helper.join() }
        return try segments.map { task throws(SystemError) in try results.withLock { $0[task]! }.get() }
    }

    private mutating func join(_ scans: [SegmentScan]) {
        for scan in scans {
            damages += scan.damages
            join(scan)
        }
        guard let last = scans.last else { return checkEnd(0) }
        lastGroupOffset = last.lastGroupOffset
        summary.segments = scans.count
        summary.tornByteCount = last.tornByteCount
        summary.wasClosed = last.isClosed
        summary.firstPosition = LogPosition(index.firstPosition)
        summary.endPosition = LogPosition(index.durableEnd)
        checkEnd(index.durableEnd)
    }

    private mutating func join(_ scan: SegmentScan) {
        let name = SegmentHeader.fileName(scan.header.number)
        let isFirst = index.segments.isEmpty
        if isFirst, scan.header.number == 1, scan.header.firstPosition != 0 {
            damage(name, 0, scan.header.firstPosition, "the first segment does not begin at position 0")
        }
        let segment = SegmentIndex.Segment(header: scan.header, landmarks: scan.landmarks, digest: scan.digest)
        index.begin(segment, end: scan.header.position(at: scan.endOffset))
        if scan.hashesAll { summary.hashedRecords += scan.records }
        summary.records += scan.records
        summary.byteCount += scan.byteCount
        for (number, run) in scan.runs.enumerated() {
            guard let run else { continue }
            let shard = ShardID(UInt16(number))
            let tail = tails[shard]
            // After truncation, the first remaining record of a shard can't be compared with anything.
            let isComparable = tail != nil || index.firstPosition == 0
            if guards.verifies, isComparable, let problem = run.first.problem(following: tail) {
                damage(name, run.firstOffset, scan.header.position(at: run.firstOffset), problem)
            }
            tails[shard] = run.tail
        }
    }

    private mutating func checkEnd(_ end: UInt64) {
        guard let identity, end < identity.end else { return }
        let name = SegmentHeader.fileName(headers.last?.number ?? 1)
        damage(
            name, 0, end,
            "the log ends here, but it had reached position \(identity.end) when it was last opened")
    }
}
