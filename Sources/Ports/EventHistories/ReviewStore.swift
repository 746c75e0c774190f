package import Events
package import Leaderboards
package import ShardModel

/// The rules and reviews that 0.2.0 kept in the history database, until they have migrated to their leaderboards.
package protocol ReviewStore: Sendable {
    /// The projects that have rules or reviews, in order.
    func reviewedProjects() async throws(FeedError) -> [String]

    /// The rules of one project. It doesn't matter whether those of others can be read.
    func reviewRules(of project: String) async throws(FeedError) -> [LeaderboardKey: [ReviewRule]]

    /// Deletes rules that have migrated.
    func removeReviewRules(of key: LeaderboardKey) async throws(FeedError)

    /// The place up to which a project's events were checked.
    func reviewPlace(of project: String) async throws(FeedError) -> EventPlace

    /// The reviews of a project, the latest first.
    func reviews(_ query: ReviewQuery) async throws(FeedError) -> [Review]

    /// Deletes reviews that have migrated.
    func remove(_ reviews: [Review]) async throws(FeedError)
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
    /// How many scores keeping it accepts.
    package private(set) var breachCount = 1
    private var isLifted = false

    package init(_ stored: ScoreReview, on key: LeaderboardKey) {
        self.init(stored.finding, on: key)
        (state, decision, isLifted, isStruck) = (stored.state, stored.decision, stored.isLifted, stored.isStruck)
        breachCount += stored.coveredCount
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
