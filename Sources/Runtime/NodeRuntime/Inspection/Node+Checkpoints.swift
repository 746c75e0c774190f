internal import Leaderboards
internal import NIOPosix
package import NodeCalls
internal import ShardEngine
internal import StoragePorts

// Reports on the checkpoints on a node's disk while it serves.
extension Node {
    /// - Parameters:
    ///   - numbers: numbers of shards; none for all
    ///   - verifies: whether to read each completely and compute its content hash, on threads for blocking work
    package func checkpoints(
        of numbers: [Int], verifying verifies: Bool
    ) async throws(ServiceError) -> [CheckpointSight] {
        let all = try shards().map(\.id)
        var found: [CheckpointSight] = []
        for id in all where numbers.isEmpty || numbers.contains(Int(id.number)) {
            let recovery = ShardRecovery(environment: environment)
            do {
                found += try await environment.threads.runIfActive {
                    try recovery.checkpoints(of: id, verifying: verifies)
                }
            } catch {
                guard error is CheckpointStoreError else { throw .stopping }
                throw .corrupted("the checkpoints of shard \(id): \(error)")
            }
        }
        return found
    }
}

extension ShardRecovery {
    func checkpoints(
        of id: ShardID, verifying verifies: Bool
    ) throws(CheckpointStoreError) -> [CheckpointSight] {
        let store = environment.store
        var sights: [CheckpointSight] = []
        for generation in try store.serials(of: .shardManifest, shard: id) {
            var sight = CheckpointSight(shard: id, generation: generation)
            do throws(LoadError) {
                try examine(&sight, verifying: verifies)
            } catch {
                sight.verdict = .damaged("\(error)")
            }
            // A checkpoint that was replaced during the reading isn't damaged.
            if case .damaged = sight.verdict, try !store.serials(of: .shardManifest, shard: id).contains(generation) {
                continue
            }
            sights.append(sight)
        }
        return sights
    }

    private func examine(_ sight: inout CheckpointSight, verifying verifies: Bool) throws(LoadError) {
        guard let manifest = try? environment.store.manifest(sight.generation, of: sight.shard) else {
            throw .contentDiffers("its list can't be read")
        }
        sight.number = manifest.number
        sight.position = manifest.position
        sight.epoch = manifest.epoch
        sight.hash = manifest.hash
        sight.leaderboardCount = manifest.leaderboards.count
        for stored in manifest.leaderboards {
            sight.entryCount += stored.entryCount
            sight.byteCount += stored.byteCount
        }
        guard verifies else { return }
        guard let shard = try? Shard(id: sight.shard, manifest, settings: environment.configuration.shard) else {
            throw .contentDiffers("its list can't be read")
        }
        let loader = environment.loader(of: sight.shard)
        let (found, missing) = shard.fingerprint()
        var content = found.leaderboards
        // One after the other, since a checkpoint may be larger than memory.
        for stored in missing { content.append(.init(stored.key, try loader.examine(stored).fingerprint)) }
        sight.verdict = .sound(ShardFingerprint(rest: found.rest, leaderboards: content).hash)
    }
}
