package import Leaderboards
package import ShardEngine
package import ShardModel

// An optional response is a list with at most one element.

/// Asks for a leaderboard's rules, if they were ever set in its shard.
package struct ReviewRulesQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "review-rules"

    package let key: LeaderboardKey

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [[ReviewRule]] {
        try shard.reviewRules(of: key, now: now).map { [$0] } ?? []
    }

    package static let layout = Layout(Self.init, .value(\.key))
}

/// Sets a leaderboard's rules, and returns whether it did.
package struct ReviewRulesRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "review-set-rules"

    package let key: LeaderboardKey
    let rules: [ReviewRule]
    /// Migrated rules don't replace those that the shard has.
    let isMigration: Bool

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        if isMigration, try shard.reviewRules(of: key, now: record.time) != nil { return false }
        try shard.setReviewRules(rules, of: key, into: &record)
        return true
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.rules), .flag(\.isMigration))
}

/// Asks for a page of a leaderboard's reviews.
package struct ReviewsQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "review-list"

    package let key: LeaderboardKey
    let filter: ReviewFilter

    package var cost: Int { 1 + min(filter.limit, 1000) / 16 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [ScoreReview] {
        try shard.listReviews(of: key, filter, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.filter))
}

/// Decides a review, and returns it if it exists.
package struct ReviewDecisionRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "review-decide"

    package let key: LeaderboardKey
    let id: String
    let state: ScoreReview.State
    let decision: ScoreReview.Decision

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> [ScoreReview] {
        try shard.decideReview(id, state, decision, in: key, into: &record).map { [$0] } ?? []
    }

    package static let layout = Layout(Self.init, .value(\.key), .text(\.id), .value(\.state), .value(\.decision))
}

/// The same, unless the review covers other breaches than the moderator has seen.
package struct ConditionalDecisionRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "review-keep"

    let request: ReviewDecisionRequest
    let coveredCount: Int

    package var key: LeaderboardKey { request.key }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> [ScoreReview] {
        var filter = ReviewFilter()
        filter.id = request.id
        let review = try shard.listReviews(of: key, filter, now: record.time).first
        return review?.coveredCount == coveredCount ? try request.apply(to: shard, into: &record) : []
    }

    package static let layout = Layout(Self.init, .value(\.request), .count(\.coveredCount))
}

/// Migrates reviews from the history database.
package struct ReviewImportRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "review-import"

    package let key: LeaderboardKey
    let reviews: [ScoreReview]

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.reviews.importReviews(reviews, to: key, into: &record)
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.reviews))
}

/// Asks the shard of a key which leaderboards have rules or reviews.
package struct ReviewedBoardsQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "review-boards"

    /// Sent between nodes, so never reorder them.
    enum Scope: UInt8 {
        case rules, reviews, open, openInAllProjects
    }

    package struct Board: FieldCoded {
        let key: LeaderboardKey
        let openCount: Int

        package static let layout = Layout(Self.init, .value(\.key), .count(\.openCount))
    }

    package let key: LeaderboardKey
    let scope: Scope

    /// A metric asks all shards every few seconds, and must not make each of them renew its lease.
    package var options: ReadOptions { ReadOptions(relaxed: scope == .openInAllProjects) }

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

    package static let layout = Layout(Self.init, .value(\.key), .enumCase(\.scope))
}
