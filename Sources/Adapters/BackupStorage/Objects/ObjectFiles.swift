import Glibc
import StoragePorts

/// Blocking system calls, with errors that name the file.
enum ObjectFiles {
    /// Creates an empty file and the directories above it.
    static func create(_ path: String) throws(ObjectStoreError) {
        // A concurrent deletion may prune the directory while it is empty.
        for _ in 0..<8 {
            let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
            if file >= 0 {
                close(file)
                return
            }
            guard errno == ENOENT else { throw failure("create", path) }
            try makeDirectory(parent(of: path))
        }
        throw .unavailable("can't create the directory \(parent(of: path))")
    }

    private static func makeDirectory(_ path: String) throws(ObjectStoreError) {
        let above = parent(of: path)
        if above != path, access(above, F_OK) != 0 { try makeDirectory(above) }
        guard mkdir(path, 0o700) == 0 || errno == EEXIST || errno == ENOENT else { throw failure("create", path) }
        try sync(above)
    }

    /// Syncs every time: gigabytes of dirty pages would delay the log's syncs when they are flushed.
    static func append(_ bytes: [UInt8], to path: String) throws(ObjectStoreError) {
        let file = open(path, O_WRONLY | O_APPEND | O_CLOEXEC)
        guard file >= 0 else { throw failure("open", path) }
        defer { close(file) }
        guard writeAll(bytes, to: file) else { throw failure("write", path) }
        guard fsync(file) == 0 else { throw failure("sync", path) }
    }

    static func writeAll(_ bytes: [UInt8], to file: Int32) -> Bool {
        var done = 0
        while done < bytes.count {
            let count = bytes[done...].withUnsafeBytes { Glibc.write(file, $0.baseAddress, $0.count) }
            guard count >= 0 || errno == EINTR else { return false }
            done += max(0, count)
        }
        return true
    }

    /// Does nothing if the directory was pruned.
    static func sync(_ directory: String) throws(ObjectStoreError) {
        let file = open(directory, O_RDONLY | O_CLOEXEC)
        if file < 0, errno == ENOENT { return }
        guard file >= 0 else { throw failure("open", directory) }
        defer { close(file) }
        // Some network file systems don't sync directories.
        guard fsync(file) == 0 || errno == EINVAL else { throw failure("sync", directory) }
    }

    /// Nil if the file doesn't exist.
    static func read(_ path: String, range: Range<Int>? = nil) throws(ObjectStoreError) -> [UInt8]? {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        if file < 0, errno == ENOENT { return nil }
        guard file >= 0 else { throw failure("open", path) }
        defer { close(file) }
        var status = stat()
        guard fstat(file, &status) == 0 else { throw failure("read", path) }
        let whole = 0..<Int(status.st_size)
        let wanted = (range ?? whole).clamped(to: whole)
        guard wanted.count <= 1 << 30 else { throw .refused("\(path) is too large to read at once") }
        guard let bytes = read(wanted, of: file) else { throw failure("read", path) }
        guard bytes.count == wanted.count else { throw .unavailable("\(path) was truncated while it was read") }
        return bytes
    }

    /// Returns fewer bytes if the file ends, and nil after an error.
    static func read(_ wanted: Range<Int>, of file: Int32) -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: wanted.count)
        var done = 0
        while done < wanted.count {
            let count = bytes.withUnsafeMutableBytes { (buffer: UnsafeMutableRawBufferPointer) -> Int in
                pread(file, buffer.baseAddress! + done, buffer.count - done, wanted.lowerBound + done)
            }
            if count == 0 { return Array(bytes[..<done]) }
            guard count > 0 || errno == EINTR else { return nil }
            done += max(0, count)
        }
        return bytes
    }

    /// Empty if the directory doesn't exist.
    static func names(in path: String) throws(ObjectStoreError) -> [String] {
        guard let directory = opendir(path) else {
            if errno == ENOENT { return [] }
            throw failure("list", path)
        }
        defer { closedir(directory) }
        var names: [String] = []
        errno = 0
        while let entry = readdir(directory) {
            let name = withUnsafePointer(to: &entry.pointee.d_name) {
                $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            // Only root can read a mount point's lost+found.
            if name != ".", name != "..", name != "lost+found" { names.append(name) }
            errno = 0
        }
        guard errno == 0 else { throw failure("list", path) }
        return names
    }

    /// Nil if the file doesn't exist.
    static func status(of path: String) throws(ObjectStoreError) -> (isDirectory: Bool, byteCount: Int)? {
        var status = stat()
        if stat(path, &status) == 0 { return (status.st_mode & S_IFMT == S_IFDIR, Int(status.st_size)) }
        if errno == ENOENT { return nil }
        throw failure("read", path)
    }

    static func parent(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    static func failure(_ verb: String, _ path: String) -> ObjectStoreError {
        let code = errno
        let reason = "can't \(verb) \(path): \(String(cString: strerror(code)))"
        return [EACCES, EPERM, EROFS, ENOTDIR, EISDIR].contains(code) ? .refused(reason) : .unavailable(reason)
    }
}
