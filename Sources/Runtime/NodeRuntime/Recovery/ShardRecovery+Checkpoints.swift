internal import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

// The first half of a recovery: finding the newest checkpoint that can be used, and removing what none uses.
extension ShardRecovery {
    func loadCheckpoint(_ id: ShardID, before limit: UInt64? = nil) throws(RecoveryError) -> RecoveredShard {
        let store = environment.store
        do throws(CheckpointStoreError) {
            let generations = try store.serials(of: .shardManifest, shard: id).filter { !isVoid($0, of: id) }
            for generation in generations.reversed() where limit.map({ generation < $0 }) ?? true {
                if var recovered = restore(id, from: generation) {
                    recovered.checkpoint.generations = generations.filter { $0 <= generation }
                    if let previous = recovered.checkpoint.generations.dropLast().last {
                        let manifest = try? store.manifest(previous, of: id)
                        recovered.checkpoint.previousPosition = manifest?.position
                        // A crash may have prevented this removal, which is part of taking the newest checkpoint.
                        recovered.retired = manifest?.retired ?? []
                    }
                    return recovered
                }
                environment.logger.error("checkpoint \(generation) of shard \(id) is unusable; trying the previous one")
            }
        } catch {
            throw .store("\(error)")
        }
        return RecoveredShard(shard: Shard(id: id, settings: environment.configuration.shard))
    }

    /// Whether a checkpoint reflects records that were given up. Such a checkpoint is kept until recovery has succeeded
    /// without it.
    private func isVoid(_ generation: UInt64, of id: ShardID) -> Bool {
        guard let losses = environment.ownership?.losses(of: id), !losses.all.isEmpty,
            let manifest = try? environment.store.manifest(generation, of: id)
        else { return false }
        return losses.voids(number: manifest.number, epoch: manifest.epoch)
    }

    func restore(_ id: ShardID, from generation: UInt64) -> RecoveredShard? {
        guard let manifest = try? environment.store.manifest(generation, of: id),
            let shard = try? Shard(id: id, manifest, settings: environment.configuration.shard)
        else { return nil }
        // Written by a version that didn't count: unreadable leaderboards are counted when they are loaded.
        let loader = environment.loader(of: id)
        for stored in shard.unsized {
            if let size = try? loader.estimatedSize(of: stored) { shard.setSize(size, of: stored) }
        }
        shard.identifyLevels { try? loader.description(of: $0).definition }
        var recovered = RecoveredShard(shard: shard)
        recovered.tail = ShardTail(
            position: manifest.position, number: manifest.number, hash: manifest.hash, epoch: manifest.epoch)
        recovered.checkpoint.lastPosition = manifest.position
        recovered.checkpoint.lastNumber = manifest.number
        return recovered
    }

    /// Removes what recovery didn't need: damaged checkpoints, chunks of unfinished ones, and pieces that only removed
    /// checkpoints used.
    func removeLeftovers(of shards: [RecoveredShard]) async throws(RecoveryError) {
        let store = environment.store
        // Copies what is needed, since a shard itself can't be sent to another thread.
        let leftovers = shards.map {
            ($0.shard.id, $0.checkpoint.generations.last ?? 0, $0.shard.firstUnusedSerial, Set($0.retired))
        }
        do {
            try await environment.threads.runIfActive {
                for (id, newest, firstUnused, retired) in leftovers {
                    // Manifests first, since a manifest must never name missing pieces.
                    try store.removeManifests(of: id) { $0 > newest }
                    try store.remove(
                        store.pieces(of: id).filter { $0.serial >= firstUnused || retired.contains($0) }, of: id)
                }
            }
        } catch {
            guard error is CheckpointStoreError else { throw .stopping }
            // The disk may be full, which doesn't prevent serving what is on it.
            environment.logger.warning("can't delete unused checkpoint data yet: \(error)")
        }
    }
}
