package import Events
package import Leaderboards
package import ShardModel

/// The rules and reviews that earlier releases keep in the history database.
///
/// They stay here while a cluster has older nodes, and then migrate to their leaderboards.
package protocol ReviewStore: Sendable {
    /// The projects that have rules or reviews, in order.
    func reviewedProjects() async throws(FeedError) -> [String]

    /// The rules of one project. It doesn't matter whether those of others can be read.
    func reviewRules(of project: String) async throws(FeedError) -> [LeaderboardKey: [ReviewRule]]

    /// Replaces the rules of a leaderboard. None ends its checks. The first rules of a project count for scores from now
    /// on.
    func setReviewRules(_ rules: [ReviewRule], of key: LeaderboardKey) async throws(FeedError)

    /// The place up to which a project's events were checked.
    func reviewPlace(of project: String) async throws(FeedError) -> EventPlace

    /// Stores what was found between two places, together with the new one. Leaves out what is there already: a player
    /// is reviewed once for each rule of a leaderboard.
    ///
    /// Returns false, and stores nothing, if the place isn't `start` any more: another node was faster.
    func store(
        _ reviews: [Review], of project: String, from start: EventPlace, to end: EventPlace
    ) async throws(FeedError) -> Bool

    /// The reviews of a project, the latest first.
    func reviews(_ query: ReviewQuery) async throws(FeedError) -> [Review]

    /// Deletes reviews that have migrated.
    func remove(_ reviews: [Review]) async throws(FeedError)

    /// Changes how a review stands. Returns nil if there is no such review, or if it has already been changed since.
    func decide(_ review: Review, was: Review.State) async throws(FeedError) -> Review?
}

/// A player whose score broke a rule.
package struct Review: Hashable, Sendable {
    package typealias State = ScoreReview.State
    package typealias Decision = ScoreReview.Decision

    package var key: LeaderboardKey
    package var finding: ScoreJudge.Finding
    package var state: State
    /// Nil as long as nobody has decided.
    package var decision: Decision?
    package private(set) var isStruck = false
    private var isLifted = false

    package init(_ stored: ScoreReview, on key: LeaderboardKey) {
        self.init(stored.finding, on: key)
        (state, decision, isLifted, isStruck) = (stored.state, stored.decision, stored.isLifted, stored.isStruck)
    }

    package init(_ finding: ScoreJudge.Finding, on key: LeaderboardKey) {
        self.key = key
        self.finding = finding
        state = .open
    }

    /// The id of the score, with the rule: one score can break several.
    package var id: String { "\(finding.event).\(finding.rule.kind.rawValue)" }

    /// Whether nobody else sees the player because of this review.
    package var hides: Bool { !isLifted && (state == .hidden || state == .open && finding.rule.reaction == .hide) }
}

package struct ReviewQuery: Sendable {
    package var project: String
    package var id: String?
    package var state: Review.State?
    package var leaderboard: String?
    package var user: String?
    /// The last review of the page before.
    package var after: (at: Timestamp, id: String)?
    package var limit = 100

    package init(project: String) { self.project = project }
}
