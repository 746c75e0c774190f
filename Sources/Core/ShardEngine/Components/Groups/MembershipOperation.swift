import Leaderboards
import ShardModel

/// Operation 30, a user joins a group: run user, run dimension, run group, which is empty if they leave, i64 the
/// time by the leaderboard's clock.
struct MembershipOperation: SimpleOperation {
    static let tag = OperationTag.membership

    let leaderboard: UInt32
    let user: [UInt8]
    let dimension: String
    let group: [UInt8]
    let at: Timestamp

    func apply(to leaderboard: Leaderboard) {
        guard let index = leaderboard.form.definition.dimensions.firstIndex(of: dimension),
            1...LeaderboardDefinition.userByteCountMax ~= user.count
        else { return }
        let member = user.withUnsafeBytes { leaderboard.addMember(named: $0) }
        group.withUnsafeBytes { leaderboard.setValue($0, of: member, dimension: index, at: at) }
    }
}

extension MembershipOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(user)
        writer.writeRun(dimension)
        writer.writeRun(group)
        writer.write(at.milliseconds)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        user = try reader.readArray()
        dimension = try reader.readString()
        group = try reader.readArray()
        at = try reader.readTime()
    }
}
