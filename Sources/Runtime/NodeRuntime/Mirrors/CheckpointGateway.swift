internal import ClusterTopology
internal import Leaderboards
package import NodeCalls
internal import ShardEngine
import ShardModel
internal import Synchronization

/// Gives this region's checkpoints to nodes that mirror its log, whichever node here has them.
///
/// Checkpoints are given as they are: nothing is verified, kept or made for mirrors, which compare it with the log
/// themselves. The number of transfers is bounded, so that nodes of this region, which exchange checkpoints as well,
/// don't have to wait.
package final class CheckpointGateway: Sendable {
    private struct Reading: Hashable {
        var node: UInt64
        var shard: Int
        var generation: UInt64
    }

    private struct State {
        var askingCount = 0
        /// When the last chunk of each was requested.
        var readings: [Reading: Duration] = [:]
    }

    /// Greatest number of concurrent transfers…
    static let readingCountMax = 2
    /// …and of questions to all nodes here.
    static let askingCountMax = 4
    static let offerCountMax = 16
    /// After this time without a request a transfer counts as over.
    private static let patience: Duration = .seconds(10)
    private static let chunkTime: Duration = .seconds(10)

    private let node: Node
    private let routing: any ShardRouting
    private let state = Mutex(State())

    /// - Parameter routing: the way to the other nodes of the region
    package init(_ node: Node, routing: any ShardRouting) {
        self.node = node
        self.routing = routing
    }

    package func offers(_ question: OriginQuestion) async throws(ServiceError) -> PeerList<CheckpointOffer> {
        guard let exchange = node.environment.ownership?.exchange, question.shard < node.places.layout.shardCount else {
            throw .unavailable("there is no shard \(question.shard)", retryAfter: 5)
        }
        let isAdmitted = state.withLock { state in
            guard state.askingCount < Self.askingCountMax else { return false }
            state.askingCount += 1
            return true
        }
        guard isAdmitted else { throw .overloaded(retryAfter: 1) }
        defer { state.withLock { $0.askingCount -= 1 } }
        let own = try await node.holdings(HoldingsQuestion(shards: [question.shard]))
        let offers = await exchange.offers(
            of: ShardID(UInt16(question.shard)), reaching: question.number, beside: own[0])
        return PeerList(Array(offers.prefix(Self.offerCountMax)))
    }

    package func chunk(_ question: OriginChunkQuestion) async throws(ServiceError) -> PeerBytes {
        let reading = Reading(
            node: question.node, shard: question.chunk.shard, generation: question.chunk.generation)
        try begin(reading)
        do throws(ServiceError) {
            let answer = try await fetch(question)
            if let chunk = try? CheckpointChunk(receiving: answer.bytes), chunk.isLast { end(reading) }
            return answer
        } catch {
            end(reading)
            throw error
        }
    }

    private func fetch(_ question: OriginChunkQuestion) async throws(ServiceError) -> PeerBytes {
        if question.node == node.configuration.node { return try await node.chunk(question.chunk) }
        return try await routing.ask(question.node, .checkpointChunk, question.chunk, within: Self.chunkTime)
    }

    private func begin(_ reading: Reading) throws(ServiceError) {
        let now = node.clock.uptime()
        let isAdmitted = state.withLock { state in
            state.readings = state.readings.filter { now - $0.value < Self.patience }
            guard state.readings[reading] != nil || state.readings.count < Self.readingCountMax else { return false }
            state.readings[reading] = now
            return true
        }
        guard isAdmitted else { throw .overloaded(retryAfter: 1) }
    }

    private func end(_ reading: Reading) { state.withLock { $0.readings[reading] = nil } }
}
