import ControlPlane
import EventDocuments
package import Feeds
import Leaderboards
import NodeCalls
package import ShardModel

extension LeaderboardActions {
    /// The checks that `setReviewRules` makes, for a trial of the rules.
    package func check(_ rules: [ReviewRule], of id: String, by principal: Principal) async throws {
        let definition = try await service.describe(principal.authorize(id)).value.definition
        // The history can't be asked about a key with a zero byte, even without rules.
        guard definition.isPlainSet, !rules.isEmpty || id.utf8.contains(0) else { return }
        let problem = DefinitionProblem(field: "rules", code: "invalid_value", message: ReviewRule.notForPlainSets)
        throw ServiceError.refused(.invalidDefinition([problem]))
    }

    /// Returns the previous rules.
    @discardableResult
    package func setReviewRules(
        _ rules: [ReviewRule], of id: String, by principal: Principal
    ) async throws -> [ReviewRule] {
        let key = try principal.authorize(id)
        try await check(rules, of: id, by: principal)
        let previous = try await reviewQueue.rules(of: key)
        if rules == previous { return previous }
        try await audited("review.rules", id, by: principal, if: { _ in Set(rules) != Set(previous) }) {
            try await reviewQueue.setRules(rules, of: key)
        }
        return previous
    }

    /// Keeps a suspicious score, hides its player, or reopens the review.
    @discardableResult
    package func decide(
        review id: String, _ state: Review.State, note: String = "", by principal: Principal
    ) async throws -> Review {
        try principal.authorize()
        var query = ReviewQuery(project: principal.project.text)
        query.id = id
        guard !id.utf8.contains(0), let review = try await reviewQueue.reviews(query).first else {
            // A restricted key must not learn which reviews other leaderboards have.
            try principal.authorizeAllLeaderboards()
            throw ActionError.unknownReview(id)
        }
        let key = try principal.authorize(review.key.id)
        let decision = Review.Decision(at: clock.now(), by: principal.name, note: note)
        let action = state == .open ? "review.reopen" : state == .kept ? "review.keep" : "review.hide"
        func isChange(_ decided: Review) -> Bool {
            if state != review.state || decided.hides != review.hides { return true }
            return decided.decision?.by != review.decision?.by || decided.decision?.note != review.decision?.note
        }
        let player = EventDocument.name(of: review.finding.user)
        return try await audited(action, key.id, player: player, by: principal, if: isChange) {
            guard let decided = try await reviewQueue.decide(review, state, decision) else {
                throw ActionError.decidedConcurrently
            }
            return decided
        }
    }
}
