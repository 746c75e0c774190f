package import Leaderboards
import NodeCalls
package import ShardEngine
internal import ShardModel
package import StoragePorts

// The part of a cluster's node in a backup.
extension Node {
    /// Keeps the shared log from being cut for two minutes, unless it is nearly full. A cut that was already decided
    /// still happens.
    package func holdLog() {
        environment.ownership?.exchange.backups.renew(at: environment.clock.uptime())
    }

    /// Whether the log has everything behind a checkpoint, or its whole history.
    package func logContinues(_ shard: ShardID, behind manifest: ShardManifest?) async throws -> Bool {
        guard let end = try await environment.ownership?.log(of: shard).tail(of: shard) else { return manifest == nil }
        let record = manifest.map { ShardPoint($0) }
        return try await ShardRecovery(environment: environment).fit(record, of: shard, before: end) == .fits
    }

    /// Passes on the pieces of another node's checkpoint, its manifest last. False if no other node has one that fits
    /// the log.
    package func relayCheckpoint(
        of shard: ShardID, _ body: (CheckpointKey, [UInt8]) async throws -> Void
    ) async throws -> Bool {
        guard let exchange = environment.ownership?.exchange else { return false }
        return try await CheckpointRelay(environment: environment, exchange: exchange, id: shard).send(body)
    }
}
