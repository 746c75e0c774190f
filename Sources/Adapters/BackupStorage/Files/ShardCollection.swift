internal import Leaderboards
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

/// The files of one shard while a backup is taken: existing and new ones.
final class ShardCollection {
    let shard: ShardID
    private(set) var backup: ShardBackup
    private let directory: BackupDirectory
    private let isSealed: Bool
    private var file: FileInTheMaking?
    private var log: ShardBackup.Log?
    /// The record that new ones must follow.
    private var base: (number: UInt64, hash: String, position: UInt64)?
    /// The next record was truncated before it was read.
    private(set) var lacksRecords = false

    /// - Parameter isSealed: for new files of records; see `FileInTheMaking`
    init(_ shard: ShardID, _ backup: ShardBackup?, in directory: BackupDirectory, isSealed: Bool = true) {
        self.isSealed = isSealed
        self.shard = shard
        self.backup = backup ?? ShardBackup(shard: shard.number)
        self.directory = directory
        base = self.backup.end
    }

    private var folder: String { directory.path + "/" + BackupDirectory.folder(of: shard) }

    /// Removes unfinished files of an earlier run, but keeps a complete checkpoint.
    func tidy() throws(BackupError) {
        guard let names = try Disk.contents(of: folder) else { return }
        let known = Set(backup.files.map(\.path))
        for name in names {
            let path = BackupDirectory.folder(of: shard) + "/" + name
            if known.contains(path) { continue }
            let isWhole = name.hasPrefix("checkpoint-") && !name.hasSuffix(BackupDirectory.partial)
            if isWhole, let manifest = try? PieceFile(directory.path + "/" + path, of: shard).manifest,
                manifest.number > backup.end?.number ?? 0
            {
                let (byteCount, sha256) = try Disk.seal(directory.path + "/" + path)
                add(manifest, FileSeal(path: path, bytes: byteCount, sha256: sha256))
            } else {
                try Disk.remove(directory.path + "/" + path)
            }
        }
    }

    private func add(_ manifest: ShardManifest, _ seal: FileSeal) {
        backup.checkpoints.removeAll { $0.number == manifest.number }
        backup.checkpoints.append(ShardBackup.Checkpoint(manifest, seal))
        backup.checkpoints = backup.checkpoints.sorted { $0.number < $1.number }
    }

    // MARK: Checkpoints

    /// Stores a checkpoint as it arrives. The records before it are still wanted, until `skipToCheckpoint`.
    func takeCheckpoint(_ stream: (([UInt8]) async throws -> Void) async throws -> Void) async throws {
        try Disk.makeDirectory(folder)
        let file = try FileInTheMaking(BackupDirectory.folder(of: shard) + "/checkpoint", in: directory)
        var decoder = PieceDecoder(of: shard)
        var newest: [UInt8]?
        try await stream { part in
            decoder.feed(part)
            while let frame = try decoder.next() {
                if case .piece(let key, let bytes, _) = frame, key.kind == .shardManifest { newest = bytes }
            }
            try file.write(part)
        }
        guard decoder.isAtEnd, let newest else { throw BackupError.unavailable("the node's answer is incomplete") }
        guard let manifest = try? newest.withUnsafeBytes({ try ShardManifest($0) }) else {
            throw BackupError.damaged("the manifest of shard \(shard) can't be read")
        }
        // One from before the backup's beginning could bring erased players back.
        if let first = backup.checkpoints.first, manifest.number < min(first.number, backup.logs.first?.first ?? .max) {
            return try Disk.remove(file.temporary)
        }
        if let known = backup.checkpoints.first(where: { $0.number == manifest.number }) {
            guard known.hash == manifest.hash.description else {
                throw BackupError.damaged("record \(known.number) of shard \(shard) isn't the one that the backup has")
            }
            // The same state can have other bytes, such as on another node.
            if try directory.isIntact(known.file) { return try Disk.remove(file.temporary) }
        }
        add(manifest, try file.finish { _ in BackupDirectory.folder(of: shard) + "/checkpoint-\(manifest.number)" })
    }

    /// Replaces all files by one checkpoint if they may have data of erased players. Precondition: no manifest lists them.
    func removeErased() async throws {
        guard backup.end != nil else { return }
        do {
            let compaction = try ShardCompaction(backup, in: directory)
            guard try compaction.isNeeded() else { return }
            backup = ShardBackup(shard: shard.number)
            try await takeCheckpoint { try await compaction.send($0) }
        } catch {
            throw error as? BackupError ?? .damaged("shard \(shard): \(error)")
        }
        try tidy()
    }

    /// Continues from the newest checkpoint, without the records before it. Returns false if that isn't further on.
    func skipToCheckpoint() -> Bool {
        guard let newest = backup.checkpoints.last, newest.number > base?.number ?? 0 else { return false }
        base = (newest.number, newest.hash, newest.position)
        return true
    }

    /// Notes if a checkpoint has replaced the records that followed an earlier run.
    func noteGap(after number: UInt64, since time: Timestamp) {
        guard backup.end?.number ?? 0 > number, !backup.logs.contains(where: { $0.first == number + 1 }) else { return }
        backup.gaps = (backup.gaps ?? []) + [ShardBackup.Gap(after: number, time: time.milliseconds)]
    }

    // MARK: Records

    var bufferedByteCount: Int { file?.bufferedByteCount ?? 0 }
    func flush() throws(BackupError) { try file?.flush() }

    var latestTime: Int64 { log?.lastTime ?? backup.latestTime }

    /// The record that the next one must follow.
    var end: (number: UInt64, hash: String, position: UInt64)? {
        log.map { ($0.last, $0.hash, $0.position) } ?? base
    }

    /// Adds the next record. Skips those that the backup already has.
    func take(_ entry: LogEntry, encoded: ArraySlice<UInt8>? = nil) throws(BackupError) {
        let record = entry.record
        let end = end
        guard record.number > end?.number ?? 0, !lacksRecords else { return }
        // A shared log is truncated shard by shard, so only this one may lack records.
        if record.number > (end?.number ?? 0) + 1 {
            lacksRecords = true
            return
        }
        guard
            record.previousHash.description == end?.hash ?? ChainHash.zero.description
        else {
            throw .damaged(
                "record \(record.number) of shard \(shard) does not follow record \(end?.number ?? 0), which the backup has"
            )
        }
        if file == nil {
            try Disk.makeDirectory(folder)
            file = try FileInTheMaking(BackupDirectory.folder(of: shard) + "/log", in: directory, isSealed: isSealed)
        }
        try file!.write(encoded ?? record.encoded().bytes[...])
        let time = record.time?.milliseconds
        log = ShardBackup.Log(
            file: FileSeal(path: "", bytes: 0, sha256: ""), first: log?.first ?? record.number, last: record.number,
            previousHash: log?.previousHash ?? record.previousHash.description, hash: entry.hash.description,
            epoch: record.epoch, position: entry.position.value, firstTime: log?.firstTime ?? time,
            lastTime: time ?? log?.lastTime)
    }

    /// Drops unfinished records, so that they are fetched again.
    func abandonRecords() {
        file = nil
        log = nil
        lacksRecords = false
    }

    func finishRecords() throws(BackupError) {
        guard var log, let file else { return }
        log.file = try file.finish { _ in BackupDirectory.folder(of: shard) + "/log-\(log.first)-\(log.last)" }
        backup.logs.append(log)
        base = (log.last, log.hash, log.position)
        // They belong to the earlier state.
        backup.stateHash = nil
        backup.stateNumber = nil
        abandonRecords()
    }
}
