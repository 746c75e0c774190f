import ShardModel

/// Operation 69, which follows a submission and gives its attachment to the entries that it has set. The attachment is
/// the staged parts of `upload`, if there are any, and then `rest`. A target is the leaderboard or a level.
struct AttachOperation: LeaderboardOperation, FieldCoded {
    var tag: OperationTag { .attach }
    struct Target: FieldCoded {
        let leaderboard: UInt32
        let rankings: [SeasonName]

        static let layout = Layout(Self.init, .fixed(\.leaderboard), .value(\.rankings))
    }

    let leaderboard: UInt32
    let user: [UInt8]
    let upload: UInt64
    let rest: [UInt8]
    let targets: [Target]

    static let layout = Layout(
        Self.init, .fixed(\.leaderboard), .bytes(\.user), .fixed(\.upload), .bytes(\.rest), .value(\.targets))
}
