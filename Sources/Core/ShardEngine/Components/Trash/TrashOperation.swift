import Leaderboards
import ShardModel

/// Operation 60, moves a leaderboard or a part into the trash or out of it. The prefix is that of its
/// `DeletedLeaderboard`, and is empty on the way out.
///
/// The number stays, so remembered requests still refer to it.
struct TrashOperation: LeaderboardOperation, FieldCoded {
    var tag: OperationTag { .trash }
    let leaderboard: UInt32
    let prefix: String

    func newKey(for key: LeaderboardKey) -> LeaderboardKey {
        LeaderboardKey(project: key.project, id: prefix + key.untrashed.id)
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .text(\.prefix))
}

extension Trash {
    func log(_ operation: TrashOperation, into record: inout RecordBuilder) {
        let isApplied = apply(shard.log(operation, into: &record))
        precondition(isApplied, "the new key must be free")
    }

    /// False if it doesn't suit the shard.
    func apply(_ operation: TrashOperation) -> Bool {
        let leaderboard = shard.residentLeaderboard(operation.leaderboard)
        let (old, new) = (leaderboard.key, operation.newKey(for: leaderboard.key))
        guard !leaderboard.isPlainSet, leaderboard.kind.isInTrash != new.kind.isInTrash, shard.numbers[new] == nil
        else { return false }
        let (account, oldKind) = (shard.usage.account(of: old.project), leaderboard.kind)
        if oldKind.policy.counted != .nothing { account.count(LeaderboardSize(), insteadOf: leaderboard.countedSize) }
        leaderboard.rename(to: new, createdAt: leaderboard.createdAt)
        if leaderboard.kind.policy.counted != .nothing {
            account.count(leaderboard.countedSize, insteadOf: LeaderboardSize())
        }
        shard.numbers.insert(new, leaderboard.kind, number: leaderboard.number)
        shard.numbers.remove(old)
        account.countDeletion(of: old, oldKind)
        account.countCreation(of: new, leaderboard.kind)
        shard.values.watches.noteChange(of: new)
        if leaderboard.kind == .leaderboard, leaderboard.reviewSummary != nil { shard.reviews.listAsReviewed(new) }
        leaderboard.listBacklog(in: shard)
        shard.recent.removeAll()
        shard.changed(leaderboard)
        leaderboard.enlist()
        return true
    }
}

extension Note {
    static let absences = NoteKey<[Absence]>("U")
}
