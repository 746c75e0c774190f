package import Leaderboards
package import ShardModel

// Reviews as moderators read and decide them. Those of an adopted set belong to its key, and the others to their leaderboard.

extension Shard {
    /// Nil if they were never set in the
    package func reviewRules(of key: LeaderboardKey, now: Timestamp) throws(Refusal) -> [ReviewRule]? {
        let leaderboard = try resident(key, at: max(now, time))
        return leaderboard.isPlainSet
            ? leaderboard.adopted?.adoption?.rules ?? [] : leaderboard.members.notes.reviewRules
    }

    package func setReviewRules(_ rules: [ReviewRule], of key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal)
    {
        if try reviewRules(of: key, now: record.time) == rules { return }
        let leaderboard = try reviews.reviewable(key, at: record.time)
        carryOut(ReviewRulesOperation(leaderboard: leaderboard.number, rules: rules), into: &record)
    }

    /// Newest first.
    package func listReviews(of key: LeaderboardKey, _ filter: ReviewFilter, now: Timestamp) throws(Refusal)
        -> [ScoreReview]
    {
        if adoptions.moderation(of: key) != nil { return filter.page(of: adoptions.reviews(ofSet: key)) }
        return try resident(key, at: max(now, time)).members.notes.reviews(matching: filter)
    }

    /// Returns the review afterwards, or nil if there is none with the id. Settles the results that waited for it.
    package func decideReview(
        _ id: String, _ state: ScoreReview.State, _ decision: ScoreReview.Decision, in key: LeaderboardKey,
        into record: inout RecordBuilder
    ) throws(Refusal) -> ScoreReview? {
        if adoptions.moderation(of: key) != nil {
            return try adoptions.decideReview(id, state, decision, inSet: key, &record)
        }
        guard let review = try reviews.decide(id, state, decision, in: key, into: &record) else { return nil }
        if let leaderboard = inMemory(key) { results.settleResults(of: leaderboard, into: &record) }
        return review
    }

    /// The leaderboards and sets with rules or reviews, of one project or all, including those on disk. In no order.
    package func reviewSummaries(of project: String?) -> [(key: LeaderboardKey, summary: ReviewSummary)] {
        reviews.summaries(of: project) + adoptions.setReviewSummaries(of: project)
    }
}
