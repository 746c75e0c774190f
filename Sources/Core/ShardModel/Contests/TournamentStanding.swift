package import Leaderboards

/// The season of a tournament, and one user's standing in it.
package struct TournamentStanding: Hashable, FieldCoded {
    package var window: String
    package var season: String
    package var start: Timestamp
    package var endOfJoining: Timestamp
    /// For this user, if they have joined.
    package var endOfPlay: Timestamp
    package var playerCount: Int
    package var cohortCount: Int

    package var joinedAt: Timestamp?
    /// Before joining: the one that they would play in.
    package var league: String?
    package var cohort: Int?
    package var usedAttempts = 0
    package var attemptsLeft: Int?

    package init(
        window: String, season: String, start: Timestamp, endOfJoining: Timestamp, endOfPlay: Timestamp,
        playerCount: Int, cohortCount: Int, joinedAt: Timestamp?, league: String?, cohort: Int?, usedAttempts: Int,
        attemptsLeft: Int?
    ) {
        (self.window, self.season, self.start) = (window, season, start)
        (self.endOfJoining, self.endOfPlay) = (endOfJoining, endOfPlay)
        (self.playerCount, self.cohortCount) = (playerCount, cohortCount)
        (self.joinedAt, self.league, self.cohort) = (joinedAt, league, cohort)
        (self.usedAttempts, self.attemptsLeft) = (usedAttempts, attemptsLeft)
    }

    package static let layout = Layout(
        Self.init, .text(\.window), .text(\.season), .time(\.start), .time(\.endOfJoining), .time(\.endOfPlay),
        .count(\.playerCount), .count(\.cohortCount), .optionalTime(\.joinedAt), .optionalText(\.league),
        .optionalCount(\.cohort), .count(\.usedAttempts), .optionalCount(\.attemptsLeft))
}
