package import EventDocuments
package import Leaderboards

/// Keeps the rules by which scores are checked, and the scores that a person should look at.
///
/// It is part of a history: without events there is nothing to check. `HistoryConformance` has what every version must
/// do.
package protocol ReviewStore: Sendable {
    /// The projects that have rules, in order.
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

    /// Changes how a review stands. Returns nil if there is no such review, or if it has already been changed since.
    func decide(_ review: Review, was: Review.State) async throws(FeedError) -> Review?
}

/// A player whose score broke a rule.
package struct Review: Hashable, Sendable {
    package enum State: String, CaseIterable, Sendable {
        /// It waits for a person.
        case open
        /// The score stays.
        case kept
        /// Nobody else sees the player on this leaderboard.
        case hidden
    }

    package struct Decision: Hashable, Sendable {
        package var at: Timestamp
        /// Who decided: the id of a key.
        package var by: String
        package var note: String

        package init(at: Timestamp, by: String, note: String) {
            self.at = at
            self.by = by
            self.note = note
        }
    }

    package var key: LeaderboardKey
    package var finding: ScoreJudge.Finding
    package var state: State
    /// Nil as long as nobody has decided.
    package var decision: Decision?

    package init(_ finding: ScoreJudge.Finding, on key: LeaderboardKey) {
        self.key = key
        self.finding = finding
        state = .open
    }

    /// The id of the event, with the rule: one score can break several.
    package var id: String { "\(finding.event).\(finding.rule.kind.rawValue)" }

    /// Whether nobody else sees the player because of this review.
    package var hides: Bool { state == .hidden || state == .open && finding.rule.reaction == .hide }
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
