import Leaderboards
import ShardModel

/// Operation 30, a user joins a group, or leaves theirs if `group` is empty. The time is by the leaderboard's clock.
struct MembershipOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .membership }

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

    static let layout = Layout(
        Self.init, .fixed(\.leaderboard), .bytes(\.user), .text(\.dimension), .bytes(\.group), .time(\.at))
}
