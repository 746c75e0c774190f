import ArgumentParser
import BackupFiles
import CheckpointStores
import CommitLogs
import ControlPlane
import Foundation
import LaureldSettings
import Leaderboards
import NodeCalls
import NodeRuntime
import SQLDatabases
import Sharding
import UseCases

extension Engine {
    /// The source of backups of this node while it serves.
    func origin(
        _ context: StartContext, _ checkpoints: any CheckpointStore, _ control: any ControlStore, _ node: Node
    ) -> StoredOrigin {
        let (logs, aid): ([any CommitLog], SharedLogAid?) =
            switch self {
            case .alone(let log): ([log], nil)
            case .shared(let cluster, _, _): (cluster.logs, SharedLogAid(node))
            }
        let source = BackupManifest.Source(
            cluster: context.settings.cluster.name, node: context.directory.nodeNumber)
        return StoredOrigin(
            store: checkpoints, logs: logs, shardCount: context.directory.shardCount,
            laurel: Laureld.configuration.version, source: source, dump: dump(of: control as? SQLControlStore),
            aid: aid)
    }
}

extension SharedLogAid {
    fileprivate init(_ node: Node) {
        self.init(
            hold: { node.holdLog() },
            continues: { shard, manifest in
                do { return try await node.logContinues(shard, behind: manifest) } catch {
                    throw BackupError.unavailable("\(error)")
                }
            }, relay: { try await node.relayCheckpoint(of: $0, $1) })
        shardCount = { node.places.layout.to }
    }
}

/// Dumps a control database. Nil if there is none.
func dump(of store: SQLControlStore?) -> (@Sendable () async throws -> [UInt8])? {
    guard let store else { return nil }
    return { try await store.dump() }
}

extension BackupHooks {
    /// Errors after the head of a response has been sent are written at the end of the stream.
    init(_ origin: StoredOrigin) {
        self.init(
            outline: { Array(try JSONEncoder().encode(try await origin.outline())) },
            checkpoint: { shard, send in
                do { try await origin.checkpoint(of: ShardID(shard), send) } catch let error as BackupError {
                    try await send(PieceStream.failure(error))
                }
            },
            records: { group, position, send in
                do { try await origin.records(group: group, from: LogPosition(position), send) } catch let error
                    as BackupError
                { try await send(RecordStream.failure(error)) }
            },
            control: { try await origin.control($0) })
    }
}
