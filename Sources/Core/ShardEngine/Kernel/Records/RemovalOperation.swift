import ShardModel

// Operation 6, removes a member's entries from every open board:
//
//   varint  leaderboard number
//   run     user
//
struct RemovalOperation: LeaderboardOperation {
    var tag: OperationTag { .removeEntry }
    var leaderboard: UInt32
    var user: UnsafeRawBufferPointer

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeRun(user)
    }
}

extension RemovalOperation {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        user = try reader.readRun()
    }
}
