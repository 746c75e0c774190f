internal import Glibc
package import Leaderboards

/// A backup on disk:
///
///     manifest.json                    lists all other files; written last, and replaced atomically
///     control-9f31ab02c4d5e6f7.jsonl   a dump of the control database, named after its SHA-256
///     history-03c1d2e4f5a69788.bin     a snapshot of the history database, likewise
///     shards/0007/checkpoint-81        shard 7 after its record 81 (PieceStream)
///     shards/0007/log-82-97            the records after that (RecordStream)
///
/// Unfinished files are named `….partial`. Files that the manifest doesn't list are ignored.
/// Invariant: a file that matches the manifest is neither changed nor removed, so a run can stop at any point.
package struct BackupDirectory: Sendable {
    package let path: String
    /// A restore's own copy of an archive. Nobody compares the files that it assembles from checked segments with the
    /// manifest, and another attempt fetches them again, so they needn't be sealed.
    let isTransient: Bool

    package init(_ path: String, isTransient: Bool = false) { (self.path, self.isTransient) = (path, isTransient) }

    static let manifestName = "manifest.json"
    /// Name of the dump in older backups, and with `partial` while it is being fetched.
    static let controlName = "control.jsonl"
    static let partial = ".partial"

    /// Nil if there is no manifest.
    package func manifest() throws(BackupError) -> BackupManifest? {
        guard let bytes = try Disk.read(path + "/" + Self.manifestName) else { return nil }
        do throws(BackupError) { return try BackupManifest(bytes) } catch {
            throw .damaged("\(path)/\(Self.manifestName): \(error)")
        }
    }

    /// The manifest of an existing backup.
    package func existingManifest() throws(BackupError) -> BackupManifest {
        guard let manifest = try manifest() else {
            let reason = try Disk.contents(of: path) == nil ? "doesn't exist" : "has no \(Self.manifestName)"
            throw .refused("\(path) isn't a complete backup: it \(reason)")
        }
        return manifest
    }

    /// Replaces the manifest, which completes the backup, and then removes the dumps that it doesn't list.
    package func commit(_ manifest: BackupManifest) throws(BackupError) {
        let file = try FileInTheMaking(Self.manifestName, in: self)
        try file.write(manifest.encoded())
        _ = try file.finish { _ in Self.manifestName }
        let listed = Set(manifest.databaseFiles.map(\.path))
        for name in try Disk.contents(of: path) ?? [] where Self.isDump(name) && !listed.contains(name) {
            try Disk.remove(path + "/" + name)
        }
    }

    /// Keeps other runs out until `body` has committed. They would take its files for leftovers, and remove them.
    package func whileLocked(_ body: () async throws -> Void) async throws {
        try make()
        let directory = try Disk.open(path, O_RDONLY | O_DIRECTORY)
        defer { close(directory) }
        // Other errors come from network file systems without locks, which must still be able to hold a backup.
        if flock(directory, LOCK_EX | LOCK_NB) != 0, errno == EWOULDBLOCK {
            throw BackupError.unavailable("another backup is being written to \(path); try again when it has ended")
        }
        try await body()
    }

    /// Creates the directory if necessary. Refuses one with other files.
    func make() throws(BackupError) {
        let names = try (Disk.contents(of: path) ?? []).filter { !Self.isDump($0) }
        let own = [Self.manifestName, Self.controlName, "shards", "lost+found"]
        if let other = names.first(where: { name in !own.contains { name == $0 || name == $0 + Self.partial } }) {
            throw .refused("\(path) contains '\(other)', so it isn't the directory of a backup")
        }
        try Disk.makeDirectory(path)
        try Disk.makeDirectory(path + "/shards")
    }

    static func controlDump(_ digest: Substring) -> String { "control-\(digest).jsonl" }
    static func historyDump(_ digest: Substring) -> String { "history-\(digest).bin" }

    private static func isDump(_ name: String) -> Bool {
        name.wholeMatch(of: /control(-[0-9a-f]{16})?\.jsonl|history-[0-9a-f]{16}\.bin|history\.partial/) != nil
    }

    static func folder(of shard: ShardID) -> String { "shards/" + zeroPadded(shard.number, 4) }

    package func path(of file: FileSeal) -> String { path + "/" + file.path }

    package func checkpoint(_ checkpoint: ShardBackup.Checkpoint, of shard: ShardID) throws(BackupError) -> PieceFile {
        try PieceFile(path(of: checkpoint.file), of: shard)
    }

    package func records(_ log: ShardBackup.Log) throws(BackupError) -> RecordFile {
        try RecordFile(path(of: log.file))
    }

    /// Nil if the backup has none.
    package func control(_ manifest: BackupManifest) throws(BackupError) -> [UInt8]? {
        try manifest.control.map(contents(of:))
    }

    package func contents(of file: FileSeal) throws(BackupError) -> [UInt8] {
        try check(file)
        return try Disk.read(path(of: file)) ?? []
    }

    /// Whether a file exists and matches the manifest.
    func isIntact(_ file: FileSeal) throws(BackupError) -> Bool {
        if access(path(of: file), F_OK) != 0, errno == ENOENT { return false }
        return try Disk.seal(path(of: file)).sha256 == file.sha256
    }

    /// Compares a file with the manifest.
    package func check(_ file: FileSeal) throws(BackupError) {
        let (byteCount, sha256) = try Disk.seal(path(of: file))
        guard byteCount == file.bytes, sha256 == file.sha256 else {
            throw .damaged("\(path(of: file)) was changed: it has \(byteCount) bytes and SHA-256 \(sha256)")
        }
    }
}
