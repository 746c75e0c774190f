internal import ClusterTopology
import NodeCalls
package import ShardModel

/// Asks a region for its checkpoints of a shard that reflect record `number` or a later one: varint shard, u64 number.
package struct OriginQuestion: PeerMessage, Hashable {
    package var shard: Int
    package var number: UInt64

    package init(shard: Int, number: UInt64) {
        self.shard = shard
        self.number = number
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeCount(shard)
        writer.write(number)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        shard = try reader.readCount(atMost: 1 << 16)
        number = try reader.read()
    }
}

// A checkpoint and its node: u64 node, then the checkpoint.
extension CheckpointOffer: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        writer.write(node.number)
        checkpoint.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        node = NodeID(try reader.read())
        checkpoint = try HeldCheckpoint(from: &reader)
    }
}

/// Asks for a chunk of a checkpoint that a certain node of a region has: u64 node, then the question to that node.
package struct OriginChunkQuestion: PeerMessage, Hashable {
    package var node: UInt64
    package var chunk: ChunkQuestion

    package init(node: UInt64, chunk: ChunkQuestion) {
        self.node = node
        self.chunk = chunk
    }

    package func write(to writer: inout ByteWriter) {
        writer.write(node)
        chunk.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        node = try reader.read()
        chunk = try ChunkQuestion(from: &reader)
    }
}
