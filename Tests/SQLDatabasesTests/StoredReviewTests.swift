import EventHistories
import Events
import Leaderboards
import ShardModel
import Testing

@testable import SQLDatabases

/// The rules and reviews that 0.2.0 stored in the history.
struct StoredReviewTests {
    private static let jump = #"[{"rule":"jump","factor":2,"then":"note"}]"#
    private static let statements = [
        "INSERT INTO history_rules VALUES ('p', 'race', '\(jump)'), ('p', 'team', '\(jump)')",
        "INSERT INTO history_review_places VALUES ('p', 5, 6)",
        """
        INSERT INTO history_reviews
            (project, id, leaderboard, member, kind, rule, event, at, score, reason, state, decided_at, decided_by, note)
        VALUES
            ('p', 'evt_1.jump', 'race', 'u1', 'jump', '\(jump)', 'evt_1', 1000, '9', 'why', 'kept', 7000, 'key', 'fine'),
            ('p', 'evt_2.jump', 'race', 'u2', 'jump', '\(jump)', 'evt_2', 2000, '9', 'why', 'open', NULL, NULL, NULL)
        """,
    ]

    private let race = LeaderboardKey(project: "p", id: "race")
    private let team = LeaderboardKey(project: "p", id: "team")
    private let rule = ReviewRule(.jump, 2)

    private func review(_ number: Int64) -> Review {
        let finding = ScoreJudge.Finding(
            event: "evt_\(number)", user: "u\(number)", at: Timestamp(seconds: number), rule: rule, reason: "why",
            score: "9")
        return Review(finding, on: race)
    }

    @Test(arguments: Engine.allCases)
    func `They are read whole, and their project is listed until all are removed`(_ engine: Engine) async throws {
        try await SQLHistory.with(engine) { history in
            try await history.write { (connection) throws(SQLError) in
                for statement in Self.statements { try connection.run(statement) }
            }
            #expect(try await history.reviewRules(of: "p") == [race: [rule], team: [rule]])
            #expect(try await history.reviewRules(of: "q").isEmpty)
            #expect(try await history.reviewPlace(of: "p") == EventPlace(turn: 5, number: 6))

            var (kept, query) = (review(1), ReviewQuery(project: "p"))
            (kept.state, kept.decision) = (.kept, Review.Decision(at: Timestamp(seconds: 7), by: "key", note: "fine"))
            let all = try await history.reviews(query)
            try #require(all == [review(2), kept])
            (query.limit, query.after) = (1, (all[0].finding.at, all[0].id))
            #expect(try await history.reviews(query) == [kept])
            (query.after, query.user) = (nil, "u1")
            #expect(try await history.reviews(query) == [kept])
            #expect(try await history.reviews(ReviewQuery(project: "q")) == [])

            try await history.removeReviewRules(of: team)
            #expect(try await history.reviewRules(of: "p") == [race: [rule]])
            try await history.removeReviewRules(of: race)
            #expect(try await history.reviewedProjects() == ["p"])
            try await history.remove(all)
            #expect(try await history.reviewedProjects() == [])
        }
    }
}
