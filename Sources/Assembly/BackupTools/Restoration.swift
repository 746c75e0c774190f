import BackupStorage
import ControlDatabase
import ControlPlane
import Cryptography
import EventHistories
import Foundation
import Leaderboards
import LocalStorage
import Logging
import NATS
import NodeRuntime
import NodeSettings
import NodeStorage
import SQLDatabases
import ShardEngine
import ShardModel
import StoragePorts

/// Creates data directories from a backup, in their workspaces.
///
/// 1. Each shard is folded from a checkpoint and the records up to the cut. Its pieces go into the stores.
/// 2. The control records and the history go into their databases.
/// 3. The new log gets its first records. Then each store gets the manifests that turn pieces into a checkpoint.
///
/// Another attempt at the same restore computes the same, so it skips what the databases and a shared log already have.
struct Restoration: Sendable {
    let request: RestoreRequest
    let backup: BackupDirectory
    let manifest: BackupManifest
    let layout: ShardLayout
    /// Whether the files were compared with their checksums while they were fetched.
    let isChecked: Bool
    /// From an encrypted archive.
    let pepper: [UInt8]?
    let settings: Settings
    let workspaces: [RestoreWorkspace]
    let say: @Sendable (String) -> Void

    /// - Parameter writer: describes a node that was recently writing the backup
    func run(writer: String?) async throws {
        try check()
        for dedication in layout.dedications.all where !keepsLayout && !dedication.pool.isEmpty {
            say(
                "Warning: tenant \(dedication.tenant) loses its pool \(dedication.pool). "
                    + "Only a cluster with \(layout.to) shards keeps it.")
        }
        var reading = RestoreProgress("Finding a consistent point", of: manifest.shards.count, "shards", say)
        let cut = try RestoreCut(manifest, in: backup, at: request.time, records: request.records) { reading.advance() }
        if let warning = cut.clockWarning { say(warning) }
        let histories = try manifest.shards.map { try ShardHistory($0, to: cut.point(of: $0), in: backup) }
        var files = controlFiles + histories.flatMap(\.files)
        if request.hasHistory, request.isDry || settings.history != nil {
            files += [manifest.history, manifest.historyChanges].compactMap { $0 }
        }
        var checking = RestoreProgress("Checking", of: files.reduce(0) { $0 + $1.bytes }, "bytes", say)
        for file in files where !isChecked {
            try backup.check(file)
            checking.advance(by: file.bytes)
        }
        do {
            let dump = try controlDump()
            if request.isDatabasesOnly { return try await restoreDatabases(dump, at: cut) }
            if request.isDry { try describe(histories) } else { try await make(histories, dump, cut) }
            announceEffects(of: dump, writer: writer)
        } catch let error as ControlError {
            throw StartError("the control database: \(error.words)")
        } catch let error as FeedError {
            let advice = "To go on without it, pass --without-history and name an empty database"
            throw StartError("the history can't be restored: \(error.reason). \(advice)")
        }
    }

    var isCluster: Bool { settings.cluster.name != nil }
    /// A standalone node has no dedicated shards.
    private var keepsLayout: Bool { settings.shardCount == layout.to && (isCluster || layout.dedications.all.isEmpty) }
    private var targets: [String] { request.targets }
    var moment: String { request.time?.description ?? manifest.begun }
    private var hasControl: Bool { !controlFiles.isEmpty }

    /// The same for two attempts that restore the same data to the same databases and log.
    private var identity: String {
        var parts = manifest.shards.map { "\($0.end?.hash ?? "") \(request.records[$0.shard] ?? .max)" }
        parts += controlFiles.map(\.sha256)
        parts.append("\(manifest.cut ?? []) \(request.time?.milliseconds ?? 0) \(settings.shardCount)")
        parts += [settings.cluster.name ?? "", settings.controlURL ?? ""]
        if request.isCopy { parts.append("copy") }
        return SHA256.digest(of: Array(parts.joined(separator: "\n").utf8)).bytes.hexadecimal
    }

    // MARK: Checks

    private func check() throws {
        if let shard = Set(request.records.keys).subtracting(manifest.shards.map(\.shard)).min() {
            throw StartError("--record: shard \(shard) is not in the backup")
        }
        if let time = request.time, let begun = Timestamp(rfc3339: manifest.begun), time > begun {
            throw StartError("the backup ends at \(manifest.begun), before \(time)")
        }
        if request.isDatabasesOnly { return try checkDatabasesOnly() }
        if request.isCopy { try checkCopy() }
        if isCluster, hasControl, settings.controlURL == nil {
            throw StartError(
                "control: the nodes of a cluster share a control database: name it, or restore --without-control")
        }
    }

