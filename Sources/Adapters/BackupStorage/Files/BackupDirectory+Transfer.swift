internal import Cryptography
internal import Foundation

// Copies the files of a backup to and from another place.
extension BackupDirectory {
    /// Passes a file to `body` in parts.
    package func send(_ file: FileSeal, _ body: ([UInt8]) async throws -> Void) async throws {
        let descriptor = try Disk.open(path(of: file), O_RDONLY)
        defer { close(descriptor) }
        var remaining = file.bytes
        while remaining > 0 {
            try Task.checkCancellation()
            guard let part = try Disk.readPart(of: descriptor, at: path(of: file)) else {
                throw Disk.failure("read", path(of: file))
            }
            try await body(Array(part.prefix(remaining)))
            remaining -= part.count
        }
    }

    /// Writes a file from the parts that `source` provides, and compares it with its seal. Doesn't sync it.
    package func receive(_ file: FileSeal, _ source: (([UInt8]) throws -> Void) async throws -> Void) async throws {
        guard !file.path.split(separator: "/").contains("..") else {
            throw BackupError.damaged("\(file.path) isn't a file of a backup")
        }
        let target = path(of: file)
        try Self.createWithParents(ObjectFiles.parent(of: target))
        try Disk.append([], to: target)
        var hash = SHA256()
        try await source { part in
            hash.update(part)
            try Disk.append(part, to: target)
        }
        guard hash.digest.bytes.hexadecimal == file.sha256 else {
            throw BackupError.damaged("\(file.path) doesn't match its checksum")
        }
    }

    /// The files that a first run has written, except the manifest.
    package static func files(ofFirstRun manifest: BackupManifest) -> [FileSeal] {
        [manifest.history, manifest.control].compactMap { $0 } + manifest.shards.flatMap(\.files)
    }

    /// Replaces the directory with an empty one.
    package func reset() throws {
        try discard()
        try Self.createWithParents(path)
    }

    package func discard() throws {
        guard FileManager.default.fileExists(atPath: path) else { return }
        do { try FileManager.default.removeItem(atPath: path) } catch {
            throw BackupError.file("\(path) can't be removed: \(error.localizedDescription)")
        }
    }

    private static func createWithParents(_ path: String) throws {
        if access(path, F_OK) == 0 { return }
        let parent = ObjectFiles.parent(of: path)
        if parent != path { try createWithParents(parent) }
        if mkdir(path, 0o700) != 0, errno != EEXIST { throw Disk.failure("created", path) }
    }
}
