import StoragePorts
internal import Cryptography
internal import Glibc

/// A file's path, size and SHA-256.
package struct FileSeal: Hashable, Sendable, Codable {
    /// Relative to the backup's directory.
    package var path: String
    package var bytes: Int
    package var sha256: String

    package init(path: String, bytes: Int, sha256: String) {
        self.path = path
        self.bytes = bytes
        self.sha256 = sha256
    }
}

/// A file being written, under a temporary name until it is complete and durable.
///
/// Closed between writes, so that thousands can be written at the same time.
final class FileInTheMaking {
    private let directory: String
    let temporary: String
    private var hash: SHA256?
    private(set) var byteCount = 0
    private var buffer: [UInt8] = []

    /// - Parameters:
    ///   - name: for the path while it is being written; an existing file is replaced
    ///   - isSealed: if false, the file is neither hashed nor synced, and fails `BackupDirectory.check`
    init(_ name: String, in backup: BackupDirectory, isSealed: Bool = true) throws(BackupError) {
        hash = isSealed ? SHA256() : nil
        directory = backup.path
        temporary = backup.path + "/" + name + BackupDirectory.partial
        try Disk.remove(temporary)
    }

    var isEmpty: Bool { byteCount == 0 && buffer.isEmpty }
    var bufferedByteCount: Int { buffer.count }

    func write(_ bytes: some Collection<UInt8>) throws(BackupError) {
        buffer.append(contentsOf: bytes)
        if buffer.count >= Self.bufferByteCount { try flush() }
    }

    private static let bufferByteCount = 256 << 10

    func flush() throws(BackupError) {
        if buffer.isEmpty { return }
        try Disk.append(buffer, to: temporary)
        hash?.update(buffer)
        byteCount += buffer.count
        buffer.removeAll(keepingCapacity: true)
    }

    /// Makes the file durable under its final name, which may contain the start of its SHA-256.
    func finish(as name: (_ digest: Substring) -> String) throws(BackupError) -> FileSeal {
        try flush()
        let sha256 = hash?.digest.bytes.hexadecimal ?? String(repeating: "0", count: 2 * SHA256.byteCount)
        let seal = FileSeal(path: name(sha256.prefix(16)), bytes: byteCount, sha256: sha256)
        if byteCount == 0 { try Disk.append([], to: temporary) }
        if hash != nil { try Disk.sync(temporary) }
        try Disk.rename(temporary, to: directory + "/" + seal.path)
        return seal
    }
}

/// System calls with errors that name the file.
enum Disk {
    static func append(_ bytes: [UInt8], to path: String) throws(BackupError) {
        let file = try open(path, O_WRONLY | O_CREAT | O_APPEND)
        defer { close(file) }
        guard ObjectFiles.writeAll(bytes, to: file) else { throw failure("written", path) }
    }

    static func sync(_ path: String) throws(BackupError) {
        let file = try open(path, O_RDONLY)
        defer { close(file) }
        if fsync(file) != 0 { throw failure("synced", path) }
    }

    /// Renames a file durably.
    static func rename(_ old: String, to new: String) throws(BackupError) {
        if Glibc.rename(old, new) != 0 { throw failure("renamed to \(new)", old) }
        try sync(ObjectFiles.parent(of: new))
    }

    /// Does nothing if there is no such file.
    static func remove(_ path: String) throws(BackupError) {
        if unlink(path) != 0, errno != ENOENT { throw failure("removed", path) }
    }

    static func makeDirectory(_ path: String) throws(BackupError) {
        if mkdir(path, 0o700) == 0 { return try sync(ObjectFiles.parent(of: path)) }
        if errno != EEXIST { throw failure("made", path) }
    }

    /// Nil if there is no such directory.
    static func contents(of path: String) throws(BackupError) -> [String]? {
        if access(path, F_OK) != 0, errno == ENOENT { return nil }
        do { return try ObjectFiles.names(in: path).sorted() } catch { throw .file("\(error)") }
    }

    /// Nil if there is no such file.
    static func read(_ path: String) throws(BackupError) -> [UInt8]? {
        if access(path, F_OK) != 0, errno == ENOENT { return nil }
        var bytes: [UInt8] = []
        try forEachPart(of: path) { bytes += $0 }
        return bytes
    }

    static func forEachPart(of path: String, _ body: ([UInt8]) throws(BackupError) -> Void) throws(BackupError) {
        let file = try open(path, O_RDONLY)
        defer { close(file) }
        while let part = try readPart(of: file, at: path) { try body(part) }
    }

    /// Up to a mebibyte. Nil at the end.
    static func readPart(of file: Int32, at path: String) throws(BackupError) -> [UInt8]? {
        var count = 0
        let part = [UInt8](unsafeUninitializedCapacity: 1 << 20) { buffer, filled in
            repeat { count = Glibc.read(file, buffer.baseAddress, 1 << 20) } while count < 0 && errno == EINTR
            filled = max(count, 0)
        }
        if count < 0 { throw failure("read", path) }
        return count == 0 ? nil : part
    }

    static func open(_ path: String, _ flags: Int32) throws(BackupError) -> Int32 {
        let file = Glibc.open(path, flags | O_CLOEXEC, 0o600)
        if file < 0 { throw failure("opened", path) }
        return file
    }

    /// Size and SHA-256 of a file.
    static func seal(_ path: String) throws(BackupError) -> (byteCount: Int, sha256: String) {
        var hash = SHA256()
        var byteCount = 0
        try forEachPart(of: path) { part in
            hash.update(part)
            byteCount += part.count
        }
        return (byteCount, hash.digest.bytes.hexadecimal)
    }

    static func failure(_ what: String, _ path: String) -> BackupError {
        .file("\(path) can't be \(what): \(String(cString: strerror(errno)))")
    }
}
