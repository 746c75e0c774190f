import Leaderboards
import ShardModel

// Operation 14, removes a member from the boards of a leaderboard:
//
//   varint  leaderboard number
//   run     user
//   u8      reach: 1, all boards, including sealed seasons; 2, the same as a part of erasing the person, who is forgotten
//           even if hidden; 3, open boards, because the entries have expired
//   u8      1 if there was an all-time entry: then 8 bytes for each column and varint rank
struct WithdrawalOperation: LeaderboardOperation {
    var tag: OperationTag { .withdraw }
    /// Stored, so never reuse a number.
    enum Reach: UInt8 {
        case leaderboard = 1
        case person = 2
        case expired = 3
    }

    /// The all-time entry that is removed.
    struct Loss: Equatable {
        let score: Score
        let rank: Rank
    }

    let leaderboard: UInt32
    /// Belongs to the request or record that it came from.
    let user: UnsafeRawBufferPointer
    let loss: Loss?
    let reach: Reach

    init(leaderboard: UInt32, user: UnsafeRawBufferPointer, loss: Loss?, _ reach: Reach = .leaderboard) {
        self.reach = reach
        self.leaderboard = leaderboard
        self.user = user
        self.loss = loss
    }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeRun(user)
        writer.write(reach.rawValue)
        writer.write(UInt8(loss == nil ? 0 : 1))
        guard let loss else { return }
        for index in 0..<loss.score.count { writer.write(loss.score[index]) }
        writer.writeVarint(UInt64(loss.rank.number))
    }

    /// - Parameter types: returns the column types of a leaderboard
    init(
        from reader: inout ByteReader, types: (UInt32) throws(ReplayError) -> [Column.ValueType]
    ) throws(ReplayError) {
        do {
            leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
            user = try reader.readRun()
            guard let reach = Reach(rawValue: try reader.read()) else { throw ByteReader.Problem.invalid("reach") }
            self.reach = reach
            guard try reader.read(UInt8.self) == 1 else {
                loss = nil
                return
            }
            var score = Score()
            for type in try types(leaderboard) { score.append(bits: try reader.read(), type: type) }
            loss = Loss(score: score, rank: Rank(try reader.readCount(atMost: Int(UInt32.max))))
        } catch {
            throw ReplayError(error)
        }
    }
}
