internal import CUring
internal import Glibc

/// A segment's file: allocated, filled once, durable, and with a blank header.
struct PreparedSegment: Sendable {
    let file: any LogFile
    let number: UInt64
    let byteCount: Int
    /// The file has groups of an earlier segment. They don't validate in this one.
    let isRecycled: Bool
}

/// Prepares segments, optionally ahead of time on its own thread.
///
/// Every block is allocated and written before the segment is used, so that syncs write only content and no changes of
/// size or extents. This is 1.4 to 1.5 times as fast as appending to a growing file. Also, on file systems that write
/// in place, a full disk is noticed here, where no append depends on it yet. Copy-on-write file systems need new space
/// for each write, so there it can also happen in `GroupTransfer`.
final class SegmentPreparer: Sendable {
    private struct State {
        var nextNumber: UInt64
        var ready: PreparedSegment?
        var error: SystemError?
        var isWanted = false
        var isStopped = false
        /// Files of truncated segments.
        var spares: [String]
        /// Nil if segments are prepared on demand.
        var thread: LogThread?
    }

    /// Limit for truncated segments that are kept for reuse. More are removed.
    static let sparesMax = 2

    private let fileSystem: any LogFileSystem
    private let directory: String
    private let byteCount: Int
    private let notice: @Sendable (LogNotice) -> Void
    private let state: Monitor<State>

    init(
        fileSystem: any LogFileSystem, directory: String, options: SegmentedLogOptions, next number: UInt64,
        ready: PreparedSegment?, spares: [String], notice: @escaping @Sendable (LogNotice) -> Void
    ) {
        self.fileSystem = fileSystem
        self.directory = directory
        byteCount = options.segmentByteCount
        self.notice = notice
        state = Monitor(State(nextNumber: number, ready: ready, isWanted: ready == nil, spares: spares))
        guard options.preparesAhead else { return }
        let thread = LogThread(name: "log-prepare") { self.run() }
        state.withLock { $0.thread = thread }
    }

    /// Returns the next segment, waiting for it if necessary, and begins to prepare the one after it.
    func take() throws(SystemError) -> PreparedSegment {
        if state.withLock({ $0.thread == nil }) {
            prepare()
        } else {
            state.withLock { state in
                // Retry after an earlier failure in the background, since the segment is needed now.
                state.error = nil
                state.isWanted = true
            }
            state.signal()
        }
        let outcome: Result<PreparedSegment, SystemError> = state.wait { state in
            if let ready = state.ready.take() {
                state.nextNumber = ready.number + 1
                state.isWanted = true
                return .success(ready)
            }
            if let error = state.error { return .failure(error) }
            return state.isStopped ? .failure(cancelled) : nil
        }
        state.signal()
        return try outcome.get()
    }

    /// Offers the file of a truncated segment for reuse. Returns false if there are enough.
    func offer(spare name: String) -> Bool {
        state.withLock { state in
            guard state.spares.count < Self.sparesMax else { return false }
            state.spares.append(name)
            return true
        }
    }

    func stop() {
        state.withLock { $0.isStopped = true }
        state.signal()
        state.withLock { $0.thread }?.join()
        state.withLock { $0.ready.take() }?.file.close()
    }

    private var cancelled: SystemError { SystemError("prepare", directory, code: ECANCELED) }

    private func run() {
        while true {
            let isStopped = state.wait { state in
                state.isStopped ? true : state.isWanted && state.ready == nil && state.error == nil ? false : nil
            }
            if isStopped { return }
            prepare()
            // Ignore errors of a cancelled preparation.
            if let error = state.withLock({ $0.isStopped ? nil : $0.error }) { notice(.preparationFailed(error)) }
            state.signal()
        }
    }

    /// Prepares the next segment unless it is ready, and stores the result in `state`.
    private func prepare() {
        let task: (number: UInt64, spare: String?)? = state.withLock { state in
            state.error = nil
            return state.ready == nil ? (state.nextNumber, state.spares.popLast()) : nil
        }
        guard let task else { return }
        do throws(SystemError) {
            let segment = try makeSegment(task.number, reusing: task.spare)
            state.withLock { $0.ready = segment }
        } catch {
            state.withLock { state in
                state.error = error
                state.isWanted = false
            }
        }
    }
}

/// Prepares one segment.
extension SegmentPreparer {
    /// Fills a new file or blanks a spare one, then renames it and reopens it under its new name.
    private func makeSegment(_ number: UInt64, reusing spare: String?) throws(SystemError) -> PreparedSegment {
        let finalPath = directory + "/" + SegmentHeader.fileName(number)
        var path = directory + "/" + (spare ?? LogDirectory.unfinishedSegment)
        // An allocation that fails takes all free space for a moment, and RocksDB may abort if it writes just then.
        if spare == nil, DiskSpace.freeBytes(directory) ?? .max < byteCount + DiskSpace.neededToOpen {
            throw SystemError("fallocate", path, code: ENOSPC)
        }
        let file = try fileSystem.open(path, spare == nil ? .create : .readWrite)
        do throws(SystemError) {
            defer { file.close() }
            if spare == nil {
                try file.allocate(byteCount: byteCount)
                try fill(file)
                try file.sync()
            } else {
                // Erase the header before renaming: a header with another number would count as damage.
                try file.writeZeros(SegmentHeader.byteCount, at: 0)
                try file.syncData()
            }
            try fileSystem.rename(path, to: finalPath)
            path = finalPath
            try fileSystem.syncDirectory(directory)
            let published = try fileSystem.open(path, .readWrite)
            return PreparedSegment(file: published, number: number, byteCount: byteCount, isRecycled: spare != nil)
        } catch {
            try? fileSystem.remove(path)
            throw error
        }
    }

    /// Fills the file with zeros and syncs piece by piece, since one large sync would delay those of the log.
    private func fill(_ file: any LogFile) throws(SystemError) {
        // A tmpfs has no extents to convert, and its allocated pages already read as zeros.
        if let descriptor = file.descriptor, posix_is_in_memory(descriptor) != 0 { return }
        // The page cache keeps each piece as one folio, and every append dirties its folios whole.
        let pieceByteCount = 4 << 10
        let syncedPieces = 256
        try unsafe [UInt8](repeating: 0, count: pieceByteCount).withUnsafeBufferPointer { zeros throws(SystemError) in
            for (piece, offset) in zip(1..., stride(from: 0, to: byteCount, by: pieceByteCount)) {
                if state.withLock({ $0.isStopped }) { throw cancelled }
                let rest = unsafe UnsafeRawBufferPointer(
                    start: zeros.baseAddress, count: min(pieceByteCount, byteCount - offset))
                try unsafe file.writeAll(rest, at: offset)
                if piece % syncedPieces == 0 { try file.syncData() }
            }
        }
    }
}
