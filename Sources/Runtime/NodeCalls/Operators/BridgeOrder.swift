package import ShardModel

/// Has a node let a shard's log go on from one of its checkpoints.
package struct BridgeOrder: Hashable, FieldCoded {
    package let shard: Int
    package let generation: UInt64
    /// The checkpoint's last record.
    package let reflected: UInt64
    /// Those of the record that begins the new history.
    package let number: UInt64
    package let epoch: UInt64

    /// With a gap in the numbers, every other checkpoint is merely too old for the log, and is replaced.
    static let skippedNumbers: UInt64 = 1000

    package static let layout = Layout(
        Self.init, .count(\.shard, atMost: ShardLayout.shardCountMax), .varint(\.generation), .varint(\.reflected),
        .varint(\.number), .varint(\.epoch)
    ).checking("number of a bridge") { $0.number > $0.reflected }
}
