package import ShardModel

/// Has a node let a shard's log go on from one of its checkpoints: varints in the order of the properties.
package struct BridgeOrder: PeerMessage, Hashable {
    package let shard: Int
    package let generation: UInt64
    /// The checkpoint's last record.
    package let reflected: UInt64
    /// Those of the record that begins the new history.
    package let number: UInt64
    package let epoch: UInt64

    /// With a gap in the numbers, every other checkpoint is merely too old for the log, and is replaced.
    static let skippedNumbers: UInt64 = 1000

    package func write(to writer: inout ByteWriter) {
        for value in [UInt64(shard), generation, reflected, number, epoch] { writer.writeVarint(value) }
    }
}

extension BridgeOrder {
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(
            shard: try reader.readCount(atMost: ShardLayout.shardCountMax), generation: try reader.readVarint(),
            reflected: try reader.readVarint(), number: try reader.readVarint(), epoch: try reader.readVarint())
        guard number > reflected else { throw .invalid("number of a bridge") }
    }
}
