import ArgumentParser
import BackupTools
import HostProcess
import BackupFiles
import Foundation
import LaureldSettings
import Leaderboards

/// `laureld restore`: creates data directories from a backup. `laurel restore` runs it.
struct Restore: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Create a data directory or a new cluster from a backup. See docs/operate/backup.md.")

    @Argument(help: "Directory of the backup.", transform: LocalPath.checked)
    var backup: String
    @Option(
        help: ArgumentHelp(
            "The data directory to create: it must be missing or empty. With --to-cluster that of a node; repeat it for more nodes.",
            valueName: "directory"), transform: LocalPath.checked)
    var toDirectory: [String] = []
    @Option(
        help: ArgumentHelp(
            "Create a new cluster: a YAML file with the settings of one of its nodes. The cluster's log must be empty.",
            valueName: "file"))
    var toCluster: String?
    @Option(
        help: ArgumentHelp(
            "Restore the state at a time, such as 2026-11-28T17:05:00Z. Default: the latest.", valueName: "time"))
    var at: String?
    @Option(
        help: ArgumentHelp(
            "Restore one shard up to one of its records, as shard:number. Can be repeated; the other shards are restored to --at, or completely.",
            valueName: "shard:number"))
    var record: [String] = []
    @Option(help: "Divide the leaderboards among this many shards. Default: as many as the backup has.")
    var shards: Int?
    @Flag(help: "Leave out tenants, projects and keys.") var withoutControl = false
    @Flag(help: "Check the files that are needed and print what would be done, without doing it.") var dryRun = false
    @Option(help: "A YAML file of settings for a standalone node, such as control and log-segment-bytes.")
    var config: String?
    @Option(name: .customLong("set"), help: "Any other setting, as key=value. Can be repeated.")
    var assignments: [String] = []

    func run() throws {
        guard !toDirectory.isEmpty else {
            throw ValidationError("--to-directory is missing: name the data directory to create")
        }
        guard toCluster != nil || toDirectory.count == 1 else {
            throw ValidationError("several directories need --to-cluster")
        }
        guard toCluster == nil || config == nil else {
            throw ValidationError("--config can't be combined with --to-cluster, which is the file of settings")
        }
        var time: Timestamp?
        if let at {
            guard let parsed = Timestamp(rfc3339: at) else {
                throw ValidationError("--at takes a time such as 2026-11-28T17:05:00Z, not '\(at)'")
            }
            time = parsed
        }
        var records: [UInt16: UInt64] = [:]
        for text in record {
            let parts = text.split(separator: ":").map(String.init)
            guard parts.count == 2, let shard = UInt16(parts[0]), let number = UInt64(parts[1]) else {
                throw ValidationError("--record takes shard:number, not '\(text)'")
            }
            records[shard] = number
        }
        let directory = BackupDirectory(backup)
        let manifest = try directory.existingManifest()
        let options = try CommonOptions.parse(
            ((toCluster ?? config).map { ["--config", $0] } ?? []) + assignments.flatMap { ["--set", $0] })
        let (count, configured) = (shards ?? manifest.shardCount, try options.settings().shardCount)
        // A standalone node needs no setting for it. Another configured number is an error.
        guard configured == count || toCluster == nil && configured == Settings().shardCount else {
            throw StartError(
                "\(shards == nil ? "the backup has" : "--shards asks for") \(count) shards, and \(configured) are configured. "
                    + "Set shards to \(count), or restore with --shards \(configured)")
        }
        let settings = try options.settings(adding: [("shards", String(count))])
        guard (settings.cluster.name != nil) == (toCluster != nil) else {
            throw StartError(
                toCluster == nil
                    ? "the settings name a cluster: use --to-cluster" : "\(toCluster!) has no setting cluster")
        }
        let restoration = Restoration(
            backup: directory, manifest: manifest, settings: settings, targets: toDirectory, time: time,
            records: records, hasControl: !withoutControl && manifest.control != nil, say: Console().say)
        try runBlocking { try await restoration.run(isDry: dryRun) }
    }
}
