package import BackupFiles
import ShardEngine
import CheckpointStores
import CommitLogs
import ControlPlane
import Foundation
import JetStreamLog
package import LaureldSettings
package import Leaderboards
import LogRecords
import Logging
import NodeRuntime
import NodeStorage
import RocksDBCheckpoints
import SQLDatabases
import ShardModel
import UringLog

/// Creates data directories from a backup. They are named `….restoring` until they are complete.
///
/// 1. Each shard is folded from a checkpoint and the records up to the wanted point. Its pieces go into the stores.
/// 2. The control records go into their database.
/// 3. The new log gets its first records. Then each store gets the manifests that turn pieces into a checkpoint.
package struct Restoration: Sendable {
    let backup: BackupDirectory
    let manifest: BackupManifest
    let settings: Settings
    let targets: [String]
    let time: Timestamp?
    let records: [UInt16: UInt64]
    let hasControl: Bool
    private let say: @Sendable (String) -> Void

    package init(
        backup: BackupDirectory, manifest: BackupManifest, settings: Settings, targets: [String], time: Timestamp?,
        records: [UInt16: UInt64], hasControl: Bool, say: @escaping @Sendable (String) -> Void
    ) {
        self.backup = backup
        self.manifest = manifest
        self.settings = settings
        self.targets = targets.map { $0.count > 1 && $0.hasSuffix("/") ? String($0.dropLast()) : $0 }
        self.time = time
        self.records = records
        self.hasControl = hasControl
        self.say = say
    }

    package func run(isDry: Bool) async throws {
        try check()
        let histories = try manifest.shards.map { try ShardHistory($0, to: point(of: $0), in: backup) }
        if hasControl, let control = manifest.control { try backup.check(control) }
        for file in histories.flatMap(\.files) { try backup.check(file) }
        if isDry { return try describe(histories) }
        try await Closer.closing { closer in
            let logs = try await openSharedLogs(closing: &closer)
            try await make(histories, logs)
        }
    }

    private var isCluster: Bool { settings.cluster.name != nil }

    private func point(of shard: ShardBackup) -> RestorePoint {
        records[shard.shard].map(RestorePoint.record) ?? time.map(RestorePoint.time) ?? .end
    }

    // MARK: Checks

    private func check() throws {
        if let shard = records.keys.sorted().first(where: { shard in !manifest.shards.contains { $0.shard == shard } })
        {
            throw StartError("--record: shard \(shard) is not in the backup")
        }
        if let time, let begun = Timestamp(rfc3339: manifest.begun), time > begun {
            throw StartError("--at: the backup ends at \(manifest.begun), before \(time)")
        }
        if isCluster, hasControl, settings.controlURL == nil {
            throw StartError(
                "control: the nodes of a cluster share a control database: name it, or restore --without-control")
        }
        guard Set(targets).count == targets.count else {
            throw StartError("--to-directory: a directory is given twice")
        }
        for target in targets { try checkIsFree(target) }
    }

    private func checkIsFree(_ path: String) throws {
        let files = FileManager.default
        guard files.fileExists(atPath: path) else { return }
        guard let names = try? files.contentsOfDirectory(atPath: path), names.isEmpty else {
            throw StartError("\(path) is not empty: a backup is only restored into a new directory")
        }
    }

    private func describe(_ histories: [ShardHistory]) throws {
        for history in histories {
            let start = history.checkpoint.map { "checkpoint at record \($0.number)" } ?? "first record"
            say("shard \(history.shard): from its \(start), \(history.files.count) files")
            // Throws if records before the point are missing.
            while try history.next() != nil {}
        }
        let what = isCluster ? "the new cluster \(settings.cluster.name!)" : "a data directory"
        say(
            "\(histories.count) of \(manifest.shardCount) shards would be restored as \(what) in \(targets.joined(separator: ", "))"
                + (settings.shardCount == manifest.shardCount ? "" : ", as \(settings.shardCount) shards")
                + (hasControl ? ", with" : ", without") + " tenants, projects and keys. Nothing was done.")
    }

    // MARK: Creating

    private func make(_ histories: [ShardHistory], _ logs: [StreamLog]) async throws {
        let directories = try targets.map { try makeDirectory($0) }
        let stores = try directories.map { try $0.openStore() }
        defer { for store in stores { store.close() } }
        let heir = ShardSettling.Heir(
            node: directories[0].nodeNumber, incarnation: isCluster ? .random(in: 1...(.max)) : 1, releases: isCluster)
        let settlings =
            settings.shardCount == manifest.shardCount
            ? try settle(histories, into: stores, heir) : try redistribute(histories, into: stores, heir)
        try await loadControl(in: directories[0])
        if isCluster {
            try await append(settlings, to: logs)
        } else {
            try await appendToOwnLog(settlings, directories[0])
        }
        for store in stores { store.close() }
        for (directory, target) in zip(directories, targets) { try directory.move(to: target) }
        say(
            "Restored to \(targets.joined(separator: ", ")), with \(settings.shardCount) shards. "
                + "Backups don't contain the pepper: keys are valid only with the pepper that they were created with.")
    }

    private func makeDirectory(_ target: String) throws -> DataDirectory {
        let files = FileManager.default
        let path = target + ".restoring"
        // Left by an earlier attempt: no node runs there.
        if files.fileExists(atPath: path) { try files.removeItem(atPath: path) }
        var own = settings
        own.dataDirectory = path
        return try DataDirectory(own)
    }

    private func settle(_ histories: [ShardHistory], into stores: [RocksDBCheckpointStore], _ heir: ShardSettling.Heir)
        throws -> [ShardSettling]
    {
        try zip(manifest.shards, histories).compactMap { try settle($1, into: stores, heir, epochMax: $0.epochMax) }
    }

    /// The same for another number of shards, by way of a directory with those of the backup.
    private func redistribute(
        _ histories: [ShardHistory], into stores: [RocksDBCheckpointStore], _ heir: ShardSettling.Heir
    ) throws -> [ShardSettling] {
        let directory = try makeDirectory(targets[0] + ".undivided")
        defer { try? FileManager.default.removeItem(atPath: directory.path) }
        let store = try directory.openStore()
        defer { store.close() }
        let shards = try Redistribution(
            try settle(histories, into: [store], heir), in: store, from: manifest.shardCount, to: settings.shardCount)
        return try (0..<settings.shardCount).map { try shards.settle($0, into: stores, heir: heir) }
    }

    /// Nil if the shard has no records up to the wanted point.
    private func settle(
        _ history: ShardHistory, into stores: [RocksDBCheckpointStore], _ heir: ShardSettling.Heir, epochMax: UInt64
    ) throws -> ShardSettling? {
        let source = try history.checkpoint.map { try backup.checkpoint($0, of: history.shard) }
        let folding = try ShardFolding(history.shard, from: source)
        if let checkpoint = history.checkpoint {
            guard folding.number == checkpoint.number, folding.end.hash.description == checkpoint.hash else {
                throw BackupError.damaged("\(checkpoint.file.path) is not the checkpoint that the manifest names")
            }
        }
        while let entry = try history.next() { try folding.apply(entry) }
        guard folding.number > 0 else { return nil }
        guard folding.isAtRest(among: manifest.shardCount) else {
            throw StartError(
                "shard \(history.shard) hadn't been divided yet at that point: choose a later one, or a backup from before the division"
            )
        }
        var pieces: [CheckpointKey] = []
        if let source {
            let key = CheckpointKey(
                kind: .shardManifest, shard: history.shard, serial: source.manifest.generation)
            guard let all = try source.pieces(ofCheckpoint: key) else {
                throw BackupError.damaged("the checkpoint of shard \(history.shard) lacks pieces")
            }
            pieces = all
        }
        return try ShardSettling(
            folding, pieces: pieces, of: source, into: stores, heir: heir, epochMax: epochMax)
    }

    private func loadControl(in directory: DataDirectory) async throws {
        guard hasControl, let dump = try backup.control(manifest) else { return }
        let store = try await directory.openControlStore(settings)
        do {
            try await Closer.closing { closer in
                closer.add { await store.close() }
                try await store.load(dump: dump)
            }
        } catch {
            let reason = (error as? ControlError)?.words ?? "\(error)"
            throw StartError(
                "the control database: \(reason). Name an empty one, or restore --without-control to leave it unchanged"
            )
        }
    }

    private func appendToOwnLog(_ settlings: [ShardSettling], _ directory: DataDirectory) async throws {
        if settlings.isEmpty { return }
        let foundations = Dictionary(uniqueKeysWithValues: settlings.map { ($0.records[0].shard, $0.foundation) })
        try await Closer.closing { closer in
            let log = try directory.openLog(settings, foundations: foundations, say)
            closer.add { await log.close() }
            for settling in settlings { try await append(settling, to: log) }
        }
    }

    private func append(_ settling: ShardSettling, to log: any CommitLog) async throws {
        var position = LogPosition.start
        for record in settling.records { position = try await log.append(record, after: position) }
        try settling.finish(at: position)
    }

    // MARK: Clusters

    private func openSharedLogs(closing closer: inout Closer) async throws -> [StreamLog] {
        guard isCluster else { return [] }
        let logs = try await StreamLog.openGroups(
            settings.cluster, name: settings.cluster.name ?? "", originDomain: nil, shardCount: settings.shardCount,
            Logger(label: "laurel"), closing: &closer)
        for log in logs {
            guard await log.lastPositions().isEmpty else {
                throw StartError(
                    "the log of cluster \(settings.cluster.name!) has records: a backup can only be restored as a new cluster"
                )
            }
        }
        return logs
    }

    private func append(_ settlings: [ShardSettling], to logs: [StreamLog]) async throws {
        for settling in settlings {
            let shard = settling.records[0].shard
            let log = logs[LogGroup.number(of: shard, count: logs.count)]
            log.found(shard, on: settling.foundation)
            try await append(settling, to: log)
        }
    }
}
