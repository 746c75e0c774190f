import ShardModel

// Operation 52, sets or removes a member's entry in a season, which may be sealed, or else in the all-time ranking.
//
// `earlierTieCount` entries with the same score and time count as earlier. `content` is the ranking's hash afterwards.
struct RewriteOperation: LeaderboardOperation, FieldCoded {
    var tag: OperationTag { .rewrite }
    let leaderboard: UInt32
    let season: SeasonName?
    let user: [UInt8]
    let entry: StoredEntry?
    let earlierTieCount: Int?
    let content: ContentHash

    static let layout = Layout(
        Self.init, .fixed(\.leaderboard), .optional(\.season), .bytes(\.user), .optional(\.entry),
        .optional(\.earlierTieCount, of: .count(\.self)), .value(\.content))
}
