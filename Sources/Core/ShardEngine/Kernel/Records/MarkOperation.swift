import Leaderboards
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

/// Operation 41, sets the reasons why a leaderboard hides a player, as the bits of `HidingReason`. It may also apply to
/// all levels that have the player, and makes an event if it is announced.
struct HidingOperation: LeaderboardOperation, FieldCoded {
    var tag: OperationTag { .hiding }
    let leaderboard: UInt32
    let user: [UInt8]
    let marks: UInt8
    let includesLevels: Bool
    let isAnnounced: Bool

    static let layout = Layout(
        Self.init, .fixed(\.leaderboard), .bytes(\.user), .fixed(\.marks), .flag(\.includesLevels), .flag(\.isAnnounced)
    ).checking("user") { 1...LeaderboardDefinition.userByteCountMax ~= $0.user.count }
}
