import BackupArchives
import BackupStorage
package import Leaderboards
import NodeRuntime
package import NodeSettings
import NodeStorage
import ShardModel

/// What `laureld restore` or the setting `restore-from` asks for.
package struct RestoreRequest: Sendable {
    /// An archive, or the directory of a manual backup.
    let location: String
    /// With `isDatabasesOnly`, an empty directory for temporary files.
    let targets: [String]
    package var time: Timestamp?
    package var timeline: Int?
    /// The last record of single shards.
    package var records: [UInt16: UInt64] = [:]
    /// Nil: as many as the backup has.
    package var shardCount: Int?
    /// Whether a backup with a multiple of the configured shards goes back to those, as the setting never follows a division.
    var undoesDivisions = false
    package var hasControl = true
    package var hasHistory = true
    package var isDry = false
    /// Whether the result is a new installation, which has no effects on the outside world.
    package var isCopy = false
    /// Whether the log and the data directories have survived, and stay as they are.
    package var isDatabasesOnly = false
    package var replacesHistory = false

    package init(_ location: String, to targets: [String]) {
        self.location = location
        self.targets = targets.map { $0.count > 1 ? $0.replacing(#//+$/#, with: "") : $0 }
    }

    package func run(_ settings: Settings, say: @escaping @Sendable (String) -> Void) async throws {
        guard Set(targets).count == targets.count else {
            throw StartError("--to-directory: a directory is given twice")
        }
        let archive = try BackupArchive.open(location, key: settings.backup.key)
        guard archive != nil || timeline == nil else {
            throw StartError("--timeline: \(location) isn't a continuous backup")
        }
        var workspaces: [RestoreWorkspace] = []
        defer { for workspace in workspaces { workspace.discard() } }
        for target in targets { workspaces.append(try RestoreWorkspace(target: target)) }
        let backup = BackupDirectory(archive == nil ? location : workspaces[0].backupPath, isTransient: archive != nil)
        _ = try await archive?.fetch(to: backup, at: time, timeline: timeline, say: say)
        let pepper = try await archive?.pepper()
        let manifest = try backup.existingManifest()
        let layout = try manifest.layout(in: backup) {
            records[$0].map(RestorePoint.record) ?? time.map(RestorePoint.time) ?? .end
        }
        let writer = isCopy || isDatabasesOnly ? nil : try await archive?.liveWriter()
        try await Restoration(
            request: self, backup: backup, manifest: manifest, layout: layout, isChecked: archive != nil,
            pepper: pepper,
            settings: try withShardCount(settings, layout, say), workspaces: workspaces, say: say
        ).run(writer: writer)
    }

    private func withShardCount(_ settings: Settings, _ layout: ShardLayout, _ say: (String) -> Void) throws
        -> Settings
    {
        let (count, configured) = (shardCount ?? layout.to, settings.shardCount)
        let isDefault =
            settings.sources["shards"] == nil || settings.cluster.name == nil && configured == Settings().shardCount
        guard configured == count || isDefault || isDatabasesOnly else {
            if undoesDivisions, count.isMultiple(of: configured) {
                say("Warning: the backup's \(count) shards become the \(configured) that the setting shards names.")
                return settings
            }
            throw StartError(
                "\(shardCount == nil ? "the backup has" : "--shards asks for") \(count) shards, and \(configured) are configured. "
                    + "Set shards to \(count), or restore with --shards \(configured)")
        }
        var settings = settings
        settings.shardCount = count
        return settings
    }
}
