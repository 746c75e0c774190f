internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// Reads from a position up to the durable end at the time of its creation. Blocks.
final class LogCursor: @unchecked Sendable {
    // Safe to share: it has a single reader, which waits for each result before the next call.
    private let log: SegmentedLog
    private let start: UInt64
    private let end: UInt64
    private let tails: ShardTails
    private var heldBack: LogEntry?
    private var position: UInt64
    private var segment: (reader: SegmentReader, header: SegmentHeader)?

    init(_ log: SegmentedLog, from start: LogPosition) throws(ReadError) {
        self.log = log
        self.start = start.value
        let (index, tails) = log.queue.withLock { ($0.segments, $0.tails) }
        guard start.value >= index.firstPosition else { throw .truncated(first: LogPosition(index.firstPosition)) }
        self.tails = tails
        end = index.durableEnd
        position = end
        guard let found = index.start(for: start.value), start.value < end else { return }
        position = found.group
        try open(found.segment.header)
        try skipGroupsBeforeStart()
    }

    /// The next group. Nil at the end.
    func nextGroup() throws(ReadError) -> SegmentReader.Group? {
        guard position < end else { return nil }
        try moveToSegmentOfPosition()
        guard let segment else { return nil }
        let group = try read(in: segment.header, with: segment.reader.group)
        position = group.header.end
        return group
    }

    /// Calls `body` with the records of the next group, from `start` on. Returns false at the end.
    func visitGroup(_ body: (LogPosition, UnsafeRawBufferPointer) -> String?) throws(ReadError) -> Bool {
        guard let group = try nextGroup(), let header = segment?.header else { return false }
        let problem = unsafe group.forEachRecord { offset, record in
            let position = header.position(at: offset)
            return unsafe position < start ? nil : body(LogPosition(position), record)
        }
        if let problem { throw unreadable(header, at: header.position(at: problem.offset), problem.text) }
        return true
    }

    /// The entries of the next groups: a few hundred, or all of a larger group. Empty at the end.
    func batch() throws(ReadError) -> [LogEntry] {
        let countMin = 256
        let byteCountMin = 1 << 20
        var entries = EntryBatch(after: heldBack.take())
        var byteCount = 0
        while entries.count < countMin, byteCount < byteCountMin || entries.count < 2 {
            let isFound = try unsafe visitGroup { position, bytes in
                byteCount += bytes.count
                do throws(LogRecord.DecodingError) {
                    try unsafe entries.add(bytes, at: position)
                    return nil
                } catch {
                    return "no valid record: \(error)"
                }
            }
            if !isFound { break }
        }
        if position < end, entries.count > 1 { heldBack = entries.holdBack() }
        return entries.finish(tails: tails)
    }

    // MARK: Segments

    private func open(_ header: SegmentHeader) throws(ReadError) {
        do throws(SystemError) {
            let path = log.directory + "/" + SegmentHeader.fileName(header.number)
            segment = (SegmentReader(try log.fileSystem.open(path, .read), header), header)
        } catch {
            throw failure(error, in: header)
        }
    }

    private func moveToSegmentOfPosition() throws(ReadError) {
        guard let current = segment?.header else { return }
        let next = log.queue.withLock { $0.segments.segment(after: current.number)?.header }
        guard let next, next.firstPosition <= position else { return }
        guard next.number == current.number + 1 else { throw truncated }
        try open(next)
        // It may be empty.
        try moveToSegmentOfPosition()
    }

    private func skipGroupsBeforeStart() throws(ReadError) {
        while position < end, let segment {
            let found = try read(in: segment.header, with: segment.reader.groupHeader)
            if found.end > start { return }
            position = found.end
            try moveToSegmentOfPosition()
        }
    }

    /// The group at `position`, or its header.
    private func read<Value>(
        in header: SegmentHeader, with read: (_ offset: Int) throws(SystemError) -> Value?
    ) throws(ReadError) -> Value {
        do throws(SystemError) {
            if let found = try read(header.offset(of: position)) { return found }
        } catch {
            throw failure(error, in: header)
        }
        throw unreadable(header, at: position, "no valid group where one was written")
    }

    // MARK: Errors

    private var truncated: ReadError {
        .truncated(first: LogPosition(log.queue.withLock { $0.segments.firstPosition }))
    }

    private func isGone(_ header: SegmentHeader) -> Bool {
        !log.queue.withLock { $0.segments.contains(segment: header.number) }
    }

    private func failure(_ error: SystemError, in header: SegmentHeader) -> ReadError {
        isGone(header) ? truncated : .failed(error.description)
    }

    /// An unreadable record was either truncated in the meantime (and its file reused) or is damaged.
    private func unreadable(_ header: SegmentHeader, at position: UInt64, _ problem: String) -> ReadError {
        if isGone(header) { return truncated }
        let offset = header.offset(of: position)
        return .corrupted(
            at: LogPosition(position), "\(SegmentHeader.fileName(header.number)) at byte \(offset): \(problem)")
    }
}
