package import Leaderboards

/// The season of a tournament, and one user's standing in it.
package struct TournamentStanding: Hashable, Sendable {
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
}

extension TournamentStanding: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(window)
        writer.writeRun(season)
        writer.write(start.milliseconds)
        writer.write(endOfJoining.milliseconds)
        writer.write(endOfPlay.milliseconds)
        writer.writeCount(playerCount)
        writer.writeCount(cohortCount)
        writer.writeOptional(joinedAt)
        writer.writeOptional(league)
        writer.writeOptional(count: cohort)
        writer.writeCount(usedAttempts)
        writer.writeOptional(count: attemptsLeft)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        window = try reader.readString()
        season = try reader.readString()
        start = try reader.readTime()
        endOfJoining = try reader.readTime()
        endOfPlay = try reader.readTime()
        playerCount = try reader.readCount()
        cohortCount = try reader.readCount()
        joinedAt = try reader.readOptionalTime()
        league = try reader.readOptionalString()
        cohort = try reader.readOptionalCount()
        usedAttempts = try reader.readCount()
        attemptsLeft = try reader.readOptionalCount()
    }
}
