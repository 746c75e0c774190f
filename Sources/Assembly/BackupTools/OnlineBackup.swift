package import AdminUseCases
package import BackupStorage
package import ControlDatabase
import Foundation
import Leaderboards
import NodeCalls
package import NodeRuntime
import SQLDatabases
import ShardModel
import StoragePorts
import UseCases

// Adapters that let the admin API stream a backup from a running node.

extension SharedLogAid {
    package init(_ node: Node) {
        self.init(
            hold: { node.holdLog() },
            continues: { shard, manifest in
                do { return try await node.logContinues(shard, behind: manifest) } catch {
                    throw BackupError.unavailable("\(error)")
                }
            }, relay: { try await node.relayCheckpoint(of: $0, $1) })
        shardCount = { node.places.layout.shardCount }
    }
}

extension SQLControlStore {
    /// `dump()` in the form that `StoredOrigin` takes.
    package var dumper: @Sendable () async throws -> [UInt8] { { try await self.dump() } }
}

extension BackupHooks {
    /// Errors after the head of a response has been sent are written at the end of the stream.
    package init(_ origin: StoredOrigin) {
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
