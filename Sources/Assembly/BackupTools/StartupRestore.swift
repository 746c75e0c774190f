import BackupArchives
import BackupStorage
import ControlDatabase
import ControlPlane
import Foundation
import Leaderboards
import Logging
import NATS
import NodeCalls
package import NodeSettings
import NodeStorage
import SQLDatabases

/// Carries out `restore-from` before a node opens its data directory.
///
/// In a cluster, the first node to claim the empty control database restores. The others wait, and then fetch its checkpoints.
package struct StartupRestore: Sendable {
    private let settings: Settings
    private let say: @Sendable (String) -> Void

    /// How long after a restore an empty log can still mean that the backup had no records.
    private static let startupTime = Duration.seconds(600)

    package init(_ settings: Settings, say: @escaping @Sendable (String) -> Void) {
        self.settings = settings
        self.say = say
    }

    /// Returns the settings with the shard count of the data, unless `shards` is set, and without what a copy turns off.
    package func run() async throws -> Settings {
        var (result, clusterCount) = (settings, Int?.none)
        let wasCopy = try CopyMarker.check(settings)
        if let location = settings.restoreLocation {
            let loss = "If this disk is lost, the node goes back to"
            if let time { result.cautions.append(("\(loss) \(time).", "Remove restore-at.")) }
            if let timeline = settings.restoreTimeline {
                result.cautions.append(("\(loss) timeline \(timeline).", "Remove restore-timeline."))
            }
            if hasData {
                say("restore-from is ignored, because \(path) has data.")
            } else {
                try DataDirectory.create(path)
            }
            if settings.cluster.name == nil {
                if !hasData { try await restore(location) }
            } else if !hasData || RestoreTicket.exists(in: path) {
                clusterCount = try await restoreCluster(location)
                try await fetchPepper(from: location)
            }
        }
        try RestoreWorkspace.requireFinished(in: path)
        if try await wasCopy ? true : hasBecomeCopy() {
            result.becomeCopy()
            say(Settings.copyNotice)
        } else if settings.restoresAsCopy {
            throw StartError(
                "restore-as-copy: this node's data isn't a copy. Set restore-from, and start with an empty directory "
                    + "and empty databases")
        }
        if settings.sources["shards"] == nil {
            if clusterCount == nil, isNew { clusterCount = try await logSetting("shards") }
            result.shardCount = try clusterCount ?? ownShardCount()
        }
        return result
    }

    /// By a restore at this start, or as a new node of a copy's cluster.
    private func hasBecomeCopy() async throws -> Bool {
        if try CopyMarker.check(settings) { return true }
        guard isNew, settings.controlURL != nil else { return false }
        try DataDirectory.create(path)
        let isCopy = try await Closer.closing { closer in
            let store = try await DataDirectory.openControlStore(settings, in: path, migratesPostgres: false)
            closer.add { await store.close() }
            do throws(ControlError) { return try await store.belongsToCopy() } catch {
                throw StartError("the control database can't be opened: \(error.words)")
            }
        }
        if isCopy { try CopyMarker.write(in: path, settings) }
        return isCopy
    }

    /// A start that has failed early leaves only `node.yaml`.
    private var isNew: Bool {
        !["checkpoints", "log", "control-copy.sqlite"].contains {
            FileManager.default.fileExists(atPath: "\(path)/\($0)")
        }
    }

    private var path: String { settings.dataDirectory }
    private var hasData: Bool { DataDirectory.exists(at: path) }
    private var time: Timestamp? { settings.restoreMilliseconds.map { Timestamp(milliseconds: $0) } }

    private func ownShardCount() throws -> Int {
        try hasData ? DataDirectory(existing: settings).shardCount : settings.shardCount
    }

    private func restore(_ location: String) async throws {
        if location == settings.backup.location, time == nil, !settings.restoresAsCopy, try await isEmpty(location) {
            if settings.requiresRestore {
                throw StartError(
                    "restore-required: \(location) has no backup. Mount its volume, or check the bucket and the path")
            }
            return say("\(location) has no backup yet, so the node starts empty.")
        }
        say("Restoring \(location), because \(path) is empty.")
        var request = RestoreRequest(location, to: [path])
        (request.time, request.timeline, request.isCopy) = (time, settings.restoreTimeline, settings.restoresAsCopy)
        request.undoesDivisions = true
        try await request.run(settings, say: say)
    }

    private func isEmpty(_ location: String) async throws -> Bool {
        guard let archive = try BackupArchive.open(location, key: settings.backup.key) else {
            guard FileManager.default.fileExists(atPath: location) else {
                throw StartError("restore-from: \(location) doesn't exist. Mount it, or create it for a new node")
            }
            return try BackupDirectory(location).manifest() == nil
        }
        if try await archive.hasBackup() { return false }
        if try await archive.hasSegments() {
            throw StartError("restore-from: \(location) has segments but no base. To start empty, remove the setting")
        }
        return true
    }

    // MARK: Clusters

    /// A number in the metadata of the cluster's log.
    private func logSetting(_ key: String) async throws -> Int? {
        guard let name = settings.cluster.name else { return nil }
        let groups = try LogAccess(settings.cluster).groups(settings.cluster, name: name, shardCount: nil)
        return await StreamLog.commonSetting(key, of: groups[0])
    }

    /// A node that hasn't restored the backup itself would otherwise generate a pepper of its own.
    private func fetchPepper(from location: String) async throws {
        guard let key = settings.backup.key, settings.pepper == nil, !DataDirectory.hasPepper(at: path),
            let pepper = try await BackupArchive.open(location, key: key)?.pepper()
        else { return }
        try DataDirectory.keep(pepper: pepper, at: path)
    }

    /// Returns the shard count of a restored cluster.
    private func restoreCluster(_ location: String) async throws -> Int? {
        guard settings.controlURL != nil else {
            throw StartError("restore-from: the nodes of a cluster must share a control database: set control")
        }
        if let installation = try await logSetting("installation") {
            try await DataDirectory.requireControl(of: Int64(installation), settings)
        }
        // A gateway keeps no checkpoints.
        let ticket = settings.cluster.weight > 0 ? try RestoreTicket(settings) : nil
        return try await Closer.closing { closer in
            let store = try await DataDirectory.openControlStore(settings, in: path)
            closer.add { await store.close() }
            do {
                let count = try await awaitRestore(location, as: ticket?.holder, store)
                try ticket?.remove()
                return count
            } catch let error as ControlError {
                throw StartError("the control database: \(error.words)")
            }
        }
    }

    private func awaitRestore(_ location: String, as candidate: String?, _ store: SQLControlStore) async throws -> Int?
    {
        var last: RestoreClaim?
        while true {
            let claim = try await store.claimRestore(for: candidate)
            switch claim {
            case .inUse:
                try await requireRecords()
                return nil
            case .finished(let count, let at):
                if at.advanced(by: Self.startupTime) < SystemClock().now() { try await requireRecords() }
                return count
            case .held(let holder) where holder == candidate:
                do { if !hasData { try await restore(location) } } catch {
                    // If this fails too, the node keeps its claim for its next start.
                    try? await store.abandonRestore(by: holder)
                    throw error
                }
                try await store.finishRestore(by: holder, shardCount: try ownShardCount(), at: SystemClock().now())
                continue
            case .held(let holder): if claim != last { say("Waiting for node \(holder) to restore \(location).") }
            case .open: if claim != last { say("Waiting for a node to restore \(location).") }
            }
            last = claim
            try await Task.sleep(for: .milliseconds(500))
        }
    }

    /// A cluster that has lost its log, but not its databases, must not start empty as if it had been restored.
    private func requireRecords() async throws {
        var cluster = settings.cluster
        cluster.createsLog = false
        let advice =
            "restore-from needs an empty control database. To keep this one, run laurel backups restore --without-control"
        try await Closer.closing { closer in
            let logs: [StreamLog]
            do {
                logs = try await StreamLog.openGroups(
                    cluster, name: cluster.name ?? "", originDomain: nil, Logger(label: "laurel"), closing: &closer)
            } catch {
                throw StartError("\(error). If the log is lost: \(advice)")
            }
            for log in logs {
                if await log.lastPositions().isEmpty { continue }
                return say("restore-from is ignored, because the cluster has data.")
            }
            throw StartError("the cluster's log is empty, but \(advice)")
        }
    }
}
