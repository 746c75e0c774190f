package import Leaderboards

/// A player's score, and whether it is struck: run user, the score, optional i64 time.
package struct PlayerScore: Hashable, ByteCoded {
    /// Maximum number of struck scores of one player on one leaderboard.
    package static let strikeCountMax = 1000

    package var user: [UInt8]
    package var score: RecordedScore
    package var struckAt: Timestamp?

    package init(user: [UInt8], score: RecordedScore, struckAt: Timestamp? = nil) {
        (self.user, self.score, self.struckAt) = (user, score, struckAt)
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(user)
        score.write(to: &writer)
        writer.writeOptional(struckAt)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        user = try reader.readArray()
        score = try reader.readValue()
        struckAt = try reader.readOptionalTime()
    }
}
