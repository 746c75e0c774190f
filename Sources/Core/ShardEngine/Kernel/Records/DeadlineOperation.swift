import Leaderboards
import ShardModel

// Operation 10, sets or removes the deadline of a plain sorted set:
//
//   varint   leaderboard number
//   deadline u8 1 and an i64, milliseconds since 1970; or u8 0, for none
//
/// Expiry itself isn't an operation: any command that finds an expired set deletes it (operation 3).
struct DeadlineOperation: LeaderboardOperation, Hashable {
    var tag: OperationTag { .setDeadline }
    var leaderboard: UInt32
    var deadline: Timestamp?

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeOptional(deadline)
    }
}

extension DeadlineOperation {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        deadline = try reader.readOptionalTime()
    }
}
