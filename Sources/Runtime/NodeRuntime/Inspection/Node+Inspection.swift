internal import ClusterTopology
internal import Leaderboards
package import NodeCalls
import ShardEngine
internal import ShardModel
internal import StoragePorts

// A node's reports to operators.
extension Node {
    func inspect(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        switch operation {
        case .nodeReport:
            return await carryOut(request) { (question: ShardQuestion) async throws(ServiceError) in
                await self.report(on: question.shards)
            }
        case .ordersChanged:
            return await carryOut(request) { (released: PeerList<PeerNumber>) async throws(ServiceError) in
                await self.ordersChanged(released: released.elements.map { ShardID(UInt16($0.number & 0xFFFF)) })
                return PeerNothing()
            }
        case .holdShard:
            return await carryOut(request) { (question: FingerprintQuestion) async throws(ServiceError) in
                PeerNumber(try await self.inspectedShard(question.shard).hold())
            }
        case .shardFingerprint:
            return await carryOut(request) { (question: FingerprintQuestion) async throws(ServiceError) in
                let shard = try self.inspectedShard(question.shard)
                if question.number == 0 { return try await shard.fingerprintOfOwner() }
                return try await shard.fingerprintOfFollower(at: question.number, question.position)
            }
        case .checkpointReport:
            return await carryOut(request) { (question: CheckpointQuestion) async throws(ServiceError) in
                PeerList(try await self.checkpoints(of: question.shards.shards, verifying: question.verifies))
            }
        case .bridge:
            return await carryOut(request) { (order: BridgeOrder) async throws(ServiceError) in
                try await self.bridge(order)
            }
        default: return nil
        }
    }

    func inspectedShard(_ number: Int) throws(ServiceError) -> ShardActor {
        let shards = try shards()
        guard shards.indices.contains(number) else { throw .unavailable("there is no shard \(number)", retryAfter: 5) }
        return shards[number]
    }

    /// - Parameter numbers: numbers of shards; none for all
    package func report(on numbers: [Int]) async -> NodeReport {
        let readiness = await readiness()
        var report = NodeReport(
            node: configuration.node, incarnation: configuration.incarnation, state: readiness.text,
            shardCount: places.layout.shardCount, shards: [])
        guard let shards = try? shards() else { return report }
        let asked = numbers.isEmpty ? shards : numbers.filter(shards.indices.contains).map { shards[$0] }
        let logs = await keeper?.sights(of: asked) ?? [:]
        report.shards = await asked.inspect { $0.sight(logs[$0.id] ?? LogSight()) }
        return report
    }

    private func ordersChanged(released: [ShardID]) async {
        await orders?.refresh()
        await keeper?.endQuarantine(of: released)
    }
}

extension ShardKeeper {
    fileprivate func sights(of shards: [ShardActor]) -> [ShardID: LogSight] {
        Dictionary(shards.map { ($0.id, sight(of: $0.id)) }) { first, _ in first }
    }
}

extension ShardActor {
    /// - Parameter log: the node's view of the shard's log
    func sight(_ log: LogSight) -> ShardSight {
        var sight = ShardSight(shard: id, role: role)
        sight.log = log
        sight.isBehind = role == .follower && (state.isLent || tail.number < log.number)
        sight.epoch = tail.epoch
        sight.number = tail.number
        sight.position = tail.position ?? .start
        sight.hash = tail.hash
        // Another thread is applying records to it, and has it for itself.
        sight.leaderboardCount = state.isLent ? 0 : shard.leaderboardCount
        sight.memoryBytes = memoryBytes
        sight.checkpoint = checkpoint.generations.last ?? 0
        sight.checkpointPosition = checkpoint.lastPosition ?? .start
        switch state.admission {
        case .serving: break
        case .refusingWrites: sight.problem = "the disk is full"
        case .stopping: sight.problem = "stopping"
        case .failed(let error): sight.problem = "\(error)"
        }
        return sight
    }
}
