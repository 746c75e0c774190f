/// The log's interface to the file system. `PosixFileSystem` is the real one; tests use others to simulate power cuts,
/// torn writes and errors at any call.
package protocol LogFileSystem: Sendable {
    /// Creates the directory and its parents. No error if it exists.
    func createDirectory(_ path: String) throws(SystemError)
    /// The names in a directory, in any order.
    func contents(of directory: String) throws(SystemError) -> [String]
    func open(_ path: String, _ mode: LogFileMode) throws(SystemError) -> any LogFile
    func rename(_ path: String, to newPath: String) throws(SystemError)
    func remove(_ path: String) throws(SystemError)
    /// Makes creations, renames and removals in the directory durable.
    func syncDirectory(_ path: String) throws(SystemError)
    /// Takes an exclusive lock on `path`. If it is held, the error names the process.
    func lock(_ path: String) throws(LogLockError) -> any LogLock
    /// Creates an io_uring.
    func makeRing() throws(SystemError) -> any SubmissionRing
}

package enum LogFileMode: Sendable {
    case read
    case readWrite
    /// Creates the file, or empties it.
    case create
}

/// An open file. Closed when released, at the latest.
package protocol LogFile: AnyObject, Sendable {
    /// Nil in a simulated file system.
    var descriptor: Int32? { get }
    func byteCount() throws(SystemError) -> Int
    /// Reads up to the buffer's size. 0 at the end of the file.
    func read(into buffer: UnsafeMutableRawBufferPointer, at offset: Int) throws(SystemError) -> Int
    /// Writes at least one byte and returns how many.
    func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(SystemError) -> Int
    /// Reserves space for the first write. Copy-on-write file systems need new space for every later write, too.
    func allocate(byteCount: Int) throws(SystemError)
    /// fdatasync: makes the content and the size durable.
    func syncData() throws(SystemError)
    /// fsync.
    func sync() throws(SystemError)
    func close()
}

extension LogFile {
    /// Writes all bytes, continuing after short writes.
    func writeAll(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(SystemError) {
        var written = 0
        while written < bytes.count {
            let rest = unsafe UnsafeRawBufferPointer(rebasing: bytes[written...])
            written += try unsafe write(rest, at: offset + written)
        }
    }

    func writeZeros(_ count: Int, at offset: Int) throws(SystemError) {
        try unsafe [UInt8](repeating: 0, count: count).withUnsafeBufferPointer { zeros throws(SystemError) in
            try unsafe writeAll(UnsafeRawBufferPointer(zeros), at: offset)
        }
    }

    /// Reads until the buffer is full or the file ends. Returns the number of bytes.
    func readAll(into buffer: UnsafeMutableRawBufferPointer, at offset: Int) throws(SystemError) -> Int {
        var filled = 0
        while filled < buffer.count {
            let rest = unsafe UnsafeMutableRawBufferPointer(rebasing: buffer[filled...])
            let count = try unsafe read(into: rest, at: offset + filled)
            if count == 0 { break }
            filled += count
        }
        return filled
    }
}

/// Held until released.
package protocol LogLock: AnyObject, Sendable {
    func release()
}

/// Writes one group at a time: all but its first bytes, then those, then an fdatasync, each after the step before. Must
/// be used on the thread that created it.
package protocol SubmissionRing: AnyObject {
    /// Starts the three steps. `bytes` must stay valid until `wait` returns. On an error, nothing was started.
    func submit(
        _ bytes: UnsafeRawBufferPointer, headByteCount: Int, to file: any LogFile, at offset: Int
    ) throws(SystemError)
    func wait() throws(SystemError) -> RingCompletion
}

/// The results of the three steps: a byte count or 0, or a negative error number. A short or failed write cancels the
/// following steps.
package struct RingCompletion: Sendable {
    package let body: Int32
    package let head: Int32
    package let synced: Int32
}

/// A failed system call.
package struct SystemError: Error, Hashable, Sendable, CustomStringConvertible {
    package let call: String
    package let path: String
    package let code: Int32

    package init(_ call: String, _ path: String, code: Int32) {
        self.call = call
        self.path = path
        self.code = code
    }
}

package enum LogLockError: Error, Hashable, Sendable {
    /// The directory is already open, in this process if it could be determined.
    case held(by: Int32?)
    case failed(SystemError)
}

extension LogFileSystem {
    func lockLog(in directory: String) throws(LogOpenError) -> any LogLock {
        do throws(LogLockError) { return try lock(directory + "/" + LogDirectory.lock) } catch {
            switch error {
            case .held(let holder): throw .locked(by: holder)
            case .failed(let error): throw LogOpenError(error)
            }
        }
    }
}
