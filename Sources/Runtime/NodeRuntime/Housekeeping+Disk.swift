internal import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

extension Housekeeping {
    /// Maintains the `DiskReserve`. On a full disk, it also frees the space of deleted data.
    func keepDiskReserve() async {
        guard let reserve = environment.configuration.diskReserve else { return }
        // The threads refuse work only when the node is stopping.
        guard let shrunk = try? await environment.threads.runIfActive({ reserve.beginReclaiming() }) else { return }
        let isDone = shrunk.isEmpty ? true : await reclaim(shrunk, using: reserve)
        try? await environment.threads.runIfActive {
            if !shrunk.isEmpty { reserve.endReclaiming(retrying: isDone ? [] : shrunk) }
            reserve.refill()
        }
    }

    /// False if a step failed.
    private func reclaim(_ shrunk: Set<ShardID>, using reserve: DiskReserve) async -> Bool {
        environment.logger.notice("the disk is full: reclaiming the space of deleted data")
        var isDone = true
        // The log keeps every segment that has a shard's last record.
        for shard in shards {
            let isMoved = await shard.moveToEndOfLog()
            isDone = isDone && isMoved
        }
        try? await environment.threads.runIfActive { reserve.releaseAll() }
        for shard in shards where shrunk.contains(shard.id) { await shard.removeUnfinishedCheckpoint() }
        // The other shards' checkpoints may need the space that these free.
        for isShrunk in [true, false] {
            for shard in shards where shrunk.contains(shard.id) == isShrunk {
                if await !shard.replaceCheckpoints() { isDone = false }
            }
            await truncateLog()
            do { try await environment.threads.runIfActive { try reserve.disk.compactCheckpoints() } } catch {
                environment.logger.warning("can't compact the checkpoints: \(error)")
                isDone = false
            }
        }
        return isDone
    }
}

extension ShardActor {
    fileprivate func moveToEndOfLog() async -> Bool {
        guard (try? await awaitRetryOfDisk()) != nil, state.isSteady else { return false }
        guard tail.number > 0 else { return true }
        appendLease()
        // The shard handles a failed append itself.
        return (try? await durable(commits.open)) != nil
    }

    /// A reload removes the pieces of an unfinished checkpoint, but the last one may have had no room to do so.
    fileprivate func removeUnfinishedCheckpoint() async {
        let (store, id, newest) = (environment.store, id, checkpoint.generations.last)
        // If the store can't be read, the checkpoints that follow report it.
        let hasLeftovers = try? await environment.threads.runIfActive {
            let firstUnused = try newest.map { try store.manifest($0, of: id).nextSerial } ?? 0
            return try store.pieces(of: id).contains { $0.serial >= firstUnused }
        }
        guard hasLeftovers == true else { return }
        while isTakingCheckpoint {
            guard (try? await environment.clock.sleep(for: .milliseconds(50))) != nil else { return }
        }
        if !state.isReloading {
            guard !state.isStopping, state.failure == nil else { return }
            transition(.reload(.unavailable("the shard is being reloaded", retryAfter: 1)))
            damagedGeneration = (checkpoint.generations.last ?? 0) + 1
            wake()
        }
        while state.isReloading { await withCheckedContinuation { reloadWaiters.append($0) } }
    }

    /// Deleted data and old records stay until neither of the two checkpoints needs them.
    fileprivate func replaceCheckpoints() async -> Bool {
        for _ in 0..<2 where tail.number > 0 && !Task.isCancelled {
            while isTakingCheckpoint, (try? await environment.clock.sleep(for: .milliseconds(50))) != nil {}
            guard await takeCheckpoint() else { return false }
        }
        return unusedPieces.isEmpty
    }
}
