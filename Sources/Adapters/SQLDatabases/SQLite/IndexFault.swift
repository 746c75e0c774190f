private import Foundation

/// Lets a thread wait for room on the disk when SQLite can't change the index of its write-ahead log.
///
/// The index (`…-shm`) is a file that is mapped into memory, and readers change it too. A file system that copies on
/// write needs room for each changed page. If it has none, the kernel sends SIGBUS, which would end the process. The
/// handler pauses and returns instead, and the processor repeats the instruction. To SQLite, and to other processes that
/// have the database open, the thread was only slow (docs/internals/log.md).
enum IndexFault {
    /// Runs `body`, and repeats its changes of an index until they succeed.
    ///
    /// - Parameter onWait: called on this thread before each pause, in the middle of SQLite, which it must not call
    static func retrying<Value>(_ body: () -> Value, onWait: @escaping () -> Void) -> Value {
        _ = isInstalled
        let listener = unsafe Unmanaged.passRetained(Listener(onWait))
        unsafe pthread_setspecific(listenerKey, listener.toOpaque())
        defer {
            pthread_setspecific(listenerKey, nil)
            unsafe listener.release()
        }
        return body()
    }

    private final class Listener {
        let onWait: () -> Void

        init(_ onWait: @escaping () -> Void) { self.onWait = onWait }
    }

    private static let pauseMicroseconds: useconds_t = 500_000
    // Both are written once, before the handler is installed.
    @safe private nonisolated(unsafe) static var listenerKey = pthread_key_t()
    private nonisolated(unsafe) static var previousAction = sigaction()

    private static let isInstalled: Bool = {
        guard unsafe pthread_key_create(&listenerKey, nil) == 0 else { fatalError("no thread-specific key is left") }
        unsafe sigaction(SIGBUS, nil, &previousAction)
        var action = sigaction()
        action.sa_flags = SA_SIGINFO
        unsafe action.__sigaction_handler.sa_sigaction = { _, info, _ in unsafe IndexFault.handle(info!.pointee) }
        return unsafe sigaction(SIGBUS, &action, nil) == 0
    }()

    /// Unlike most handlers it may allocate and lock: the thread has caused the signal itself, in SQLite's code.
    private static func handle(_ info: siginfo_t) {
        guard unsafe info.si_code == BUS_ADRERR, let listener = unsafe pthread_getspecific(listenerKey),
            isInIndex(unsafe UInt(bitPattern: info._sifields._sigfault.si_addr))
        else {
            unsafe sigaction(SIGBUS, &previousAction, nil)
            // A fault happens again by itself, but a signal from a process doesn't.
            if unsafe info.si_code <= 0 { raise(SIGBUS) }
            return
        }
        let code = errno
        unsafe Unmanaged<Listener>.fromOpaque(listener).takeUnretainedValue().onWait()
        usleep(pauseMicroseconds)
        errno = code
    }

    /// False also beyond the end of an index that somebody has truncated, where no waiting helps.
    private static func isInIndex(_ address: UInt) -> Bool {
        guard let maps = try? FileHandle(forReadingFrom: URL(filePath: "/proc/self/maps")).readToEnd() else {
            return false
        }
        return String(decoding: maps, as: UTF8.self).split(separator: "\n").contains { line in
            guard line.hasSuffix("-shm"), let path = line.firstIndex(of: "/") else { return false }
            // start-end permissions offset device inode path
            let fields = line.split(separator: " ")
            let numbers = (fields[0].split(separator: "-") + [fields[2]]).compactMap { UInt($0, radix: 16) }
            let (start, end, offset) = (numbers[0], numbers[1], numbers[2])
            // The file isn't opened, since closing it would drop SQLite's locks.
            var status = stat()
            guard (start..<end).contains(address), unsafe stat(String(line[path...]), &status) == 0 else {
                return false
            }
            return offset + (address - start) < status.st_size
        }
    }
}
