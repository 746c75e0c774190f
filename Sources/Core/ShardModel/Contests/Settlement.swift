package import Leaderboards

// These values are stored as their properties in order, as `ByteWriter+Values.swift` writes them.

/// When and why a season's rewards became payable.
package struct Settlement: Hashable, Sendable {
    /// Stored, so never reuse a number.
    package enum Cause: UInt8, Sendable, ByteCodedCase {
        case closing, reviews, moderator

        package var name: String {
            switch self {
            case .closing: "closing"
            case .reviews: "reviews"
            case .moderator: "moderator"
            }
        }
    }

    /// By the leaderboard's clock.
    package var at: Timestamp
    package var cause: Cause

    package init(at: Timestamp, cause: Cause) { (self.at, self.cause) = (at, cause) }
}

/// A season and its top places at the moment of its settlement.
package struct SettledSeason: Hashable, Sendable {
    package struct Winner: Hashable, Sendable {
        package var user: [UInt8]
        package var rank: Int
        package var score: Score
        package var cohort: Int?
        package var reward: String?
    }

    package var window: String
    package var season: String
    package var settlement: Settlement
    package var playerCount: Int
    package var first: [Winner]

    package init(
        window: String, season: String, _ settlement: Settlement, playerCount: Int, first: [SeasonResult.Place]
    ) {
        (self.window, self.season, self.settlement, self.playerCount) = (window, season, settlement, playerCount)
        self.first = first.map {
            Winner(user: $0.user, rank: $0.rank, score: $0.score, cohort: $0.cohort, reward: $0.reward?.name)
        }
    }
}

/// A claim that a moderator has replaced with a better one.
package struct ClaimUpgrade: Hashable, Sendable {
    package var claim: Claim
    package var replaced: Claim

    package init(_ claim: Claim, replacing replaced: Claim) { (self.claim, self.replaced) = (claim, replaced) }
}

extension Settlement: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.write(at.milliseconds)
        cause.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        at = try reader.readTime()
        cause = try reader.readValue()
    }
}

extension SettledSeason: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(window)
        writer.writeRun(season)
        settlement.write(to: &writer)
        writer.writeCount(playerCount)
        first.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        window = try reader.readString()
        season = try reader.readString()
        settlement = try reader.readValue()
        playerCount = try reader.readCount()
        first = try reader.readValue()
    }
}

extension SettledSeason.Winner: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(user)
        writer.writeCount(rank)
        score.write(to: &writer)
        writer.writeOptional(count: cohort)
        writer.writeOptional(reward)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        user = try reader.readArray()
        rank = try reader.readCount()
        score = try reader.readValue()
        cohort = try reader.readOptionalCount()
        reward = try reader.readOptionalString()
    }
}

extension ClaimUpgrade: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        claim.write(to: &writer)
        replaced.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        claim = try reader.readValue()
        replaced = try reader.readValue()
    }
}
