import ControlPlane
package import EventDocuments
package import Feeds
import Leaderboards
import NodeCalls
import ShardModel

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
        let previous = try await history().reviewRules(of: key.project)[key] ?? []
        try await history().setReviewRules(rules, of: key)
        if Set(rules) != Set(previous) { await record("review.rules", id, by: principal) }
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
        guard !id.utf8.contains(0), let review = try await history().reviews(query).first else {
            // A restricted key must not learn which reviews other leaderboards have.
            try principal.authorizeAllLeaderboards()
            throw ActionError.unknownReview(id)
        }
        let key = try principal.authorize(review.key.id)
        let decision = Review.Decision(at: clock.now(), by: principal.name, note: note)
        guard let decided = try await service.decide(review, state, decision, in: history()) else {
            throw ActionError.decidedConcurrently
        }
        if state != review.state || decided.decision?.by != review.decision?.by
            || decided.decision?.note != review.decision?.note
        {
            let action = state == .open ? "review.reopen" : state == .kept ? "review.keep" : "review.hide"
            await record(action, key.id, player: EventDocument.name(of: review.finding.user), by: principal)
        }
        return decided
    }
}