    private func describe(_ histories: [ShardHistory]) throws {
        for history in histories {
            // Throws if records before the point are missing.
            while try history.next() != nil {}
        }
        let what = isCluster ? "the new cluster \(settings.cluster.name!)" : "a data directory"
        say(
            "\(histories.count) of \(manifest.shardCount) shards would be restored as \(what) in \(targets.joined(separator: ", "))"
                + (keepsLayout ? "" : ", as \(settings.shardCount) shards")
                + (hasControl ? ", with" : ", without")
                + " tenants, projects and keys, as of \(moment). Nothing was done.")
    }

    // MARK: Creating

    private func make(_ histories: [ShardHistory], _ dump: RestoredDump?, _ cut: RestoreCut) async throws {
        let isResuming = try workspaces[0].resumes(identity)
        let directories = try await Closer.closing { closer in
            let logs = try await openSharedLogs(isResuming: isResuming, closing: &closer)
            let directories = try workspaces.map {
                try $0.makeDirectory(settings, isResuming: isResuming && $0 === workspaces[0])
            }
            try await fill(directories, logs, from: histories, dump, cut, isResuming: isResuming, closing: &closer)
            return directories
        }
        // The first workspace has the journal, so it goes last.
        for (directory, workspace) in zip(directories, workspaces).reversed() {
            if let pepper, !DataDirectory.hasPepper(at: workspace.target) {
                try DataDirectory.keep(pepper: pepper, at: directory.path)
            }
            try workspace.publish(directory)
        }
        say(
            "Restored to \(targets.joined(separator: ", ")), with \(settings.shardCount) shards, "
                + "as of \(moment).")
        if hasControl, settings.pepper == nil, !DataDirectory.hasPepper(at: targets[0]) {
            say("This backup doesn't contain the pepper. Its keys work only with the old LAUREL_PEPPER or file pepper.")
        }
        if hasControl {
            say("The old admin.key stays valid. If its disk may be in other hands, revoke it: see laurel keys list.")
        }
    }

    private func fill(
        _ directories: [DataDirectory], _ logs: [StreamLog], from histories: [ShardHistory], _ dump: RestoredDump?,
        _ cut: RestoreCut, isResuming: Bool, closing closer: inout Closer
    ) async throws {
        let first = directories[0]
        let control = try await openControl(in: first, isResuming: isResuming, closing: &closer)
        if request.isCopy, !isResuming { try await refuseUsedHistory(in: first) }
        let events =
            request.hasHistory
            ? try await HistoryRestoration(
                backup, manifest, layout, at: request.time, into: first, settings, isResuming: isResuming, say: say)
            : nil
        closer.add { await events?.close() }
        let stores = try directories.map { try $0.openStore() }
        closer.add { for store in stores { store.close() } }
        let heir = ShardSettling.Heir(node: first.nodeNumber, incarnation: 1, releases: isCluster)
        let databases = RestoredDatabases(
            control: control, dump: dump, history: events, node: first.nodeName, isResuming: isResuming)
        // A control database outside of the workspace must stay empty if a shard can't be restored.
        let isControlLocal = settings.controlURL == nil
        async let loading: Void = load(databases, completingAt: isControlLocal ? cut : nil)
        let settlings =
            keepsLayout
            ? try settle(histories, into: stores, heir) : try redistribute(histories, into: stores, heir)
        try await loading
        if isCluster || !isControlLocal || (events != nil && settings.history != "sqlite") {
            try workspaces[0].noteOutsideWrites(of: identity)
        }
        if !isControlLocal { try await complete(databases, at: cut) }
        if try await control?.belongsToCopy() ?? request.isCopy {
            for directory in directories { try CopyMarker.write(in: directory.path, settings) }
        }
        if isCluster {
            try await append(settlings, to: logs)
        } else {
            try await appendToOwnLog(settlings, first)
        }
        try await events?.finish(from: stores[0], shardCount: keepsLayout ? layout.shardCount : settings.shardCount)
    }

