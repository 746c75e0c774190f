internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// Adds the changes that followed a backup to its directory. The caller commits the new manifest.
package final class BackupExtension {
    private let directory: BackupDirectory
    private var manifest: BackupManifest
    private var shards: [ShardCollection] = []
    private var history: FileInTheMaking?
    private var unflushedByteCount = 0

    package init(_ directory: BackupDirectory) throws {
        self.directory = directory
        manifest = try directory.existingManifest()
        try Disk.makeDirectory(directory.path + "/shards")
        grow(to: manifest.shardCount)
    }

    /// The number of each shard's last record.
    package var ends: [UInt64] { shards.map { $0.end?.number ?? 0 } }

    /// The latest time in any shard.
    package var latestTime: Int64 { shards.map(\.latestTime).max() ?? 0 }

    /// Adds the shards of a split.
    package func grow(to shardCount: Int) {
        while shards.count < shardCount {
            let number = UInt16(shards.count)
            let known = manifest.shards.first { $0.shard == number }
            // Reading a cluster's layout checks the files of the first shard that has any.
            let mayBeFirst = manifest.source.cluster != nil && number <= (manifest.shards.first?.shard ?? .max)
            let isSealed = !directory.isTransient || mayBeFirst
            shards.append(ShardCollection(ShardID(number), known, in: directory, isSealed: isSealed))
        }
    }

    /// Adds records, each preceded by its position. Skips those that the backup already has.
    package func add(records: ArraySlice<UInt8>) throws {
        for (entry, encoded) in try RecordStream.entries(in: records) {
            let record = entry.record
            grow(to: Int(record.shard.number) + 1)
            let shard = shards[Int(record.shard.number)]
            try shard.take(entry, encoded: encoded)
            if shard.lacksRecords {
                throw BackupError.damaged("shard \(record.shard) lacks records before \(record.number)")
            }
        }
        unflushedByteCount += records.count
        guard unflushedByteCount > 32 << 20 else { return }
        for shard in shards { try shard.flush() }
        unflushedByteCount = 0
    }

    package func add(historyChanges bytes: ArraySlice<UInt8>) throws {
        if bytes.isEmpty || manifest.history == nil { return }
        if history == nil { history = try FileInTheMaking("history", in: directory, isSealed: !directory.isTransient) }
        try history?.write(bytes)
    }

    /// - Parameter time: when an earlier dump was taken; nil for the latest
    package func add(control dump: [UInt8], earlierAt time: Int64? = nil) throws {
        let file = try FileInTheMaking(BackupDirectory.controlName, in: directory)
        try file.write(dump)
        let seal = try file.finish(as: BackupDirectory.controlDump)
        if let time { manifest.earlierControls = [.init(file: seal, time: time)] } else { manifest.control = seal }
    }

    /// - Parameter shardCount: leaves out the shards of a later split
    package func finish(shardCount: Int) throws -> BackupManifest {
        for shard in shards { try shard.finishRecords() }
        manifest.shardCount = shardCount
        manifest.shards = shards.prefix(shardCount).map(\.backup).filter { $0.end != nil }
        if let history { manifest.historyChanges = try history.finish(as: BackupDirectory.historyDump) }
        return manifest
    }
}
