package import EventHistories
package import Events
import Formats
package import Leaderboards
package import ShardModel

extension ScoreJudge {
    /// Judges the scores of a leaderboard. Nil if there is none.
    package init?(
        _ rules: [ReviewRule], of key: LeaderboardKey, _ service: any LeaderboardService
    ) async throws(ServiceError) {
        let definition: LeaderboardDefinition
        do throws(ServiceError) { definition = try await service.describe(key).value.definition } catch {
            if case .refused = error { return nil }
            throw error
        }
        self.init(rules, column: definition.columns[0])
    }

    /// Asks what it takes to be in the best tenth now, if a rule needs it.
    package mutating func update(
        from service: any LeaderboardService, _ key: LeaderboardKey
    ) async throws(ServiceError) {
        guard rules.contains(where: { $0.kind == .outlier }) else { return }
        let distribution: DistributionQuestion.Answer
        do throws(ServiceError) {
            distribution = try await service.answer(DistributionQuestion(key, BoardSelector(), ReadOptions())).value
        } catch {
            // The leaderboard was deleted, or a sorted set has its name now.
            guard case .refused = error else { throw error }
            bestTenth = nil
            return
        }
        let mark = distribution.marks.first { $0.percent == 10 }
        switch distribution.total >= ReviewRule.entryCountMin ? mark?.score.value(0) : nil {
        case .integer(let number)?: bestTenth = Double(number)
        case .decimal(let number)?: bestTenth = number
        case nil: bestTenth = nil
        }
    }
}

// Reviews that are still in the history database, because the cluster has older nodes.
extension LeaderboardService {
    /// Changes how a review stands, and hides the player or shows them again. Throws errors of the service and of the
    /// store.
    ///
    /// - Parameter decision: nil if nobody has decided any more
    /// - Returns: nil if somebody else has decided since the review was read
    package func decide(
        _ review: Review, _ state: Review.State, _ decision: Review.Decision?, in store: any ReviewStore
    ) async throws -> Review? {
        var decided = review
        (decided.state, decided.decision) = (state, state == .open ? nil : decision)
        try await follow(decided, in: store)
        if let stored = try await store.decide(decided, was: review.state) { return stored }
        var query = ReviewQuery(project: review.key.project)
        query.id = review.id
        if let other = try await store.reviews(query).first { try await follow(other, in: store) }
        return nil
    }

    /// Hides the player as long as a review of the leaderboard wants it.
    private func follow(_ review: Review, in store: any ReviewStore) async throws {
        var query = ReviewQuery(project: review.key.project)
        (query.leaderboard, query.user) = (review.key.id, review.finding.user)
        let others = try await store.reviews(query).filter { $0.id != review.id }
        try await setHidden(review.hides || others.contains(where: \.hides), review)
    }

    /// Hides the player of a review, or shows them again. Does nothing if they are gone.
    package func setHidden(_ isHidden: Bool, _ review: Review) async throws(ServiceError) {
        guard let user = UserName.decoded(Array(review.finding.user.utf8)) else { return }
        do throws(ServiceError) { _ = try await setHidden(isHidden, review.key, user: user) } catch {
            if error == .refused(.unknownUser) || error == .refused(.unknownLeaderboard) { return }
            // A sorted set may have taken the name of the deleted leaderboard.
            guard case .refused = error, try await describe(review.key).value.definition.isPlainSet else { throw error }
        }
    }
}
