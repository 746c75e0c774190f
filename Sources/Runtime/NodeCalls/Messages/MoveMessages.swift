package import Leaderboards
package import ShardEngine
package import ShardModel

extension HomeMove: PeerMessage {}

/// A step of a division, for the owner of a shard: varint the shard's number, the operation.
package struct DivisionRequest: PeerMessage, Hashable {
    package var shard: Int
    package var operation: MoveOperation

    package init(_ operation: MoveOperation, for shard: Int) {
        self.shard = shard
        self.operation = operation
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeCount(shard)
        operation.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        shard = try reader.readCount(atMost: ShardLayout.shardCountMax)
        operation = try MoveOperation(from: &reader)
    }
}

/// A step of a leaderboard's way into its new home: its name, the operation.
package struct ArrivalRequest: PeerMessage, Hashable {
    package var key: LeaderboardKey
    package var operation: MoveOperation

    /// Unpacking takes as long as loading.
    package static let answerTime = Duration.seconds(30)

    package init(_ operation: MoveOperation, for key: LeaderboardKey) {
        self.key = key
        self.operation = operation
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        operation.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        operation = try MoveOperation(from: &reader)
    }
}
