package import EventHistories
import Events
package import Leaderboards
package import ShardModel

extension SQLHistory: ReviewStore {
    package func reviewedProjects() async throws(FeedError) -> [String] {
        let statement = "SELECT project FROM history_rules UNION SELECT project FROM history_reviews ORDER BY project"
        return try await select(statement) { row throws(SQLError) in try row.text() }
    }

    package func reviewRules(of project: String) async throws(FeedError) -> [LeaderboardKey: [ReviewRule]] {
        let statement = "SELECT leaderboard, rules FROM history_rules WHERE project = $1"
        let rules = try await select(statement, [.text(project)]) { row throws(SQLError) in
            (LeaderboardKey(project: project, id: try row.text()), try ReviewRule.all(in: try row.text()))
        }
        return Dictionary(rules) { $1 }
    }

    package func removeReviewRules(of key: LeaderboardKey) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            _ = try connection.run(
                "DELETE FROM history_rules WHERE project = $1 AND leaderboard = $2", .text(key.project), .text(key.id))
        }
    }

    package func reviewPlace(of project: String) async throws(FeedError) -> EventPlace {
        let statement = "SELECT turn, number FROM history_review_places WHERE project = $1"
        return try await select(statement, [.text(project)]) { row throws(SQLError) in try row.place() }.first ?? .start
    }

    package func reviews(_ query: ReviewQuery) async throws(FeedError) -> [Review] {
        // Only the conditions that there are, so that an index serves each.
        var filter = SQLFilter(condition: "project = $1", values: [.text(query.project)])
        if let id = query.id { filter.add("id = ?", .text(id)) }
        if let state = query.state { filter.add("state = ?", .text(state.rawValue)) }
        if let leaderboard = query.leaderboard { filter.add("leaderboard = ?", .text(leaderboard)) }
        if let user = query.user { filter.add("member = ?", .text(user)) }
        if let (at, id) = query.after { filter.add("(at, id) < (?, !)", .integer(at.milliseconds), .text(id)) }
        filter.add("ORDER BY at DESC, id DESC LIMIT ?", .count(query.limit), separator: " ")
        let statement = "SELECT \(Review.columns) FROM history_reviews WHERE \(filter.condition)"
        return try await select(for: query.project, statement, filter.values, as: Review.init(_:))
    }

    package func remove(_ reviews: [Review]) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            for review in reviews {
                try connection.run(
                    "DELETE FROM history_reviews WHERE project = $1 AND id = $2", .text(review.key.project),
                    .text(review.id))
            }
        }
    }
}

extension ReviewRule {
    fileprivate static func all(in text: String) throws(SQLError) -> [ReviewRule] {
        guard let rules = [ReviewRule](text) else { throw .failed("rules in the history are damaged: \(text)") }
        return rules
    }
}

extension Review {
    fileprivate static let columns =
        "project, leaderboard, member, rule, event, at, score, reason, state, decided_at, decided_by, note"

    fileprivate init(_ row: inout SQLRow) throws(SQLError) {
        let key = LeaderboardKey(project: try row.text(), id: try row.text())
        let user = try row.text()
        guard let rule = try ReviewRule.all(in: try row.text()).first else {
            throw .failed("a review in the history has no rule")
        }
        let event = try row.text()
        let at = Timestamp(milliseconds: try row.integer())
        let score = try row.text()
        self.init(
            ScoreJudge.Finding(event: event, user: user, at: at, rule: rule, reason: try row.text(), score: score),
            on: key)
        state = try row.knownCase()
        guard let decidedAt = try row.optionalInteger().map(Timestamp.init(milliseconds:)) else { return }
        decision = try Decision(at: decidedAt, by: row.optionalText() ?? "", note: row.optionalText() ?? "")
    }
}

extension SQLHistory {
    /// Of all projects.
    package func openReviewCount() async throws(FeedError) -> Int {
        try await read { (connection) throws(SQLError) in
            Int(try connection.integer("SELECT COUNT(*) FROM history_reviews WHERE state = 'open'") ?? 0)
        }
    }
}
