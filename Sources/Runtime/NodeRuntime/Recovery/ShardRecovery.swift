package import Leaderboards
internal import Logging
internal import NIOCore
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
        var shards = try await onThread { () throws(RecoveryError) in
            try (0..<environment.configuration.shardCount).map { number throws(RecoveryError) in
                try loadCheckpoint(ShardID(UInt16(number)))
            }
        }
        try await replay(into: &shards)
        for place in shards.indices where shards[place].damage != nil {
            shards[place] = try await recoverDamaged(shards[place])
        }
        try await removeLeftovers(of: shards)
        return shards.map { ShardActor($0, on: eventLoops.next(), environment: environment) }
    }

    /// Recovers a shard whose newest checkpoint has an unreadable piece: from the checkpoint before, or from the log
    /// alone.
    private func recoverDamaged(_ damaged: RecoveredShard) async throws(RecoveryError) -> RecoveredShard {
        var recovered = damaged
        while let damage = recovered.damage {
            guard let generation = recovered.checkpoint.generations.last else { throw .gap(damaged.shard.id, damage) }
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
    func recover(_ id: ShardID, before generation: UInt64?) async throws(RecoveryError) -> RecoveredShard {
        if environment.ownership != nil { return try await recoverShared(id, before: generation) }
        let recovered = try await recoverDamaged(reload(id, before: generation))
        try await removeLeftovers(of: [recovered])
        return recovered
    }

    private func reload(_ id: ShardID, before generation: UInt64?) async throws(RecoveryError) -> RecoveredShard {
        var shards = [try await load(id, before: generation)]
        try await replay(into: &shards)
        return shards[0]
    }

    /// Recovers a shard from one of its checkpoints, or from the log alone, and loads everything.
    func rebuild(
        _ id: ShardID, generation: UInt64?
    ) async throws(RecoveryError) -> Rebuilt {
        var recovered = RecoveredShard(shard: Shard(id: id, settings: environment.configuration.shard))
        if let generation {
            guard let restored = restore(id, from: generation) else {
                throw .gap(id, "manifest \(generation) can't be read")
            }
            recovered = restored
        }
        let entries = try loadAll(of: recovered.shard)
        var shards = [recovered]
        try await replay(into: &shards)
        if let damage = shards[0].damage { throw .gap(id, damage) }
        let shard = shards[0].shard
        return Rebuilt(
            entries: entries, hash: shard.stateHash(withUsage: false), usage: shard.usageHash(),
            countedSince: shard.usageCountedSince)
    }

    /// Loads everything that isn't in memory, and checks it. Returns the number of entries read.
    func loadAll(of shard: Shard) throws(RecoveryError) -> Int {
        let loader = environment.loader(of: shard.id)
        var entries = 0
        do throws(LoadError) {
            try loader.verifyRequests(of: shard)
            for case .leaderboard(let stored) in shard.missingAltogether {
                entries += try loader.verify(stored)
                shard.install(try loader.load(stored))
            }
        } catch {
            throw .gap(shard.id, "\(error)")
        }
        return entries
    }

    /// A rebuilt shard, as hashes to compare.
    struct Rebuilt {
        let entries: Int
        let hash: ChainHash
        /// Comparable only if counting began at the same record.
        let usage: ChainHash
        let countedSince: UInt64
    }
}

package enum RecoveryProgress: Sendable {
    case loading(LeaderboardKey)
    case replaying(records: Int, position: LogPosition)
    case replayed(records: Int)
}
