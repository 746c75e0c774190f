internal import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

// The first half of a recovery: finding the newest checkpoint that can be used, and removing what none uses.
extension ShardRecovery {
    func loadCheckpoints() throws(RecoveryError) -> [RecoveredShard] {
        var shards: [RecoveredShard] = []
        for number in 0..<environment.configuration.shardCount {
            shards.append(try loadCheckpoint(ShardID(UInt16(number))))
        }
        return shards
    }

    func loadCheckpoint(_ id: ShardID, before limit: UInt64? = nil) throws(RecoveryError) -> RecoveredShard {
        let store = environment.store
        do throws(CheckpointStoreError) {
            let generations = try store.serials(of: .shardManifest, shard: id).filter { !isVoid($0, of: id) }
            for generation in generations.reversed() where limit.map({ generation < $0 }) ?? true {
                let key = CheckpointKey(kind: .shardManifest, shard: id, serial: generation)
                if let shard = restore(id, from: key) {
                    var recovered = shard
                    recovered.generations = generations.filter { $0 <= generation }
                    if let previous = recovered.generations.dropLast().last {
                        let key = CheckpointKey(kind: .shardManifest, shard: id, serial: previous)
                        let manifest = manifest(at: key)
                        recovered.previousPosition = manifest?.position
                        // A crash may have prevented this removal, which is part of taking the newest checkpoint.
                        recovered.retired = manifest?.retired ?? []
                    }
                    return recovered
                }
                environment.logger.error("checkpoint \(generation) of shard \(id) can't be used, trying the one before")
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
            let manifest = manifest(at: CheckpointKey(kind: .shardManifest, shard: id, serial: generation))
        else { return false }
        return losses.voids(number: manifest.number, epoch: manifest.epoch)
    }

    func manifest(at key: CheckpointKey) -> ShardManifest? {
        try? environment.store.withPiece(key) { bytes throws(CheckpointStoreError) in
            try? ShardManifest(bytes)
        } ?? nil
    }

    func restore(_ id: ShardID, from key: CheckpointKey) -> RecoveredShard? {
        guard let manifest = manifest(at: key),
            let shard = try? Shard(id: id, manifest, settings: environment.configuration.shard)
        else { return nil }
        // Written by a version that didn't count: unreadable leaderboards are counted when they are loaded.
        let loader = environment.loader(of: id)
        for stored in shard.unsized {
            if let size = try? loader.estimatedSize(of: stored) { shard.setSize(size, of: stored) }
        }
        shard.identifyParts { try? loader.description(of: $0).definition }
        var recovered = RecoveredShard(shard: shard)
        recovered.tail = ShardTail(
            position: manifest.position, number: manifest.number, hash: manifest.hash, epoch: manifest.epoch)
        recovered.checkpointPosition = manifest.position
        recovered.checkpointNumber = manifest.number
        return recovered
    }

    /// Removes what recovery didn't need: damaged checkpoints, chunks of unfinished ones, and pieces that only removed
    /// checkpoints used.
    func removeLeftovers(of shards: [RecoveredShard]) async throws(RecoveryError) {
        let recovery = self
        // Copies what is needed, since a shard itself can't be sent to another thread.
        let leftovers = shards.map { recovered in
            Leftovers(
                shard: recovered.shard.id, newest: recovered.generations.last ?? 0,
                firstUnusedSerial: recovered.shard.firstUnusedSerial, retired: Set(recovered.retired))
        }
        let result: Result<Void, CheckpointStoreError>
        do {
            result = try await environment.threads.runIfActive {
                Result { () throws(CheckpointStoreError) in
                    for leftovers in leftovers { try recovery.remove(leftovers) }
                }
            }
        } catch {
            throw .stopping
        }
        do { try result.get() } catch {
            // The disk may be full, which doesn't prevent serving what is on it.
            environment.logger.warning("unused pieces of checkpoints are kept for now: \(error)")
        }
    }

    private struct Leftovers: Sendable {
        let shard: ShardID
        let newest: UInt64
        let firstUnusedSerial: UInt64
        let retired: Set<StoredPiece>
    }

    private func remove(_ leftovers: Leftovers) throws(CheckpointStoreError) {
        let store = environment.store
        var batch = CheckpointBatch()
        for damaged in try store.serials(of: .shardManifest, shard: leftovers.shard) where damaged > leftovers.newest {
            batch.remove(CheckpointKey(kind: .shardManifest, shard: leftovers.shard, serial: damaged))
        }
        // Manifests first, since a manifest must never name missing pieces.
        try store.commit(batch)
        batch = CheckpointBatch()
        for kind in [StoredPiece.Kind.leaderboardManifest, .entryChunk, .memberChunk] {
            let all = CheckpointKey(StoredPiece(kind: kind, serial: 0), of: leftovers.shard).kind
            for serial in try store.serials(of: all, shard: leftovers.shard) {
                let piece = StoredPiece(kind: kind, serial: serial)
                guard serial >= leftovers.firstUnusedSerial || leftovers.retired.contains(piece) else { continue }
                batch.remove(CheckpointKey(piece, of: leftovers.shard))
                if batch.isFull {
                    try store.commit(batch)
                    batch = CheckpointBatch()
                }
            }
        }
        try store.commit(batch)
    }
}
