import Leaderboards
import ShardModel

// A review also stands for its player's lesser breaches of the rule. Once its score is struck, keeping it must excuse
// neither those nor later ones.
extension Reviews {
    /// Marks the reviews of a score that was just struck, and opens one for the best breach that each stood for.
    ///
    /// - Parameter scores: the player's known scores that aren't struck
    func passOnReviews(
        of target: RecordedScore, among scores: [RecordedScore], by user: [UInt8], in leaderboard: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        let value = target.reviewedValue(in: leaderboard.rules.first)
        let own = leaderboard.members.notes.reviews(of: user).filter {
            $0.rule.kind != .pace && $0.isAbout(value) && $0.isOnLevels(of: target)
        }
        if own.isEmpty { return }
        for var review in own {
            review.isStruck = true
            log(.store, review, in: leaderboard, &record)
        }
        let remaining = scores.filter { $0.removedAt != Timestamp(milliseconds: .min) }
        for review in own { addSuccessor(of: review, among: remaining, in: leaderboard, &record) }
        updateHiding(of: user, in: leaderboard, &record)
    }

    private func addSuccessor(
        of review: ScoreReview, among scores: [RecordedScore], in leaderboard: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        let column = leaderboard.rules.first
        let isAscending = column.order == .ascending
        let earlier = leaderboard.members.notes.reviews(of: review.user).filter { $0.rule.kind == review.rule.kind }
        var breaches: [(value: Column.Value, at: Timestamp, levels: [FeedEvent.Dimension])] = []
        for score in scores where !review.rule.kind.compares || review.isOnLevels(of: score) {
            let value = score.reviewedValue(in: column)
            var finding = RuleChecker.Finding(rule: review.rule, score: value, reference: review.reference)
            if !review.levels.isEmpty { finding.levels = score.levels }
            guard review.rule.isBroken(by: value.double, reference: review.reference.double, isAscending: isAscending),
                !earlier.contains(where: { $0.isAbout(value) && $0.isOnLevels(of: score) }),
                !earlier.contains(where: { $0.covers(finding, in: column) })
            else { continue }
            breaches.append((value, score.receivedAt, finding.levels))
        }
        let values = breaches.map(\.value.double)
        guard let value = isAscending ? values.min() : values.max(), let index = values.firstIndex(of: value) else {
            return
        }
        let best = breaches.remove(at: index)
        var next = ScoreReview(review.origin, user: review.user, at: best.at, rule: review.rule, score: best.value)
        (next.reference, next.levels) = (review.reference, best.levels)
        for breach in breaches where column.operator == .sum || breach.levels != best.levels {
            next.cover(breach.value, in: column)
        }
        number(&next, like: review, among: earlier, in: leaderboard)
        add(next, after: earlier, in: leaderboard, &record)
    }
}

extension RecordedScore {
    /// The value that `RuleChecker` checked.
    fileprivate func reviewedValue(in column: Column) -> Column.Value {
        (self.override == .sum && column.operator != .sum ? result : score).value(0)
    }
}

extension ScoreReview {
    /// Earlier releases didn't store a review's levels.
    fileprivate func isOnLevels(of score: RecordedScore) -> Bool { levels.isEmpty || levels == score.levels }

    fileprivate func isAbout(_ value: Column.Value) -> Bool {
        !isStruck && score.double == value.double
    }
}
