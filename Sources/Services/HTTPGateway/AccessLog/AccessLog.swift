internal import Glibc
package import Logging
internal import NIOPosix
package import NodeCalls
internal import ServiceLifecycle
internal import Synchronization
import Telemetry

/// One line for each request, in a file or on standard output.
///
/// Requests never wait for it: a line goes into a queue in memory, and one thread writes the queue. If the disk is too
/// slow and the queue is full, lines are dropped, and a line of its own says how many.
package final class AccessLog: Sendable {
    /// The greatest size of the queue.
    private let byteCountMax: Int
    private let path: String
    private let logger: Logger
    let clock: any NodeClock
    private let queue = Mutex(Queue())
    private let file: Mutex<Int32>
    private let isReopening = Atomic(false)
    /// The server is stopping, and no longer waits for a reader that doesn't read.
    private let isEnding = Atomic(false)
    private let wakeUps = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

    private struct Queue {
        var bytes: [UInt8] = []
        var lineCount = 0
        /// Since the last report.
        var droppedCount = 0
    }

    /// - Parameter path: `-` for standard output
    package init(
        path: String, byteCountMax: Int = 4 << 20, clock: any NodeClock = SystemClock(), logger: Logger
    ) throws(OpenFailure) {
        self.path = path
        self.byteCountMax = byteCountMax
        self.clock = clock
        self.logger = logger
        file = Mutex(try Self.open(path))
    }

    deinit { file.withLock { if $0 > STDERR_FILENO { close($0) } } }

    package struct OpenFailure: Error, CustomStringConvertible {
        package let description: String
    }

    /// Adds a line to the queue, and a line feed after it.
    func append(_ line: [UInt8]) {
        let wasEmpty = queue.withLock { queue in
            guard queue.bytes.count + line.count < byteCountMax else {
                queue.droppedCount += 1
                return false
            }
            defer {
                queue.bytes += line
                queue.bytes.append(UInt8(ascii: "\n"))
                queue.lineCount += 1
            }
            return queue.bytes.isEmpty
        }
        if wasEmpty { wakeUps.continuation.yield() }
    }

    /// Opens the file again, after log rotation has moved it away. Lines in the queue go to the new file.
    package func reopen() {
        isReopening.store(true, ordering: .relaxed)
        wakeUps.continuation.yield()
    }

    private static func open(_ path: String) throws(OpenFailure) -> Int32 {
        if path == "-" { return STDOUT_FILENO }
        let file = Glibc.open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o640)
        guard file >= 0 else {
            throw OpenFailure(
                description: "the access log \(path) can't be written: \(String(cString: strerror(errno)))")
        }
        return file
    }
}

extension AccessLog: Service {
    package func run() async throws {
        let thread = NIOThreadPool(numberOfThreads: 1)
        thread.start()
        await withTaskCancellationOrGracefulShutdownHandler {
            for await _ in wakeUps.stream { try? await thread.runIfActive { self.write() } }
        } onCancelOrGracefulShutdown: {
            self.isEnding.store(true, ordering: .relaxed)
            self.wakeUps.continuation.finish()
        }
        try? await thread.shutdownGracefully()
        // The last lines. Not on the thread, which takes no work from a cancelled task.
        write()
    }

    /// Writes the whole queue. Blocks.
    func write() {
        if isReopening.exchange(false, ordering: .relaxed) { openAgain() }
        let taken = queue.withLock { exchange(&$0, with: Queue()) }
        var bytes: [UInt8] = []
        if taken.droppedCount > 0 {
            bytes += AccessLine.dropped(taken.droppedCount, at: clock.now()).bytes
            bytes.append(UInt8(ascii: "\n"))
        }
        bytes += taken.bytes
        guard !bytes.isEmpty else { return }
        let file = file.withLock { $0 }
        // A file has a position, and a pipe doesn't.
        let pieceByteCount = lseek(file, 0, SEEK_CUR) >= 0 ? Int.max : Int(PIPE_BUF)
        var start = 0
        while start < bytes.count {
            let isTaken = waitForRoom(in: file)
            // A pipe with room takes this much without blocking (pipe(7)).
            let piece = bytes[start...].prefix(pieceByteCount)
            let count = isTaken ? piece.withUnsafeBytes { Glibc.write(file, $0.baseAddress, $0.count) } : 0
            if count < 0, errno == EINTR || errno == EAGAIN { continue }
            guard count > 0 else {
                let reason = isTaken ? String(cString: strerror(errno)) : "its reader doesn't read"
                let fault = Fault(.configuration, "access log: \(reason); lines are lost.", advice: "Check access-log.")
                logger.raise(fault, of: "writing the access log", for: .seconds(60))
                queue.withLock { $0.droppedCount += taken.droppedCount + taken.lineCount }
                return
            }
            start += count
        }
    }

    /// Waits while a pipe is full because its reader doesn't read. Returns false after a second of that while the
    /// server is stopping.
    private func waitForRoom(in file: Int32) -> Bool {
        var room = pollfd(fd: file, events: Int16(POLLOUT), revents: 0)
        while poll(&room, 1, 1000) == 0 {
            if isEnding.load(ordering: .relaxed) { return false }
        }
        return true
    }

    private func openAgain() {
        guard path != "-" else { return }
        do {
            let new = try Self.open(path)
            close(file.withLock { exchange(&$0, with: new) })
            RaisedFaults.clear(path)
        } catch {
            let message = "\(error.description); still writing to the old file."
            logger.raise(.warning(.configuration, message, advice: "Check access-log and its directory."), of: path)
        }
    }
}
