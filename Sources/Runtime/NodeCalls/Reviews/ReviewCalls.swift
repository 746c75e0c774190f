package import Leaderboards
package import ShardEngine
package import ShardModel

// In bytes, each call has its properties in order. An optional response is a list with at most one element.

/// Asks for a leaderboard's rules, if they were ever set in its shard.
package struct ReviewRulesQuestion: LeaderboardQuestion {
    package typealias Answer = [[ReviewRule]]
    package static let operation: PeerOperation = "review-rules"

    package let key: LeaderboardKey

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [[ReviewRule]] {
        try shard.reviewRules(of: key, now: now).map { [$0] } ?? []
    }
}

extension ReviewRulesQuestion {
    package func write(to writer: inout ByteWriter) { key.write(to: &writer) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { key = try reader.readValue() }
}

/// Sets a leaderboard's rules, and returns whether it did.
package struct ReviewRulesRequest: LeaderboardChange {
    package typealias Answer = PeerFlag
    package static let operation: PeerOperation = "review-set-rules"

    package let key: LeaderboardKey
    let rules: [ReviewRule]
    /// Migrated rules don't replace those that the shard has.
    let isMigration: Bool

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> PeerFlag
    {
        if isMigration, try shard.reviewRules(of: key, now: record.time) != nil { return PeerFlag(false) }
        try shard.setReviewRules(rules, of: key, into: &record)
        return PeerFlag(true)
    }
}

extension ReviewRulesRequest {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        rules.write(to: &writer)
        writer.write(flag: isMigration)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(key: try reader.readValue(), rules: try reader.readValue(), isMigration: try reader.readFlag())
    }
}

/// Asks for a page of a leaderboard's reviews.
package struct ReviewsQuestion: LeaderboardQuestion {
    package typealias Answer = [ScoreReview]
    package static let operation: PeerOperation = "review-list"

    package let key: LeaderboardKey
    let filter: ReviewFilter

    package var cost: Int { 1 + min(filter.limit, 1000) / 16 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [ScoreReview] {
        try shard.reviews(of: key, filter, now: now)
    }
}

extension ReviewsQuestion {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        filter.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(key: try reader.readValue(), filter: try reader.readValue())
    }
}

/// Decides a review, and returns it if it exists.
package struct ReviewDecisionRequest: LeaderboardChange {
    package typealias Answer = [ScoreReview]
    package static let operation: PeerOperation = "review-decide"

    package let key: LeaderboardKey
    let id: String
    let state: ScoreReview.State
    let decision: ScoreReview.Decision

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> [ScoreReview]
    {
        try shard.decideReview(id, state, decision, in: key, into: &record).map { [$0] } ?? []
    }
}

extension ReviewDecisionRequest {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(id)
        state.write(to: &writer)
        decision.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(
            key: try reader.readValue(), id: try reader.readString(), state: try reader.readValue(),
            decision: try reader.readValue())
    }
}

/// Migrates reviews from the history database.
package struct ReviewImportRequest: LeaderboardChange {
    package typealias Answer = PeerNothing
    package static let operation: PeerOperation = "review-import"

    package let key: LeaderboardKey
    let reviews: [ScoreReview]

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> PeerNothing
    {
        try shard.importReviews(reviews, to: key, into: &record)
        return PeerNothing()
    }
}

extension ReviewImportRequest {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        reviews.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(key: try reader.readValue(), reviews: try reader.readValue())
    }
}

/// Asks the shard of a key which leaderboards have rules or reviews.
package struct ReviewedBoardsQuestion: LeaderboardQuestion {
    package typealias Answer = [Board]
    package static let operation: PeerOperation = "review-boards"

    /// Sent between nodes, so never reorder them.
    enum Scope: UInt8 {
        case rules, reviews, open, openInAllProjects
    }

    package struct Board: PeerMessage {
        let key: LeaderboardKey
        let openCount: Int
    }

    package let key: LeaderboardKey
    let scope: Scope

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [Board] {
        shard.reviewSummaries(of: scope == .openInAllProjects ? nil : key.project).compactMap { key, summary in
            let isWanted =
                switch scope {
                case .rules: summary.hasRules
                case .reviews: summary.hasReviews
                case .open, .openInAllProjects: summary.openCount > 0
                }
            return isWanted ? Board(key: key, openCount: summary.openCount) : nil
        }
    }
}

extension ReviewedBoardsQuestion {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.write(scope.rawValue)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try reader.readValue()
        guard let scope = Scope(rawValue: try reader.read()) else { throw .invalid("scope") }
        self.scope = scope
    }
}

extension ReviewedBoardsQuestion.Board {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeCount(openCount)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(key: try reader.readValue(), openCount: try reader.readCount())
    }
}
