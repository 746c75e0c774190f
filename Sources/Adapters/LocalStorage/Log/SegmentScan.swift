internal import Leaderboards
internal import ShardModel

/// The content of one segment, from reading all of it. Segments are scanned independently and joined afterwards.
struct SegmentScan {
    /// A shard's first and last record in the segment.
    struct ShardSpan {
        let first: RecordLink
        let firstOffset: Int
        var tail: ShardTail
        var tailByteCount: Int
    }

    let header: SegmentHeader
    /// If false, only each shard's last record is hashed, and the scan counts only if the log's digest matches.
    let hashesAll: Bool
    private(set) var digest = LogDigest()
    /// The digest that the log was closed with, or 0.
    private(set) var closingDigest = 0
    private(set) var runs: [ShardSpan?] = []
    private(set) var landmarks: [UInt64] = []
    private(set) var records = 0
    private(set) var byteCount = 0
    /// The end of the last valid group, and the start of the last one with records.
    private(set) var endOffset = SegmentHeader.byteCount
    private(set) var lastGroupOffset: Int?
    /// The last group marks the log as closed.
    private(set) var isClosed = false
    private(set) var tornByteCount = 0
    private(set) var damages: [LogDamage] = []

    /// Scans from the start to `limit`, where the next segment begins, or to the end of the valid content if it is nil.
    /// Stops at the first damage, unless `continuesAfterDamage`.
    init(
        _ file: any LogFile, _ header: SegmentHeader, limit: UInt64?, guards: TestingGuards,
        hashesAll: Bool, continuesAfterDamage: Bool
    ) throws(SystemError) {
        self.header = header
        self.hashesAll = hashesAll
        let reader = SegmentReader(file, header, isVerified: guards.verifies)
        var offset = SegmentHeader.byteCount
        while damages.isEmpty || continuesAfterDamage {
            if header.position(at: offset) == limit { break }
            if let group = try reader.group(at: offset), group.header.end <= limit ?? .max {
                if group.header.kind == .end, limit == nil {
                    isClosed = true
                    closingDigest = group.header.recordCount
                    if let later = try evidence(reader, from: offset + group.header.byteCount, against: offset) {
                        damage(at: offset, "a group follows at byte \(later) where the log was closed")
                    }
                    break
                }
                if group.header.kind == .end {
                    damage(
                        at: offset, "the log was closed here, but the next segment begins only at position \(limit!)")
                }
                add(group, guards: guards)
                offset += group.header.byteCount
                endOffset = offset
            } else if let limit {
                damage(at: offset, "no valid group, but the next segment begins only at position \(limit)")
                guard let next = try evidence(reader, from: offset, against: offset) else { break }
                offset = next
            } else if let next = try evidence(reader, from: offset, against: offset) {
                damage(at: offset, "no valid group, but a later one at byte \(next) proves that this had been synced")
                offset = next
            } else {
                tornByteCount = try extentOfTornTail(reader, at: offset)
                break
            }
        }
        if !hashesAll { try hashTails(in: file) }
    }

    private mutating func hashTails(in file: any LogFile) throws(SystemError) {
        for case (let shard, let run?) in runs.enumerated() {
            let offset = header.offset(of: run.tail.position.value)
            let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: run.tailByteCount, alignment: 8)
            defer { unsafe buffer.deallocate() }
            let record = try unsafe UnsafeRawBufferPointer(rebasing: buffer[..<file.readAll(into: buffer, at: offset)])
            guard (try? unsafe LogRecord.validate(record)) == run.tailByteCount else {
                return damage(at: offset, "the record changed while it was read")
            }
            runs[shard]!.tail.hash = unsafe RecordLink(record).previousHash.extended(by: record)
        }
    }

    /// The first group from `offset` on that can only have been written after the group at `missing` was synced.
    private func evidence(
        _ reader: SegmentReader, from offset: Int, against missing: Int
    ) throws(SystemError) -> Int? {
        try reader.firstGroupOffset(from: offset) { offset, found in
            found.position == header.position(at: offset) && found.durableEnd > header.position(at: missing)
        }
    }

    private func extentOfTornTail(_ reader: SegmentReader, at offset: Int) throws(SystemError) -> Int {
        if let torn = try reader.groupHeader(at: offset) { return torn.byteCount }
        // In a reused file, the rest is its earlier content.
        return header.isRecycled ? 0 : try reader.endOfContent(from: offset) - offset
    }

    private mutating func add(_ group: SegmentReader.Group, guards: TestingGuards) {
        lastGroupOffset = group.offset
        byteCount += group.header.byteCount
        let position = group.header.position
        digest.add(groupAt: position, checksum: group.header.bodyChecksum)
        if position >= (landmarks.last ?? header.firstPosition) + SegmentIndex.landmarkDistance {
            landmarks.append(position)
        }
        var count = 0
        let problem = unsafe group.forEachRecord { recordOffset, record in
            count += 1
            return unsafe add(record, at: recordOffset, guards: guards)
        }
        if let problem { damage(at: problem.offset, problem.text) }
        if count != group.header.recordCount, group.header.kind == .records, problem == nil {
            damage(at: group.offset, "\(count) records in a group of \(group.header.recordCount)")
        }
        records += count
    }

    /// Adds a record. Returns what is wrong with it, or nil.
    private mutating func add(_ record: UnsafeRawBufferPointer, at offset: Int, guards: TestingGuards) -> String? {
        let link = unsafe RecordLink(record)
        let shard = Int(link.shard.number)
        if shard >= runs.count { runs.append(contentsOf: repeatElement(nil, count: shard + 1 - runs.count)) }
        let tail = unsafe ShardTail(
            position: LogPosition(header.position(at: offset)), number: link.number, epoch: link.epoch,
            hash: hashesAll ? link.previousHash.extended(by: record) : .zero)
        guard var previous = runs[shard]?.tail else {
            runs[shard] = ShardSpan(first: link, firstOffset: offset, tail: tail, tailByteCount: record.count)
            return nil
        }
        runs[shard]!.tail = tail
        runs[shard]!.tailByteCount = record.count
        if !hashesAll { previous.hash = link.previousHash }
        return guards.verifies ? link.problem(following: previous) : nil
    }

    private mutating func damage(at offset: Int, _ problem: String) {
        damages.append(
            LogDamage(
                file: SegmentHeader.fileName(header.number), offset: offset,
                position: LogPosition(header.position(at: offset)), problem: problem))
    }
}

extension SegmentReader.Group {
    /// Calls `visit` with each record and its offset in the file, until it returns a problem.
    func forEachRecord(
        _ visit: (Int, UnsafeRawBufferPointer) -> String?
    ) -> (offset: Int, text: String)? {
        var start = 0
        while unsafe start < body.count {
            let rest = unsafe UnsafeRawBufferPointer(rebasing: body[start...])
            let recordOffset = offset + GroupHeader.byteCount + start
            do throws(LogRecord.DecodingError) {
                let count = try unsafe isVerified ? LogRecord.validate(rest) : Int(rest.halfWord(at: 0))
                let record = unsafe UnsafeRawBufferPointer(rebasing: rest[..<count])
                if let problem = unsafe visit(recordOffset, record) { return (recordOffset, problem) }
                start += count
            } catch {
                return (recordOffset, "no valid record: \(error)")
            }
        }
        return nil
    }
}
