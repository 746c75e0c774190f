import ArgumentParser
import HostProcess
import BackupFiles
import Foundation
import LaureldSettings
import Leaderboards
import NodeCalls
import RocksDBCheckpoints
import SQLDatabases
import UringLog

/// `laureld backup`: backs up a standalone node that isn't running. `laurel backup --data-dir` runs it; a running node is asked over its
/// admin API instead.
struct Backup: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Back up the data directory of a standalone node that isn't running. See docs/operate/backup.md.")

    @Argument(help: "Directory of the backup, created or added to.", transform: LocalPath.checked)
    var backup: String
    @Flag(help: "Take a checkpoint of every shard, even where the records since the last backup are enough.")
    var full = false
    @Flag(help: "Leave out tenants, projects and keys.") var withoutControl = false
    @OptionGroup var options: CommonOptions

    func run() throws {
        let settings = try options.settings()
        try runBlocking { try await Closer.closing { try await take(settings, closing: &$0) } }
    }

    private func take(_ settings: Settings, closing closer: inout Closer) async throws {
        let console = Console()
        guard settings.cluster.name == nil else {
            throw StartError("a node of a cluster doesn't have all data: back up a running node, with --admin")
        }
        let directory = try DataDirectory(existing: settings)
        try directory.requireLog(advice: "back up a running node, with --admin")
        let log = try directory.openLog(settings) { console.say($0) }
        closer.add { await log.close() }
        let store = try directory.openStore()
        closer.add { store.close() }
        let path = directory.path + "/control.sqlite"
        let hasControl =
            !withoutControl && (settings.controlURL != nil || FileManager.default.fileExists(atPath: path))
        let control = hasControl ? try await OpenControlPlane.store(settings, in: directory) : nil
        closer.add { await control?.close() }
        let origin = StoredOrigin(
            store: store, logs: [log], shardCount: directory.shardCount, laurel: Laureld.configuration.version,
            source: BackupManifest.Source(cluster: nil, node: directory.nodeNumber), dump: dump(of: control))
        var taking = BackupTaking.Options()
        taking.isFull = full
        taking.hasControl = hasControl
        let target = BackupDirectory(backup)
        try await target.whileLocked {
            let manifest = try await BackupTaking(
                origin, to: target, taking, now: { SystemClock().now() }, say: { console.say($0) }
            ).run()
            try target.commit(manifest)
        }
    }
}
