internal import ClusterTopology
internal import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

/// Deletes this node's checkpoints of shards that it has left. No erasure would ever reach them.
///
/// The log may have been cut in reliance on them (`TruncationBound`). So they stay until two replicas have verified a
/// checkpoint that is at least as new, and one of those has verified a second one.
struct CheckpointDisposal {
    let environment: ShardEnvironment
    let exchange: CheckpointExchange

    /// A node that returns to a shard within this many intervals needn't fetch a checkpoint.
    private static let graceIntervals = 10
    /// Shorter than the time for which a replica keeps its verified checkpoints.
    private static let retryMax = Duration.seconds(15)

    /// Runs until cancelled.
    func run(every interval: Duration) async throws {
        var (deadlines, isWaiting) = ([ShardID: Duration](), false)
        while true {
            try await environment.clock.sleep(for: isWaiting ? min(interval, Self.retryMax) : interval)
            isWaiting = false
            for shard in environment.table.all where !Task.isCancelled {
                let now = environment.clock.uptime()
                if await shard.role == .vacant, let deadline = deadlines[shard.id] {
                    if now < deadline { continue }
                    do {
                        if try await dispose(of: shard) == .waiting {
                            isWaiting = true
                            continue
                        }
                    } catch  where !Task.isCancelled {
                        environment.logger.warning(
                            "old checkpoints of shard \(shard.id) can't be deleted yet: \(error)")
                    }
                }
                deadlines[shard.id] = now + interval * Self.graceIntervals
            }
        }
    }

    private enum Outcome { case gone, waiting, needed }

    private func dispose(of shard: ShardActor) async throws -> Outcome {
        let (store, shelf, id) = (environment.store, exchange.shelf, shard.id)
        let own: [HeldCheckpoint]? = try await environment.threads.runIfActive {
            let isEmpty = try CheckpointKey.Kind.allCases.allSatisfy { try store.serials(of: $0, shard: id).isEmpty }
            return isEmpty ? nil : try shelf.checkpoints(of: id)
        }
        guard let own else { return .gone }
        let newest = own.map(\.record.position).max() ?? .start
        let replicas = await replicas(of: id, .look)
        let required = min(2, exchange.replicaCount)
        guard replicas.count >= required else { return .needed }
        let verified = replicas.filter { replica in replica.newestPosition.map { $0 >= newest } ?? false }
        guard verified.count >= required, verified.contains(where: { $0.safePosition != nil }) else {
            let current = replicas.count { $0.checkpoints.contains { $0.record.position >= newest } }
            _ = await self.replicas(of: id, current >= required ? .verified : .newer)
            return .waiting
        }
        return try await shard.deleteCheckpoints(upTo: newest, from: shelf) ? .gone : .waiting
    }

    private func replicas(of id: ShardID, _ wish: HoldingsQuestion.Wish) async -> [ShardHoldings] {
        let answers = await exchange.holdings(HoldingsQuestion(shards: [Int(id.number)], wish: wish))
        return answers.values.compactMap { $0?.first }.filter { $0.role != .vacant }
    }
}

extension ShardActor {
    /// Deletes all pieces of the shard. False if the node has returned to it meanwhile.
    fileprivate func deleteCheckpoints(upTo newest: LogPosition, from shelf: CheckpointShelf) async throws -> Bool {
        // A shard that counts as loading can't be followed.
        guard !isTakingCheckpoint, !keeping.isBeingVerified, !state.isLent, transition(.load) else { return false }
        defer { transition(.settle) }
        let (store, id) = (environment.store, id)
        // A fetched checkpoint will reuse their serials.
        unusedPieces = []
        let isDeleted = try await environment.threads.runIfActive {
            guard try shelf.checkpoints(of: id).allSatisfy({ $0.record.position <= newest }) else { return false }
            let generations = try store.serials(of: .shardManifest, shard: id)
            defer { for generation in generations { shelf.forget(id, generation) } }
            // The shard's manifests come first, so that none names missing pieces after a crash.
            try store.removeManifests(of: id) { _ in true }
            try store.remove(store.pieces(of: id), of: id)
            return true
        }
        if isDeleted { environment.logger.info("deleted the local checkpoints of shard \(id)") }
        return isDeleted
    }
}
