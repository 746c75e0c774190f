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
    }

    /// Limit for truncated segments that are kept for reuse. More are removed.
    static let sparesMax = 2

    private let fileSystem: any LogFileSystem
    private let directory: String
    private let byteCount: Int
    private let notice: @Sendable (LogNotice) -> Void
    private let state: Monitor<State>
    private let thread: LogThread?

    init(
        fileSystem: any LogFileSystem, directory: String, options: SegmentedLogOptions, next number: UInt64,
        ready: PreparedSegment?, spares: [String], notice: @escaping @Sendable (LogNotice) -> Void
    ) {
        self.fileSystem = fileSystem
        self.directory = directory
        byteCount = options.segmentByteCount
        self.notice = notice
        let state = Monitor(State(nextNumber: number, ready: ready, isWanted: ready == nil, spares: spares))
        self.state = state
        guard options.preparesAhead else {
            thread = nil
            return
        }
        let byteCount = byteCount
        thread = LogThread(name: "log-prepare") {
            Self.run(state, fileSystem: fileSystem, directory: directory, byteCount: byteCount, notice: notice)
        }
    }

    /// Returns the next segment, waiting for it if necessary, and begins to prepare the one after it.
    func take() throws(SystemError) -> PreparedSegment {
        if thread == nil {
            Self.prepare(state, fileSystem: fileSystem, directory: directory, byteCount: byteCount)
        } else {
            state.withLock { state in
                // Retry after an earlier failure in the background, since the segment is needed now.
                state.error = nil
                state.isWanted = true
            }
            state.signal()
        }
        let outcome: Result<PreparedSegment, SystemError> = state.wait { state in
            if let ready = state.ready {
                state.ready = nil
                state.nextNumber = ready.number + 1
                state.isWanted = true
                return .success(ready)
            }
            if let error = state.error { return .failure(error) }
            return state.isStopped ? .failure(cancelled(directory)) : nil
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
        thread?.join()
        state.withLock { state in
            state.ready?.file.close()
            state.ready = nil
        }
    }

    private static func run(
        _ state: Monitor<State>, fileSystem: any LogFileSystem, directory: String, byteCount: Int,
        notice: @Sendable (LogNotice) -> Void
    ) {
        while true {
            let isStopped = state.wait { state in
                state.isStopped ? true : state.isWanted && state.ready == nil && state.error == nil ? false : nil
            }
            if isStopped { return }
            prepare(state, fileSystem: fileSystem, directory: directory, byteCount: byteCount)
            // Ignore errors of a cancelled preparation.
            if let error = state.withLock({ $0.isStopped ? nil : $0.error }) { notice(.preparationFailed(error)) }
            state.signal()
        }
    }

    /// Prepares the next segment unless it is ready, and stores the result in `state`.
    private static func prepare(
        _ state: Monitor<State>, fileSystem: any LogFileSystem, directory: String, byteCount: Int
    ) {
        let task: (number: UInt64, spare: String?)? = state.withLock { state in
            state.error = nil
            return state.ready == nil ? (state.nextNumber, state.spares.popLast()) : nil
        }
        guard let task else { return }
        let work = Preparation(
            fileSystem: fileSystem, directory: directory, number: task.number, byteCount: byteCount,
            isStopped: { state.withLock { $0.isStopped } })
        do {
            let segment = try task.spare.map { spare throws(SystemError) in try work.recycle(spare) } ?? work.create()
            state.withLock { $0.ready = segment }
        } catch let error as SystemError {
            state.withLock { state in
                state.error = error
                state.isWanted = false
            }
        } catch {
            fatalError("unreachable: \(error)")
        }
    }
}

private func cancelled(_ path: String) -> SystemError { SystemError("prepare", path, code: ECANCELED) }

/// Prepares one segment.
private struct Preparation {
    let fileSystem: any LogFileSystem
    let directory: String
    let number: UInt64
    let byteCount: Int
    let isStopped: () -> Bool

    private var path: String { directory + "/" + SegmentHeader.fileName(number) }

    func create() throws(SystemError) -> PreparedSegment {
        let unfinished = directory + "/" + LogDirectory.unfinishedSegment
        let file = try fileSystem.open(unfinished, .create)
        do throws(SystemError) {
            try file.allocate(byteCount: byteCount)
            try fill(file)
            try file.sync()
        } catch {
            discard(file, unfinished)
            throw error
        }
        return PreparedSegment(
            file: try publish(file, from: unfinished), number: number, byteCount: byteCount, isRecycled: false)
    }

    func recycle(_ spare: String) throws(SystemError) -> PreparedSegment {
        let sparePath = directory + "/" + spare
        let file = try fileSystem.open(sparePath, .readWrite)
        do throws(SystemError) {
            // Erase the header before renaming: a header with another number would count as damage.
            try unsafe zeros(SegmentHeader.byteCount) { zeros throws(SystemError) in
                try unsafe file.writeAll(zeros, at: 0)
            }
            try file.syncData()
        } catch {
            discard(file, sparePath)
            throw error
        }
        return PreparedSegment(
            file: try publish(file, from: sparePath), number: number, byteCount: byteCount, isRecycled: true)
    }

    /// Renames a finished file and reopens it under its new name.
    private func publish(
        _ file: any LogFile, from unfinished: String
    ) throws(SystemError) -> any LogFile {
        do throws(SystemError) {
            try fileSystem.rename(unfinished, to: path)
        } catch {
            discard(file, unfinished)
            throw error
        }
        do throws(SystemError) {
            try fileSystem.syncDirectory(directory)
            let published = try fileSystem.open(path, .readWrite)
            file.close()
            return published
        } catch {
            discard(file, path)
            throw error
        }
    }

    private func discard(_ file: any LogFile, _ path: String) {
        file.close()
        try? fileSystem.remove(path)
    }

    /// Fills the file with zeros and syncs piece by piece, since one large sync would delay those of the log.
    private func fill(_ file: any LogFile) throws(SystemError) {
        // The page cache keeps each piece as one folio, and ext4 visits all of its blocks at every append and sync.
        let pieceByteCount = 64 << 10
        let syncedPieces = 64
        try unsafe zeros(min(pieceByteCount, byteCount)) { zeros throws(SystemError) in
            var piece = 0
            for offset in stride(from: 0, to: byteCount, by: pieceByteCount) {
                guard !isStopped() else { throw cancelled(path) }
                let rest = unsafe UnsafeRawBufferPointer(rebasing: zeros.prefix(byteCount - offset))
                try unsafe file.writeAll(rest, at: offset)
                piece += 1
                if piece % syncedPieces == 0 { try file.syncData() }
            }
        }
    }

    private func zeros(
        _ count: Int, _ body: (UnsafeRawBufferPointer) throws(SystemError) -> Void
    ) throws(SystemError) {
        let zeros = UnsafeMutableRawBufferPointer.allocate(byteCount: count, alignment: 4096)
        defer { unsafe zeros.deallocate() }
        unsafe zeros.initializeMemory(as: UInt8.self, repeating: 0)
        try unsafe body(UnsafeRawBufferPointer(zeros))
    }
}
