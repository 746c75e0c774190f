import BackupArchives
import BackupStorage
import BackupTools
import ControlDatabase
import Glibc
import LocalStorage
import NATS
import NodeRuntime
import NodeSettings
import NodeStorage
import SQLDatabases
import StoragePorts

extension Engine {
    /// Nil without the setting `backup`.
    func shipper(
        _ context: StartContext, _ checkpoints: any CheckpointStore, _ control: SQLControlStore, _ history: SQLHistory?,
        _ node: Node
    ) throws -> BackupShipper? {
        let (settings, path) = (context.settings, context.directory.path)
        guard let location = settings.backup.location else { return nil }
        let archive: BackupArchive
        do { archive = try BackupArchive(location, key: settings.backup.key) } catch {
            throw StartError("backup: \(error)")
        }
        let scratch = BackupDirectory(path + "/backup-scratch")
        try scratch.discard()
        var source = ShippingSource(
            name: BackupManifest.Source(cluster: settings.cluster.name, node: context.directory.nodeNumber), node: node,
            logs: shippedLogs, origin: origin(context, checkpoints, control, node), control: control, scratch: scratch)
        if let history {
            let snapshots = HistoryOrigin(history, logs: logs, node: node)
            source.history = history
            source.baseOptions.history = { try await snapshots.send($0) }
        }
        source.pepper = Array(try context.directory.peppers(settings).joined())
        let reserve = UInt(4 * settings.logSegmentBytes)
        source.isDiskNearlyFull = {
            var disk = statvfs()
            return statvfs(path, &disk) == 0 && disk.f_bavail < reserve / max(disk.f_frsize, 1)
        }
        return BackupShipper(source, to: archive, settings, logger: context.logger)
    }

    private var shippedLogs: [ShippedLog] {
        switch self {
        case .alone(let log): [.local(log, scan: { try log.forEachRecord(from: $0, $1) })]
        case .shared(let cluster, _, _): cluster.logs.map { .shared($0) }
        }
    }
}
