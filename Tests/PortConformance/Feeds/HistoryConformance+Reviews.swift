import EventHistories
import Events
import Leaderboards
import ShardModel

extension HistoryConformance {
    static let reviewChecks = [
        Check("Rules are kept for each leaderboard, and the first ones say from where on scores are checked") {
            history in
            let (race, team) = (LeaderboardKey(project: "p", id: "race"), LeaderboardKey(project: "p", id: "team"))
            let rules = [ReviewRule(.jump, 2.5, .hide), ReviewRule(.pace, 3, seconds: 9)]
            try expect(try await history.reviewPlace(of: "p") == .start, "nothing is checked without rules")
            try await history.setReviewRules(rules, of: race)
            let start = try await history.reviewPlace(of: "p")
            try await history.setReviewRules([rules[0]], of: race)
            try await history.setReviewRules(rules, of: team)
            try expect(try await history.reviewRules(of: "p") == [race: [rules[0]], team: rules], "they are replaced")
            try expect(try await history.reviewedProjects() == ["p"], "their project is listed once")
            try expect(try await history.reviewRules(of: "q").isEmpty, "and no other has them")
            try await history.setReviewRules([], of: team)
            try expect(try await history.reviewRules(of: "p").keys.sorted() == [race], "and removed")
            try expect(try await history.reviewPlace(of: "p") == start, "the place stays")
        },
        Check("A review is stored once for each player and rule, with the place") { history in
            let key = LeaderboardKey(project: "p", id: "race")
            try await history.setReviewRules([ReviewRule(.jump, 2)], of: key)
            let start = try await history.reviewPlace(of: "p")
            let end = EventPlace(turn: 5, number: 6)
            let first = (1...3).map { review("u\($0)", second: $0, key) }
            try expect(try await history.store(first, of: "p", from: start, to: end), "the place moves")
            try expect(try await !history.store([review("u9", second: 9, key)], of: "p", from: start, to: end), "once")
            try expect(
                try await history.store([review("u1", second: 7, key)], of: "p", from: end, to: end), "the same player")
            var query = ReviewQuery(project: "p")
            let all = try await history.reviews(query)
            try expect(all == first.reversed(), "\(all)")
            query.limit = 1
            query.after = (all[0].finding.at, all[0].id)
            try expect(try await history.reviews(query) == [first[1]], "pages continue each other")
            (query.after, query.user) = (nil, "u1")
            try expect(try await history.reviews(query) == [first[0]], "of a player")
            try expect(try await history.reviews(ReviewQuery(project: "q")) == [], "of another project")
        },
        Check("A decision counts only if nobody else has decided") { history in
            let key = LeaderboardKey(project: "p", id: "race")
            try await history.setReviewRules([ReviewRule(.jump, 2)], of: key)
            var review = review("ann", second: 1, key)
            let start = try await history.reviewPlace(of: "p")
            _ = try await history.store([review], of: "p", from: start, to: start)
            review.state = .kept
            review.decision = Review.Decision(at: Timestamp(seconds: 1_800_000_100), by: "key_1", note: "it's \"fine\"")
            try expect(try await history.decide(review, was: .open) == review, "decided")
            try expect(try await history.reviews(ReviewQuery(project: "p")) == [review], "as it was decided")
            try expect(try await history.decide(review, was: .open) == nil, "too late")
            (review.state, review.decision) = (.open, nil)
            try expect(try await history.decide(review, was: .kept) == review, "taken back")
            try expect(try await history.reviews(ReviewQuery(project: "p")) == [review], "as before")
            try await history.setReviewRules([], of: key)
            try expect(try await history.reviewedProjects() == ["p"], "reviews alone list a project")
            try await history.remove([review])
            try expect(try await history.reviewedProjects() == [], "until they are removed")
        },
    ]

    private static func review(_ user: String, second: Int, _ key: LeaderboardKey) -> Review {
        let finding = ScoreJudge.Finding(
            event: "evt_\(second)", user: user, at: Timestamp(seconds: 1_800_000_000 + Int64(second)),
            rule: ReviewRule(.jump, 2), reason: "9 is 3 times better.", score: "9")
        return Review(finding, on: key)
    }
}
