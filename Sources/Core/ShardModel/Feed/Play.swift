package import Leaderboards

/// A submitted score as analytics count it. There is one for every score, also if the project keeps no event of it.
package struct Play: Hashable, Sendable {
    package var key: LeaderboardKey
    package var user: [UInt8]
    /// The time of the record.
    package var arrivedAt: Timestamp
    package var reachedAt: Timestamp
    /// Whether an entry changed, in the all-time ranking or in a season.
    package var isChange: Bool
    /// Whether the user had no entry on the leaderboard.
    package var isFirst: Bool

    package init(
        _ key: LeaderboardKey, user: [UInt8], arrivedAt: Timestamp, reachedAt: Timestamp, isChange: Bool, isFirst: Bool
    ) {
        self.key = key
        self.user = user
        self.arrivedAt = arrivedAt
        self.reachedAt = reachedAt
        self.isChange = isChange
        self.isFirst = isFirst
    }
}
