import BackupStorage
import ControlDatabase
import EventHistories
import Leaderboards
import NodeCalls
import NodeSettings
import NodeStorage
import SQLDatabases
import ShardEngine
import ShardModel
import StoragePorts

/// The open databases of a restore.
struct RestoredDatabases: Sendable {
    let control: SQLControlStore?
    let dump: RestoredDump?
    let history: HistoryRestoration?
    /// The name under which a standalone node writes its usage.
    let node: String
    let isResuming: Bool
}

extension Restoration {
    /// The dump to restore, and the one before it if that is needed to go back in time.
    var controlFiles: [FileSeal] {
        request.hasControl || request.isDatabasesOnly ? manifest.controls(at: request.time) : []
    }

    /// Nil if there is no control database. Refuses one that is in use before any shard is folded.
    func openControl(in directory: DataDirectory, isResuming: Bool, closing closer: inout Closer) async throws
        -> SQLControlStore?
    {
        if controlFiles.isEmpty, settings.controlURL == nil { return nil }
        let store = try await directory.openControlStore(settings)
        closer.add { await store.close() }
        if !controlFiles.isEmpty, !isResuming, try await !store.isUntouched() {
            if request.isCopy { throw StartError("control: the database isn't empty, and a copy needs its own") }
            throw StartError(
                "control: the control database isn't empty; name an empty one, or restore --without-control to leave it unchanged"
            )
        }
        return store
    }

    /// Runs beside the folding of the shards, which takes about as long.
    func load(_ databases: RestoredDatabases, completingAt cut: RestoreCut?) async throws {
        try await databases.history?.load()
        if let cut { try await complete(databases, at: cut) }
    }

    /// Loads the control database, and brings the loaded history to the cut.
    func complete(_ databases: RestoredDatabases, at cut: RestoreCut) async throws {
        if let control = databases.control, let dump = databases.dump {
            try await load(dump, into: control, for: databases.node, isResuming: databases.isResuming)
        }
        try await databases.history?.advance(to: try ends(at: cut), control: databases.control)
    }

    func ends(at cut: RestoreCut) throws -> [ShardID: RestoredEnd] {
        var ends: [ShardID: RestoredEnd] = [:]
        for shard in manifest.shards {
            let records = try ShardHistory(shard, to: cut.point(of: shard), in: backup)
            records.trustsChain = true
            var number = records.checkpoint?.number ?? 0
            var time = Timestamp(milliseconds: records.checkpoint?.time ?? .min)
            while let record = try records.next()?.record { (number, time) = (record.number, record.time ?? time) }
            if number > 0 { ends[records.shard] = RestoredEnd(record: number, time: time) }
        }
        return ends
    }

    /// The control database at the restored moment.
    func controlDump() throws -> RestoredDump? {
        let dumps = try controlFiles.map { try RestoredDump(try backup.contents(of: $0)) }
        guard var dump = dumps.first else { return nil }
        if let time = request.time {
            let inexact = dump.rewind(to: time, with: dumps.dropFirst().first)
            if !inexact.isEmpty, request.hasControl {
                say(
                    "Check these tenants, projects, plans, members or keys. The backup lacks their version of \(time), "
                        + "so the nearest was restored: \(inexact.joined(separator: ", ")).")
            }
        }
        // Going back in time may have removed the mark of a copy.
        if request.isCopy || dumps[0].isCopy && !dump.isCopy {
            let shift: Int64 = request.isCopy ? .random(in: 1...600_000) : 0
            dump.becomeCopy(of: manifest.source.name, shift: shift, at: SystemClock().now())
        }
        return dump
    }

    private func load(_ dump: RestoredDump, into store: SQLControlStore, for node: String, isResuming: Bool)
        async throws
    {
        // A dump is loaded in one transaction.
        if isResuming, try await !store.isUntouched() { return }
        var dump = dump
        let source = manifest.source
        dump.handOverMeters(to: isCluster ? "cluster" : node) { name in
            if source.cluster != nil { return name == "cluster" }
            return UInt64(name).map { source.isSame(as: BackupManifest.Source(cluster: nil, node: $0)) } ?? false
        }
        try await store.load(dump: try dump.encoded())
    }
}
