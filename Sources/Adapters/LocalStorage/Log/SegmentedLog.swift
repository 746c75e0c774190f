package import Leaderboards
package import ShardModel
package import StoragePorts

/// The embedded commit log: preallocated segment files in one directory, written by one thread.
///
/// All appends that arrive while a group is being synced form the next group. So the number of syncs doesn't grow with
/// the number of shards, and no append waits for a timer. Only one process can have a directory open.
///
/// A record's position is the number of bytes before it, counted from the very start of the log. Segments continue each
/// other without gaps, so missing pieces are detected.
///
/// If a write or a sync fails, the log stops accepting appends: those under way fail with `.outcomeUnknown`, all others
/// with `.failed`, and there is no retry. Reading still works. The next opening checks what is on disk and makes it
/// durable. A full disk is different: appends fail with `.noSpace` until there is space again.
///
/// Must be closed, since its threads keep it alive until then.
package final class SegmentedLog: CallableLog {
    package let recovery: RecoverySummary
    package let id: UInt64
    /// How often the directory was opened, including this time. Only increases.
    package let openCount: UInt64
    package let togetherByteCountMax: Int

    let fileSystem: any LogFileSystem
    let directory: String
    let queue: Monitor<AppendQueue>
    let preparer: SegmentPreparer
    let worker: BlockingWorker
    let segmentByteCount: Int
    private let lock: any LogLock
    /// The callers of `close`. Nil once the log is closed.
    private let closers = Monitor<[CheckedContinuation<Void, Never>]?>([])

    /// Opens the log in `directory`, which is created if missing. Blocks while every record is verified, at about 1
    /// GB/s.
    ///
    /// - Parameter foundations: the records that the first ones of a new log continue; the directory must not have a
    ///   log
    package static func open(
        directory: String, options: SegmentedLogOptions = SegmentedLogOptions(),
        foundations: [ShardID: LogFoundation] = [:],
        fileSystem: any LogFileSystem = PosixFileSystem(), guards: TestingGuards = .all,
        notice: @escaping @Sendable (LogNotice) -> Void = { _ in }
    ) throws(LogOpenError) -> SegmentedLog {
        if let problem = options.problem { throw .invalidOptions(problem) }
        do throws(SystemError) {
            try fileSystem.createDirectory(directory)
        } catch {
            throw LogOpenError(error)
        }
        let lock = try fileSystem.lockLog(in: directory)
        do throws(LogOpenError) {
            let opening = LogOpening(
                fileSystem: fileSystem, directory: directory, options: options, guards: guards,
                foundations: foundations, notice: notice)
            return try SegmentedLog(opening.run(), opening, lock: lock)
        } catch {
            lock.release()
            throw error
        }
    }

    private init(_ opened: OpenedLog, _ opening: LogOpening, lock: any LogLock) throws(LogOpenError) {
        let options = opening.options
        fileSystem = opening.fileSystem
        directory = opening.directory
        segmentByteCount = options.segmentByteCount
        togetherByteCountMax = options.togetherByteCountMax
        recovery = opened.summary
        id = opened.identity.logID
        openCount = opened.identity.openCount
        self.lock = lock
        queue = Monitor(AppendQueue(tails: opened.tails, segments: opened.index, options: options))
        preparer = SegmentPreparer(
            fileSystem: fileSystem, directory: directory, options: options, next: opened.nextNumber,
            ready: opened.ready, spares: opened.spares, notice: opening.notice)
        worker = BlockingWorker(name: "log-read")
        let transfer = GroupTransfer(
            ring: opened.ring, ringByteCountMin: options.writeMethod == .ring ? 0 : options.ringByteCountMin,
            syncs: opening.guards.syncs)
        transfer.didSync = options.didSync
        // Created here, then used only by its thread.
        nonisolated(unsafe) let writer = LogWriter(
            queue: queue, preparer: preparer, transfer: transfer, identity: opened.identity, active: opened.active,
            end: opened.summary.endPosition.value, isOpenEnded: opened.isOpenEnded, notice: opening.notice)
        _ = LogThread(name: "log-write") { [self] in
            unsafe writer.run()
            finishClosing()
        }
    }

    // MARK: Appending

    package func append(
        _ record: EncodedRecord, after expected: LogPosition?
    ) async throws(AppendError) -> LogPosition {
        let result = unsafe await withUnsafeContinuation { continuation in
            enqueue(record, after: expected) { unsafe continuation.resume(returning: $0) }
        }
        return try result.get()
    }

    /// `completion` is called on the writing thread, or before this returns if the append is refused at once.
    package func enqueue(
        _ record: EncodedRecord, after expected: LogPosition?, completion: @escaping AppendCompletion
    ) {
        let append = LogAppend(record: record, expected: expected, completion: completion)
        if let refusal = fillQueue({ $0.enqueue(append) }) { completion(.failure(refusal)) }
    }

    package func enqueue(each appends: [LogAppend]) {
        var refused: [DecidedAppend] = []
        fillQueue { queue in
            for append in appends {
                guard let refusal = queue.enqueue(append) else { continue }
                refused.append(DecidedAppend(completion: append.completion, result: .failure(refusal)))
            }
        }
        for append in refused { append.announce() }
    }

    /// The records join one group, which is valid or torn as a whole.
    package func enqueue(together appends: [LogAppend]) {
        guard let refusal = fillQueue({ $0.enqueue(together: appends) }) else { return }
        for append in appends { append.completion(.failure(refusal)) }
    }

    /// Calls `body` under the lock, and wakes the writer if that has begun a group.
    private func fillQueue<Value>(_ body: (inout AppendQueue) -> Value) -> Value {
        let (value, isFirst) = queue.withLock { queue in
            let wasEmpty = queue.filling.isEmpty
            let value = body(&queue)
            return (value, wasEmpty && !queue.filling.isEmpty)
        }
        if isFirst { queue.signal() }
        return value
    }

    // MARK: State

    /// The random number that the log in a directory got when it was created. Nil if there is no log.
    package static func id(in directory: String) throws(LogOpenError) -> UInt64? {
        try LogIdentity.read(PosixFileSystem(), directory)?.logID
    }

    package func lastPositions() async -> [ShardID: LogPosition] {
        queue.withLock { $0.tails }.positions
    }

    package func firstPosition() async -> LogPosition {
        LogPosition(queue.withLock { $0.segments.firstPosition })
    }

    /// Everything below is durable and can be read.
    package var endPosition: LogPosition { LogPosition(queue.withLock { $0.segments.durableEnd }) }

    // MARK: Closing

    /// Finishes accepted appends, then stops. May be called more than once; every call waits for the end.
    package func close() async {
        queue.withLock { $0.isOpen = false }
        queue.signal()
        await withCheckedContinuation { continuation in
            if closers.withLock({ $0?.append(continuation) == nil }) { continuation.resume() }
        }
    }

    /// Called last on the writing thread.
    private func finishClosing() {
        preparer.stop()
        worker.stop()
        lock.release()
        for continuation in closers.withLock({ $0.take() }) ?? [] { continuation.resume() }
    }
}
