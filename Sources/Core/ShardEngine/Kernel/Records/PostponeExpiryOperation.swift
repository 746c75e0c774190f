import RankTrees
import ShardModel

/// Operation 55, sets the day (`Members+Days.swift`) of a player who is active without a score here.
struct PostponeExpiryOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .postponeExpiry }
    let leaderboard: UInt32
    let user: [UInt8]
    let day: UInt16

    func apply(to leaderboard: Leaderboard) {
        guard let member = leaderboard.members.find(user) else { return }
        leaderboard.members.setDay(day, of: member)
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .bytes(\.user), .fixed(\.day))
}
