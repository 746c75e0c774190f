import ShardModel

// Operation 16, hides a member of a leaderboard, or shows them again:
//
//   varint  leaderboard number
//   run     user
//   u8      0 to show them; 1 to hide them on this leaderboard. Other bits are reserved
struct MarkOperation: LeaderboardOperation {
    var tag: OperationTag { .mark }
    let leaderboard: UInt32
    /// Belongs to the request or record that it came from.
    let user: UnsafeRawBufferPointer
    let mark: UInt8

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeRun(user)
        writer.write(mark)
    }
}

extension MarkOperation {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        user = try reader.readRun()
        mark = try reader.read()
        guard mark <= 1 else { throw .invalid("mark") }
    }
}
