package import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import ShardModel

/// A checkpoint that another node has.
package struct CheckpointOffer: Hashable, Sendable {
    package var node: NodeID
    package var checkpoint: HeldCheckpoint

    var name: String { "checkpoint \(checkpoint.generation) of node \(node.number)" }
}

extension CheckpointExchange {
    /// The checkpoints that others have of a shard and that reflect record `number` or a later one: verified ones
    /// first, the newest of them first. Others are the nodes of this cluster, or of the one whose log this node
    /// mirrors.
    func offers(of id: ShardID, reaching number: UInt64) async throws(ServiceError) -> [CheckpointOffer] {
        guard isMirror else { return await offers(of: id, reaching: number, beside: nil) }
        return try await requireOrigin().offers(of: id, reaching: number)
    }

    /// The same, of the nodes of this cluster only.
    ///
    /// - Parameter own: what this node has, if that is to be included
    func offers(of id: ShardID, reaching number: UInt64, beside own: ShardHoldings?) async -> [CheckpointOffer] {
        var found = await holdings(HoldingsQuestion(shards: [Int(id.number)])).mapValues { $0?.first }
        if let own { found[me] = own }
        let offers = found.flatMap { node, holdings in
            (holdings?.checkpoints ?? []).map { CheckpointOffer(node: node, checkpoint: $0) }
        }
        return offers.filter { $0.checkpoint.record.number >= number }.sorted { one, other in
            if one.checkpoint.isVerified != other.checkpoint.isVerified { return one.checkpoint.isVerified }
            return (one.checkpoint.record.number, other.node) > (other.checkpoint.record.number, one.node)
        }
    }

    /// How often a call that failed on the way is made.
    private static var callsMax: Int { 3 }

    func chunk(
        of offer: CheckpointOffer, shard id: ShardID, at place: CheckpointPlace
    ) async throws(CheckpointTransferError) -> CheckpointChunk {
        let question = ChunkQuestion(
            shard: Int(id.number), generation: offer.checkpoint.generation, place: place)
        var calls = 0
        while true {
            let bytes: [UInt8]
            do throws(ServiceError) {
                bytes = try await chunk(question, of: offer.node)
            } catch {
                if case .overloaded = error { throw .busy }
                calls += 1
                if calls >= Self.callsMax || Task.isCancelled { throw .gone("\(error)") }
                continue
            }
            let chunk = try CheckpointChunk(receiving: bytes)
            guard chunk.generation == offer.checkpoint.generation else {
                throw .damaged("a chunk of another checkpoint")
            }
            return chunk
        }
    }
}
