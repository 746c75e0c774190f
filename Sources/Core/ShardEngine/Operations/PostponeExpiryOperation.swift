import RankTrees
import ShardModel

/// Operation 55, sets the day (`Members+Days.swift`) of a player who is active without a score here: run user, u16 day.
struct PostponeExpiryOperation: SimpleOperation {
    static let tag = OperationTag.postponeExpiry
    let leaderboard: UInt32
    let user: [UInt8]
    let day: UInt16

    func apply(to leaderboard: Leaderboard) {
        guard let member = user.withUnsafeBytes({ leaderboard.members.table.find($0) }) else { return }
        leaderboard.members.setDay(day, of: member)
    }
}

extension PostponeExpiryOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(user)
        writer.write(day)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(leaderboard: try reader.read(), user: try reader.readArray(), day: try reader.read())
    }
}
