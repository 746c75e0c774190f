package import Leaderboards
import RankTrees
package import ShardModel

// Rules and reviews, as moderators read and change them.
extension Shard {
    /// Nil if they were never set in the shard.
    package func reviewRules(of key: LeaderboardKey, now: Timestamp) throws(Refusal) -> [ReviewRule]? {
        let leaderboard = try resident(key, at: max(now, time))
        return leaderboard.isPlainSet
            ? leaderboard.adopted?.adoption?.rules ?? [] : leaderboard.members.notes.reviewRules
    }

    package func setReviewRules(_ rules: [ReviewRule], of key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal)
    {
        if try reviewRules(of: key, now: record.time) == rules { return }
        let leaderboard = try reviewable(key, at: record.time)
        carryOut(ReviewRulesOperation(leaderboard: leaderboard.number, rules: rules), into: &record)
    }

    /// Newest first.
    package func reviews(of key: LeaderboardKey, _ filter: ReviewFilter, now: Timestamp) throws(Refusal)
        -> [ScoreReview]
    {
        if moderation(of: key) != nil { return filter.page(of: reviews(ofSet: key)) }
        return try resident(key, at: max(now, time)).members.notes.reviews(matching: filter)
    }

    /// The leaderboards with rules or reviews, of one project or all, including those on disk. In no order.
    package func reviewSummaries(of project: String?) -> [(key: LeaderboardKey, summary: ReviewSummary)] {
        var found: [(key: LeaderboardKey, summary: ReviewSummary)] = []
        for key in project.map({ Array(reviewed[$0] ?? []) }) ?? Array(reviewed.values.joined()) {
            let summary: ReviewSummary? =
                switch numbers[key].flatMap({ leaderboards[$0] }) {
                case .resident(let leaderboard): leaderboard.reviewSummary
                case .stored(let stored): stored.reviews
                case nil: nil
                }
            if let summary { found.append((key, summary)) } else { reviewed[key.project]?.remove(key) }
        }
        return found + setReviewSummaries(of: project)
    }

    /// Returns the review afterwards, or nil if there is none with the id.
    package func decideReview(
        _ id: String, _ state: ScoreReview.State, _ decision: ScoreReview.Decision, in key: LeaderboardKey,
        into record: inout RecordBuilder
    ) throws(Refusal) -> ScoreReview? {
        if moderation(of: key) != nil { return try decideReview(id, state, decision, inSet: key, &record) }
        let leaderboard = try reviewable(key, at: record.time)
        let members = leaderboard.members
        guard var review = members.notes.review(id) else { return nil }
        (review.state, review.decision, review.isLifted) = (state, state == .open ? nil : decision, false)
        review.outlivedBan = false
        if review.hides, leaderboard.localMarks(of: review.user) == 0, members.marks.count >= Self.hiddenCountMax {
            throw Self.tooManyHidden
        }
        log(.store, review, in: leaderboard, &record)
        updateHiding(of: review.user, in: leaderboard, &record)
        if review.rule.kind == .pace, let member = review.user.withUnsafeBytes({ members.table.find($0) }) {
            members.reviews?.checker?.pace?.reset(member)
        }
        settleResults(of: leaderboard, into: &record)
        return review
    }

    /// Takes over reviews from the history database, without changing who is visible. Idempotent.
    package func importReviews(_ reviews: [ScoreReview], to key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let leaderboard = try reviewable(key, at: record.time)
        // Earlier ones belong to a deleted leaderboard with the same id.
        for var review in reviews where review.at >= leaderboard.createdAt {
            guard leaderboard.members.notes.review(review.id) == nil else { continue }
            if record.isFull { throw record.putOff() }
            review.isLifted = review.hides && leaderboard.localMarks(of: review.user) == 0
            log(.store, review, in: leaderboard, &record)
            // These reviews hid their players with an ordinary ban.
            if review.hides { updateHiding(of: review.user, isBanned: false, in: leaderboard, &record) }
        }
    }

    /// Stops a player's reviews from hiding them, unless the request lifts a ban or repeats one that did.
    /// The caller updates the marks.
    func liftReviews(of user: [UInt8], isBanned: Bool, in leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        for var review in leaderboard.members.notes.reviews(of: user) where review.hides && !review.outlivedBan {
            (review.isLifted, review.outlivedBan) = (!isBanned, isBanned)
            log(.store, review, in: leaderboard, &record)
        }
    }

    /// The marks go with the member.
    func eraseReviews(of user: [UInt8], in leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        for var review in leaderboard.members.notes.reviews(of: user) {
            review.decision = nil
            log(.remove, review, in: leaderboard, &record)
        }
    }

    func log(
        _ change: ReviewOperation.Change, _ review: ScoreReview, in leaderboard: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        carryOut(ReviewOperation(leaderboard: leaderboard.number, change: change, review: review), into: &record)
    }

    func listAsReviewed(_ key: LeaderboardKey) {
        if !key.kind.isInTrash { reviewed[key.project, default: []].insert(key) }
    }

    private func reviewable(_ key: LeaderboardKey, at now: Timestamp) throws(Refusal) -> Leaderboard {
        let leaderboard = try resident(key, at: now)
        if leaderboard.isPlainSet { throw .objection(.plainSet) }
        if leaderboard.kind.isPart { throw .unknownLeaderboard }
        return leaderboard
    }
}
