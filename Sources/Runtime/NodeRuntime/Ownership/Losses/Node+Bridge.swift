internal import ClusterTopology
internal import Leaderboards
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

// A checkpoint that has more than a damaged log becomes the shard's new beginning, as that of a restored shard does: the log
// gets a release that the checkpoint then reflects, and is cut before it. Other nodes fetch the checkpoint as after any cut.
extension Node {
    /// If it fails half-way, the shard is still quarantined, and it can be done again.
    func bridge(_ order: BridgeOrder) async throws(ServiceError) -> CheckpointSight {
        let shard = try inspectedShard(order.shard)
        let key = CheckpointKey(manifest: order.generation, of: shard.id)
        var manifest = try await manifest(at: key)
        guard let ownership = environment.ownership, orders?.current().quarantines[shard.id] != nil,
            await shard.role == .vacant, manifest.number == order.reflected
        else { throw .unavailable("The shard or its checkpoint has changed: try again", retryAfter: 1) }

        let log = ownership.log(of: shard.id)
        let record = LogRecord(
            kind: .release, shard: shard.id, epoch: order.epoch, node: configuration.node,
            incarnation: configuration.incarnation,
            number: order.number, previousHash: manifest.hash, payload: []
        ).encoded()
        do {
            manifest.position = try await append(record, on: manifest, to: log)
            (manifest.number, manifest.epoch, manifest.hash) = (order.number, order.epoch, record.hash)
            try await replaceCheckpoints(by: manifest, at: key)
            ownership.exchange.shelf.forget(shard.id, order.generation)
            try await log.truncate(shard.id, below: manifest.position)
        } catch {
            throw .outcomeUnknown("The log can't resume from the checkpoint yet; try again: \(error)")
        }
        var sight = CheckpointSight(shard: shard.id, generation: order.generation)
        (sight.position, sight.number, sight.hash, sight.epoch) = (
            manifest.position, manifest.number, manifest.hash, manifest.epoch
        )
        return sight
    }

    private func manifest(at key: CheckpointKey) async throws(ServiceError) -> ShardManifest {
        do {
            return try await environment.threads.runIfActive { [store = environment.store] in
                try store.manifest(key.serial, of: key.shard)
            }
        } catch {
            throw .unavailable("The checkpoint can't be read: \(error)", retryAfter: 1)
        }
    }

    private func append(_ record: EncodedRecord, on manifest: ShardManifest, to log: any SharedLog) async throws
        -> LogPosition
    {
        var foundation = LogFoundation(number: record.number - 1, epoch: manifest.epoch, hash: manifest.hash)
        log.forget(record.shard)
        foundation.position = await log.lastPositions()[record.shard] ?? .start
        log.endQuarantine(of: record.shard)
        log.found(record.shard, on: foundation)
        return try await log.append(record, after: foundation.position)
    }

    private func replaceCheckpoints(by manifest: ShardManifest, at key: CheckpointKey) async throws {
        try await environment.threads.runIfActive { [store = environment.store] in
            var batch = CheckpointBatch()
            for other in try store.serials(of: .shardManifest, shard: key.shard) where other != key.serial {
                batch.remove(CheckpointKey(manifest: other, of: key.shard))
            }
            batch.write(manifest.encoded(), to: key)
            try store.commit(batch)
        }
    }
}
