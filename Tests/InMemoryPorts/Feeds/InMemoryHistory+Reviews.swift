package import EventHistories
import Events
package import Leaderboards
package import ShardModel

extension InMemoryHistory: ReviewStore {
    /// What a history knows of reviews.
    struct Reviews {
        var rules: [LeaderboardKey: [ReviewRule]] = [:]
        var places: [String: EventPlace] = [:]
        var all: [Review] = []
    }

    package func reviewedProjects() async throws(FeedError) -> [String] {
        try withReviews { reviews, _ in Set(reviews.rules.keys.map(\.project) + reviews.all.map(\.key.project)).sorted()
        }
    }

    package func reviewRules(of project: String) async throws(FeedError) -> [LeaderboardKey: [ReviewRule]] {
        try withReviews { reviews, _ in reviews.rules.filter { $0.key.project == project } }
    }

    package func setReviewRules(_ rules: [ReviewRule], of key: LeaderboardKey) async throws(FeedError) {
        try withReviews { reviews, turn in
            if !rules.isEmpty, !reviews.rules.keys.contains(where: { $0.project == key.project }) {
                reviews.places[key.project] = EventPlace(turn: turn, number: .max)
            }
            reviews.rules[key] = rules.isEmpty ? nil : rules
        }
    }

    package func reviewPlace(of project: String) async throws(FeedError) -> EventPlace {
        try withReviews { reviews, _ in reviews.places[project] ?? .start }
    }

    package func add(_ found: [Review]) throws(FeedError) { try withReviews { reviews, _ in reviews.all += found } }

    package func removeReviewRules(of key: LeaderboardKey) async throws(FeedError) {
        try await setReviewRules([], of: key)
    }

    package func reviews(_ query: ReviewQuery) async throws(FeedError) -> [Review] {
        try withReviews { reviews, _ in
            let found = reviews.all.filter { review in
                review.key.project == query.project && query.id ?? review.id == review.id
                    && query.state ?? review.state == review.state
                    && query.leaderboard ?? review.key.id == review.key.id
                    && query.user ?? review.finding.user == review.finding.user
                    && query.after.map { review.place < ($0.at, $0.id) } ?? true
            }
            return Array(found.sorted { $0.place > $1.place }.prefix(query.limit))
        }
    }

    package func remove(_ removed: [Review]) async throws(FeedError) {
        try withReviews { reviews, _ in
            for review in removed { reviews.all.removeAll { $0.id == review.id && $0.key == review.key } }
        }
    }
}

extension Review {
    fileprivate var place: (Timestamp, String) { (finding.at, id) }
}
