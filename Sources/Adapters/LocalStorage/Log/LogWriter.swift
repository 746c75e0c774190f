internal import Glibc
internal import Leaderboards
internal import StoragePorts

/// Runs on the only thread that writes: takes the queued records of all shards as one group, makes it durable and tells
/// the callers.
///
/// The callers of a large group are told while the next group is being written. Those of a small one are told first:
/// that is quick, and their next appends may still join the group.
final class LogWriter {
    /// The segment appended to.
    struct Active {
        let file: any LogFile
        let header: SegmentHeader
    }

    /// From this number of appends on, telling the callers is slow enough that the disk shouldn't wait for it.
    private static let overlappedCountMin = 64

    private enum Step {
        case write(GroupBuffer)
        case announce
        case stop
    }

    /// A durable group whose callers haven't been told yet.
    private struct Durable {
        let group: GroupBuffer
        let position: UInt64
        let refused: [DecidedAppend]
    }

    private let queue: Monitor<AppendQueue>
    private let preparer: SegmentPreparer
    private let transfer: GroupTransfer
    private let identity: LogIdentity
    private let notice: @Sendable (LogNotice) -> Void
    private var active: Active?
    private var end: UInt64
    private var durable: Durable?
    /// Records were written after the last group of kind `end`.
    private var isOpenEnded: Bool
    /// The next segment while its header may or may not be durable. Nothing may be appended elsewhere.
    private var upcoming: Active?
    /// The next segment while it has no header, because it couldn't be enlarged.
    private var taken: PreparedSegment?

    init(
        queue: Monitor<AppendQueue>, preparer: SegmentPreparer, transfer: GroupTransfer, identity: LogIdentity,
        active: Active?, end: UInt64, isOpenEnded: Bool, notice: @escaping @Sendable (LogNotice) -> Void
    ) {
        self.queue = queue
        self.preparer = preparer
        self.transfer = transfer
        self.identity = identity
        self.notice = notice
        self.active = active
        self.end = end
        self.isOpenEnded = isOpenEnded
    }

    func run() {
        while true {
            switch nextStep() {
            case .write(let group): write(group)
            case .announce: announce()
            case .stop: return finish()
            }
        }
    }

    private func nextStep() -> Step {
        let untold = durable?.group.appends.count ?? 0
        return queue.wait { queue in
            // If the next group is much smaller than the last, wait: the callers will soon append more.
            let isNextWorthIt = untold >= Self.overlappedCountMin && queue.filling.appends.count * 2 >= untold
            if untold > 0, !isNextWorthIt { return .announce }
            if let group = queue.takeGroup() { return .write(group) }
            return queue.isOpen ? nil : .stop
        }
    }

    private func write(_ group: GroupBuffer) {
        let target: Active
        do throws(SystemError) {
            target = try segment(with: group.byteCount)
        } catch {
            return abandon(group, because: error)
        }
        let position = end
        do throws(TransferError) {
            let bytes = unsafe group.seal(at: position, seed: target.header.groupSeed)
            try unsafe transfer.begin(bytes, to: target.file, at: target.header.offset(of: position))
            announce()
            try transfer.finish()
        } catch {
            announce()
            switch error {
            case .noSpace(let error): return abandon(group, because: error)
            case .failed(let error): return fail(group, because: error)
            }
        }
        end = position + UInt64(group.byteCount)
        isOpenEnded = true
        let refused = queue.withLock { $0.complete(group, at: position) }
        durable = Durable(group: group, position: position, refused: refused)
    }

    private func announce() {
        guard let durable else { return }
        self.durable = nil
        for append in durable.group.appends {
            append.completion(.success(LogPosition(durable.position + UInt64(append.offset))))
        }
        for append in durable.refused { append.announce() }
        queue.withLock { $0.recycle(durable.group) }
    }

    // MARK: Segments

    /// The active segment if a group of `byteCount` fits, or else the next one.
    private func segment(with byteCount: Int) throws(SystemError) -> Active {
        if upcoming == nil, let active {
            let needed = active.header.offset(of: end) + byteCount + GroupHeader.byteCount
            if needed <= active.header.fileByteCount { return active }
        }
        announce()
        let next = if let upcoming { upcoming } else { try nextSegment(for: byteCount) }
        upcoming = next
        // The header must be durable before any group, since a group without one means damage. If the disk is full, the
        // same header is written again before the next group.
        try next.header.write(to: next.file)
        try next.file.syncData()
        upcoming = nil
        active?.file.close()
        active = next
        queue.withLock { $0.beginSegment(next.header) }
        // Its header may have been made for a smaller group. The segment then stays empty.
        return try segment(with: byteCount)
    }

    /// Records that were enqueued together can need a larger segment than usual.
    private func nextSegment(for byteCount: Int) throws(SystemError) -> Active {
        let prepared = if let taken { taken } else { try preparer.take() }
        let needed = (SegmentHeader.byteCount + byteCount + GroupHeader.byteCount + 4095) & ~4095
        if needed > prepared.byteCount {
            taken = prepared
            try prepared.file.allocate(byteCount: needed)
            try prepared.file.sync()
        }
        taken = nil
        let header = SegmentHeader(
            logID: identity.logID, number: prepared.number, firstPosition: end,
            fileByteCount: max(needed, prepared.byteCount), openCount: identity.openCount,
            isRecycled: prepared.isRecycled)
        return Active(file: prepared.file, header: header)
    }

    // MARK: Failure

    /// The group isn't in the log. If only space was missing, the log goes on, and the next group takes the same place.
    private func abandon(_ group: GroupBuffer, because error: SystemError) {
        announce()
        let refused: [DecidedAppend]
        let answer: AppendError
        if error.isNoSpace {
            answer = .noSpace
            refused = queue.withLock { $0.release(group) }
        } else {
            answer = .failed(error.description)
            refused = queue.withLock { $0.fail(error.description) }
            notice(.failed(error.description))
        }
        for append in group.appends { append.completion(.failure(answer)) }
        for append in refused { append.announce() }
        queue.withLock { $0.recycle(group) }
    }

    /// Writing failed, and the group may or may not be on disk. Only the next opening can tell.
    private func fail(_ group: GroupBuffer, because error: SystemError) {
        let refused = queue.withLock { $0.fail(error.description) }
        notice(.failed(error.description))
        for append in group.appends { append.completion(.failure(.outcomeUnknown(error.description))) }
        for append in refused { append.announce() }
        // The kernel may still read the buffer, so keep it and don't reuse it.
        active?.file.close()
        active = nil
        abandonedGroup = group
    }

    private var abandonedGroup: GroupBuffer?

    /// Marks the log as closed. May fail, since the next opening only needs it to save work.
    private func finish() {
        defer {
            active?.file.close()
            upcoming?.file.close()
            taken?.file.close()
        }
        guard isOpenEnded, let active, queue.withLock({ $0.failure }) == nil else { return }
        let closing = GroupHeader.closing(at: end, queue.withLock { $0.segments.digest }, seed: active.header.groupSeed)
        do throws(SystemError) {
            try closing.write(to: active.file, of: active.header)
            try active.file.syncData()
        } catch {
            notice(.failed("could not mark the log as closed: \(error)"))
        }
    }
}

extension SegmentHeader {
    func write(to file: any LogFile) throws(SystemError) {
        let page = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.byteCount, alignment: 4096)
        defer { unsafe page.deallocate() }
        unsafe encode(into: page)
        try unsafe file.writeAll(UnsafeRawBufferPointer(page), at: 0)
    }
}
