package import Leaderboards
internal import Logging
internal import NIOCore
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

/// Recovers shards from the newest readable checkpoint and the records behind it.
///
/// Every record is checked: its number, its hash chain and its epoch must follow the record before, and every outcome
/// is computed again and compared. Any mismatch is an error that names the shard and the place, and the shard isn't
/// served.
struct ShardRecovery {
    let environment: ShardEnvironment
    /// Called at times with the progress.
    var progress: @Sendable (RecoveryProgress) -> Void = { _ in }

    /// Recovers all shards of the node and gives each an event loop in turn.
    func makeActors(on eventLoops: any EventLoopGroup) async throws(RecoveryError) -> [ShardActor] {
        try await recoverAll().map { ShardActor($0, on: eventLoops.next(), environment: environment) }
    }

    private func recoverAll() async throws(RecoveryError) -> [RecoveredShard] {
        let recovery = self
        let result: Result<[RecoveredShard], RecoveryError>
        do {
            result = try await environment.threads.runIfActive {
                Result { () throws(RecoveryError) in try recovery.loadCheckpoints() }
            }
        } catch {
            throw .stopping
        }
        var shards = try result.get()
        try await replay(into: &shards)
        for place in shards.indices where shards[place].damage != nil {
            shards[place] = try await recoverDamaged(shards[place])
        }
        try await removeLeftovers(of: shards)
        return shards
    }

    /// Recovers a shard whose newest checkpoint has an unreadable piece: from the checkpoint before, or from the log
    /// alone.
    private func recoverDamaged(_ damaged: RecoveredShard) async throws(RecoveryError) -> RecoveredShard {
        var recovered = damaged
        while let damage = recovered.damage {
            guard let generation = recovered.generations.last else { throw .gap(damaged.shard.id, damage) }
            environment.logger.error("checkpoint \(generation) of shard \(damaged.shard.id) is damaged: \(damage)")
            do throws(RecoveryError) {
                recovered = try await reload(damaged.shard.id, before: generation)
            } catch {
                throw .gap(damaged.shard.id, "checkpoint \(generation) is damaged, \(damage), and without it: \(error)")
            }
        }
        return recovered
    }

    /// Recovers one shard again while the node serves the others. `generation` names a damaged checkpoint, which is
    /// skipped and removed.
    static func reload(
        _ id: ShardID, before generation: UInt64? = nil, environment: ShardEnvironment
    ) async throws(RecoveryError) -> RecoveredShard {
        let recovery = ShardRecovery(environment: environment)
        let recovered = try await recovery.recoverDamaged(try await recovery.reload(id, before: generation))
        try await recovery.removeLeftovers(of: [recovered])
        return recovered
    }

    private func reload(_ id: ShardID, before generation: UInt64?) async throws(RecoveryError) -> RecoveredShard {
        let recovery = self
        let checkpoint: Result<RecoveredShard, RecoveryError>
        do {
            checkpoint = try await environment.threads.runIfActive {
                Result { () throws(RecoveryError) in try recovery.loadCheckpoint(id, before: generation) }
            }
        } catch {
            throw .stopping
        }
        var shards = [try checkpoint.get()]
        try await replay(into: &shards)
        return shards[0]
    }

    /// Recovers a shard from one of its checkpoints, or from the log alone, and loads everything.
    func rebuild(
        _ id: ShardID, generation: UInt64?
    ) async throws(RecoveryError) -> Rebuilt {
        var recovered = RecoveredShard(shard: Shard(id: id, settings: environment.configuration.shard))
        if let generation {
            let key = CheckpointKey(kind: .shardManifest, shard: id, serial: generation)
            guard let restored = restore(id, from: key) else { throw .gap(id, "manifest \(generation) can't be read") }
            recovered = restored
        }
        let loader = environment.loader(of: id)
        var entries = 0
        do throws(LoadError) {
            try loader.verifyRequests(of: recovered.shard)
            for piece in recovered.shard.missingAltogether {
                guard case .leaderboard(let stored) = piece else { continue }
                entries += try loader.verify(stored)
                recovered.shard.install(try loader.load(stored))
            }
        } catch {
            throw .gap(id, "\(error)")
        }
        var shards = [recovered]
        try await replay(into: &shards)
        if let damage = shards[0].damage { throw .gap(id, damage) }
        return Rebuilt(shards[0].shard, entries: entries)
    }

    /// A rebuilt shard, as hashes to compare.
    struct Rebuilt {
        let entries: Int
        let hash: ChainHash
        /// Comparable only if counting began at the same record.
        let usage: ChainHash
        let countedSince: UInt64

        init(_ shard: Shard, entries: Int) {
            self.entries = entries
            hash = shard.stateHash(withUsage: false)
            usage = shard.usageHash()
            countedSince = shard.usageCountedSince
        }
    }
}

package enum RecoveryProgress: Sendable {
    case loading(LeaderboardKey)
    case replaying(records: Int, position: LogPosition)
    case replayed(records: Int)
}