    private func settle(_ histories: [ShardHistory], into stores: [RocksDBCheckpointStore], _ heir: ShardSettling.Heir)
        throws -> [ShardSettling]
    {
        var progress = RestoreProgress("Restoring", of: histories.count, "shards", say)
        return try zip(manifest.shards, histories).compactMap { shard, history in
            defer { progress.advance() }
            return try settle(history, into: stores, heir, epochMax: shard.epochMax, &progress)
        }
    }

    /// The same for another number of shards, by way of a directory with those of the backup.
    private func redistribute(
        _ histories: [ShardHistory], into stores: [RocksDBCheckpointStore], _ heir: ShardSettling.Heir
    ) throws -> [ShardSettling] {
        let store = try workspaces[0].makeScratchDirectory(settings).openStore()
        defer { store.close() }
        let old = try settle(histories, into: [store], heir)
        let shards = try Redistribution(old, in: store, from: layout, to: settings.shardCount)
        var progress = RestoreProgress("Redistributing", of: settings.shardCount, "shards", say)
        return try (0..<settings.shardCount).map { number in
            defer { progress.advance() }
            return try shards.settle(number, into: stores, heir: heir)
        }
    }

    /// Nil if the shard has no records up to the wanted point.
    private func settle(
        _ history: ShardHistory, into stores: [RocksDBCheckpointStore], _ heir: ShardSettling.Heir, epochMax: UInt64,
        _ progress: inout RestoreProgress
    ) throws -> ShardSettling? {
        let source = try history.openCheckpoint()
        let folding = try ShardFolding(history.shard, from: source)
        if let checkpoint = history.checkpoint {
            guard folding.number == checkpoint.number, folding.end.hash.description == checkpoint.hash else {
                throw BackupError.damaged("\(checkpoint.file.path) is not the checkpoint that the manifest names")
            }
        }
        while let entry = try history.next() {
            try folding.apply(entry)
            progress.advance(by: 0, ", and shard \(history.shard) up to record \(folding.number)")
        }
        guard folding.number > 0 else { return nil }
        guard folding.isAtRest(in: layout) else {
            throw StartError(
                "shard \(history.shard) hadn't been divided yet at that point: choose a time (--at) or a backup from before or after the division"
            )
        }
        var pieces: [CheckpointKey] = []
        if let source {
            let key = CheckpointKey(manifest: source.manifest.generation, of: history.shard)
            guard let all = try source.pieces(ofCheckpoint: key) else {
                throw BackupError.damaged("the checkpoint of shard \(history.shard) lacks pieces")
            }
            pieces = all
        }
        return try ShardSettling(folding, pieces: pieces, of: source, into: stores, heir: heir, epochMax: epochMax)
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

    /// - Parameter tail: the last record that an earlier attempt has appended
    private func append(_ settling: ShardSettling, to log: any CommitLog, after tail: LogTail? = nil) async throws {
        var position = tail?.position ?? .start
        for record in settling.records where record.number > (tail?.number ?? 0) {
            position = try await log.append(record, after: position)
        }
        try settling.finish(at: position)
    }

    // MARK: Clusters

    private var usedLog: StartError {
        StartError(
            "the log of cluster \(settings.cluster.name ?? "") has records: a backup can only be restored as a new cluster"
        )
    }

    private func openSharedLogs(isResuming: Bool, closing closer: inout Closer) async throws -> [StreamLog] {
        var cluster = settings.cluster
        guard let name = cluster.name else { return [] }
        // A restore is a new cluster's first start.
        cluster.createsLog = true
        let logs = try await StreamLog.openGroups(
            cluster, name: name, originDomain: nil, shardCount: settings.shardCount, Logger(label: "laurel"),
            closing: &closer)
        for log in logs where !isResuming {
            guard await log.lastPositions().isEmpty else { throw usedLog }
        }
        return logs
    }

    private func append(_ settlings: [ShardSettling], to logs: [StreamLog]) async throws {
        var progress = RestoreProgress("Starting the log", of: settlings.count, "shards", say)
        for settling in settlings {
            let shard = settling.records[0].shard
            let log = logs[LogGroup.number(of: shard, count: logs.count)]
            let tail = try await log.tail(of: shard)
            if let tail {
                guard settling.records.contains(where: { $0.hash == tail.hash }) else { throw usedLog }
            } else {
                log.found(shard, on: settling.foundation)
            }
            try await append(settling, to: log, after: tail)
            progress.advance()
        }
    }
}
