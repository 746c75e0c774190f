package import BackupStorage
import ControlDatabase
import Foundation
import Leaderboards
import LocalStorage
import NodeCalls
package import NodeSettings
package import NodeStorage
import SQLDatabases

/// Backs up the data directory of a standalone node that isn't running.
package enum OfflineBackup {
    /// - Parameter version: Laurel's version, for the manifest
    package static func take(
        _ settings: Settings, to target: BackupDirectory, isFull: Bool, withoutControl: Bool, withoutHistory: Bool,
        version: String,
        say: @escaping @Sendable (String) -> Void, closing closer: inout Closer
    ) async throws {
        guard settings.cluster.name == nil else {
            throw StartError("a node of a cluster doesn't have all data: back up a running node, with --admin")
        }
        let directory = try DataDirectory(existing: settings)
        try directory.requireLog(advice: "back up a running node, with --admin")
        let log = try directory.openLog(settings, say)
        closer.add { await log.close() }
        let store = try directory.openStore()
        closer.add { store.close() }
        let path = directory.path + "/control.sqlite"
        let hasControl =
            !withoutControl && (settings.controlURL != nil || FileManager.default.fileExists(atPath: path))
        let control = hasControl ? try await directory.openControlStore(settings) : nil
        closer.add { await control?.close() }
        let origin = StoredOrigin(
            store: store, logs: [log], shardCount: directory.shardCount, laurel: version,
            source: BackupManifest.Source(cluster: nil, node: directory.nodeNumber), dump: control?.dumper)
        var taking = BackupTaking.Options()
        taking.isFull = isFull
        taking.hasControl = hasControl
        taking.removesErased = true
        if !withoutHistory, let place = settings.history,
            directory.historyFile(place).map({ FileManager.default.fileExists(atPath: $0) }) ?? true
        {
            taking.toleratesHistoryFailure = true
            do {
                let history = try await directory.openHistory(settings)
                closer.add { await history.close() }
                let source = HistoryOrigin(history, logs: [log])
                taking.history = { try await source.send($0) }
            } catch let error as StartError {
                taking.history = { _ in throw BackupError.unavailable(error.description) }
            }
        }
        try await target.whileLocked {
            let manifest = try await BackupTaking(
                origin, to: target, taking, now: { SystemClock().now() }, say: say
            ).run()
            try target.commit(manifest)
            try manifest.checkHistory()
        }
    }
}
