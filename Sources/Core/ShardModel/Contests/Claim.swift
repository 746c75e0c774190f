package import Leaderboards

/// The reward of one player in one season. Stored when it is claimed, and then never changed.
package struct Claim: Hashable, Sendable {
    package var reward: Reward
    /// In their cohort, if there is one.
    package var rank: Int
    /// Nil while it isn't claimed.
    package var claimedAt: Timestamp?
    /// By which a retry is told from a second claim.
    package var requestKey: [UInt8]?

    package init(reward: Reward, rank: Int, claimedAt: Timestamp? = nil, requestKey: [UInt8]? = nil) {
        (self.reward, self.rank, self.claimedAt, self.requestKey) = (reward, rank, claimedAt, requestKey)
    }
}

/// Winners of a season, in the order of its ranking.
package struct RewardPage: Hashable, Sendable {
    package struct Winner: Hashable, Sendable {
        package var user: [UInt8]
        package var claim: Claim

        package init(user: [UInt8], claim: Claim) { (self.user, self.claim) = (user, claim) }
    }

    package var season: String?
    /// If not, these are the winners if the season ended now.
    package var isFinal = false
    package var winners: [Winner] = []
    /// The place in the ranking from which there may be more.
    package var next: Int?

    package init() {}
}

extension Claim: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        reward.write(to: &writer)
        writer.writeCount(rank)
        writer.writeOptional(claimedAt)
        writer.writeOptional(requestKey)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        reward = try reader.readValue()
        rank = try reader.readCount()
        claimedAt = try reader.readOptionalTime()
        requestKey = try reader.readOptionalArray()
    }
}

extension RewardPage: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeOptional(season)
        writer.write(flag: isFinal)
        winners.write(to: &writer)
        writer.writeOptional(count: next)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        season = try reader.readOptionalString()
        isFinal = try reader.readFlag()
        winners = try reader.readValue()
        next = try reader.readOptionalCount()
    }
}

extension RewardPage.Winner: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(user)
        claim.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        user = try reader.readArray()
        claim = try reader.readValue()
    }
}
