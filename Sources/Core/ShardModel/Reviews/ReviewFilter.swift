package import Leaderboards

/// Selects a page of a leaderboard's reviews, newest first. In bytes: the properties in order, optionals after a flag.
package struct ReviewFilter: ByteCoded {
    package var id: String?
    package var state: ScoreReview.State?
    package var user: [UInt8]?
    /// The last review of the previous page.
    package var after: (at: Timestamp, id: String)?
    package var limit = 100

    package init() {}

    package func admits(_ review: ScoreReview) -> Bool {
        if let id, id != review.id { return false }
        if let state, state != review.state { return false }
        if let user, user != review.user { return false }
        return after.map { (review.at, review.id) < ($0.at, $0.id) } ?? true
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeOptional(id)
        writer.writeOptional(value: state)
        writer.writeOptional(user)
        writer.writeOptional(after?.at)
        if let after { writer.writeRun(after.id) }
        writer.writeCount(limit)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        id = try reader.readOptionalString()
        state = try reader.readOptionalValue()
        user = try reader.readOptionalArray()
        if let at = try reader.readOptionalTime() { after = (at, try reader.readString()) }
        limit = try reader.readCount()
    }
}

/// What a shard knows about a leaderboard's reviews without loading it.
package struct ReviewSummary: Hashable, FieldCoded {
    package let hasRules: Bool
    package let hasReviews: Bool
    package let openCount: Int

    package init(hasRules: Bool, hasReviews: Bool, openCount: Int) {
        (self.hasRules, self.hasReviews, self.openCount) = (hasRules, hasReviews, openCount)
    }

    package static let layout = Layout(Self.init, .flag(\.hasRules), .flag(\.hasReviews), .count(\.openCount))
}
