internal import AsyncIO
import NodeCalls
internal import ShardModel

// Pub/Sub across the nodes of a region. As in Redis Cluster, every node gets every message, at most once.
extension SessionContext {
    private static let peerTimeout = Duration.seconds(1)

    /// Returns the number of receivers. Waits for the other nodes, which keeps a client's messages in order.
    @discardableResult
    func publish(_ publication: Publication) async -> Int {
        let count = configuration.broker.deliver(publication)
        let others: [TopicCount] = await askPeers(.publish, publication)
        return others.reduce(count) { $0 + $1.count }
    }

    /// The number of subscribers by topic.
    func subscriberCounts(_ question: TopicsQuestion) async -> [[UInt8]: Int] {
        let others: [PeerList<TopicCount>] = await askPeers(.topics, question)
        let all = configuration.broker.answer(question) + others.flatMap(\.elements)
        return Dictionary(all.map { ($0.name, $0.count) }, uniquingKeysWith: +)
    }

    /// Skips nodes that are unreachable, or too old to have subscribers.
    private func askPeers<Answer: PeerMessage>(_ operation: PeerOperation, _ request: some PeerMessage) async
        -> [Answer]
    {
        guard let routing = forwarder?.routing else { return [] }
        let peers = routing.redisEndpoints.map(\.node).filter { $0 != routing.me }
        let results = await peers.concurrentResults { (node) async throws(ServiceError) -> Answer in
            try await routing.ask(node, operation, request, within: Self.peerTimeout)
        }
        return results.compactMap { try? $0.get() }
    }
}
