internal import ClusterTopology
internal import Leaderboards
package import NodeCalls
internal import ShardModel

/// The source of checkpoints for a mirror: nodes of the region that it mirrors, through a gateway there.
///
/// Any of these nodes may have the checkpoint that fits, so requests name the node, and each gateway can reach all of
/// them.
package struct CheckpointOrigin: Sendable {
    let region: String
    private let links: any RegionLinks

    package init(_ region: String, links: any RegionLinks) {
        self.region = region
        self.links = links
    }

    /// Longer than a gateway waits for the nodes of its region.
    private static let askingTime: Duration = .seconds(10)
    private static let chunkTime: Duration = .seconds(15)

    /// Checkpoints of a shard that reflect record `number` or a later one, the best first.
    func offers(of id: ShardID, reaching number: UInt64) async throws(ServiceError) -> [CheckpointOffer] {
        let question = OriginQuestion(shard: Int(id.number), number: number)
        let bytes = try await links.call(.originCheckpoints, question.encoded, to: region, within: Self.askingTime)
        return try (decodeAnswer(bytes) as PeerList<CheckpointOffer>).elements
    }

    func chunk(_ question: ChunkQuestion, of node: NodeID) async throws(ServiceError) -> [UInt8] {
        let question = OriginChunkQuestion(node: node.number, chunk: question)
        let bytes = try await links.call(.originChunk, question.encoded, to: region, within: Self.chunkTime)
        return try (decodeAnswer(bytes) as PeerBytes).bytes
    }
}

extension Node {
    /// Lets this node, which mirrors a region, ask that region for checkpoints.
    package func use(_ origin: CheckpointOrigin) { environment.ownership?.exchange.use(origin) }
}
