package import Leaderboards

/// A player's score, and whether it is struck.
package struct PlayerScore: Hashable, FieldCoded {
    /// Maximum number of struck scores of one player on one leaderboard.
    package static let strikeCountMax = 1000

    package var user: [UInt8]
    package var score: RecordedScore
    package var struckAt: Timestamp?

    package init(user: [UInt8], score: RecordedScore, struckAt: Timestamp? = nil) {
        (self.user, self.score, self.struckAt) = (user, score, struckAt)
    }

    package static let layout = Layout(Self.init, .bytes(\.user), .value(\.score), .optionalTime(\.struckAt))
}
