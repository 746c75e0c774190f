internal import ClusterTopology
package import ShardModel

/// Asks a region for its checkpoints of a shard that reflect record `number` or a later one.
package struct OriginQuestion: Hashable, FieldCoded {
    package var shard: Int
    package var number: UInt64

    package static let layout = Layout(Self.init, .count(\.shard, atMost: 1 << 16), .fixed(\.number))
}

extension CheckpointOffer: FieldCoded {
    package static let layout = Layout(
        { Self(node: NodeID($0), checkpoint: $1) }, .fixed(\.node.number), .value(\.checkpoint))
}

/// Asks for a chunk of a checkpoint that a certain node of a region has.
package struct OriginChunkQuestion: Hashable, FieldCoded {
    package var node: UInt64
    package var chunk: ChunkQuestion

    package static let layout = Layout(Self.init, .fixed(\.node), .value(\.chunk))
}
