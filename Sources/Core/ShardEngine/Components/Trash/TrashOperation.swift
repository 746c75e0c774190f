import Leaderboards
import ShardModel

/// Operation 60, moves a leaderboard or a level into the trash or out of it. The prefix is that of its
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

extension Note {
    static let absences = NoteKey<[Absence]>("U")
}
