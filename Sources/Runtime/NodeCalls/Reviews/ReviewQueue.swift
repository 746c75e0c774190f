import AsyncIO
package import EventHistories
import Events
package import Leaderboards
package import ShardModel

/// The rules and reviews of projects, gathered from their shards and from what hasn't migrated there yet.
///
/// Migration writes to the shard before it deletes from the history, so reading the history first misses nothing.
/// Functions throw `ServiceError` and `FeedError`.
package struct ReviewQueue: Sendable {
    private let service: any LeaderboardService
    private let legacy: (any ReviewStore)?

    package init(_ service: any LeaderboardService, legacy: (any ReviewStore)?) {
        self.service = service
        self.legacy = legacy
    }

    package func rules(of key: LeaderboardKey) async throws -> [ReviewRule] {
        if let rules = try await rulesInShard(of: key) { return rules }
        if let rules = try await legacy?.reviewRules(of: key.project)[key] { return rules }
        // They may have migrated between the two reads.
        return try await rulesInShard(of: key) ?? []
    }

    package func setRules(_ rules: [ReviewRule], of key: LeaderboardKey) async throws {
        _ = try await service.apply(ReviewRulesRequest(key: key, rules: rules, isMigration: false))
    }

    package func leaderboardsWithRules(in project: String) async throws -> Set<LeaderboardKey> {
        let old = try await legacy?.reviewRules(of: project) ?? [:]
        return Set(try await boards(of: project, .rules).map(\.key)).union(old.keys)
    }

    /// The open reviews of all projects in the shards.
    package func openCount() async throws -> Int {
        try await boards(of: "default", .openInAllProjects).reduce(0) { $0 + $1.openCount }
    }

    /// Newest first.
    package func reviews(_ query: ReviewQuery) async throws -> [Review] {
        // A decision about a review in a shard works while the history is down.
        let isInShard = query.id.map(ScoreReview.isMadeByShard) ?? false
        var page = isInShard ? [] : try await legacy?.reviews(query) ?? []
        let keys = try await leaderboards(for: query)
        for start in stride(from: 0, to: keys.count, by: 64) {
            let found = try await keys[start...].prefix(64).concurrentMap { try await reviews(query, of: $0) }
            let byID = Dictionary((page + found.joined()).map { ($0.id, $0) }) { _, migrated in migrated }
            let sorted = byID.sorted { ($0.value.finding.at, $0.key) > ($1.value.finding.at, $1.key) }
            page = sorted.prefix(query.limit).map(\.value)
        }
        return page
    }

    /// Returns nil if the review has disappeared since it was read or, with `ifUnchanged`, covers more breaches.
    package func decide(_ review: Review, _ state: Review.State, _ decision: Review.Decision, ifUnchanged: Bool = false)
        async throws -> Review?
    {
        if let legacy, !ScoreReview.isMadeByShard(review.id) {
            var query = ReviewQuery(project: review.key.project)
            (query.leaderboard, query.user) = (review.key.id, review.finding.user)
            try await migrate(legacy.reviews(query), of: review.key)
        }
        let request = ReviewDecisionRequest(key: review.key, id: review.id, state: state, decision: decision)
        return try await send(request, ifCovering: ifUnchanged ? review.breachCount - 1 : nil).map {
            Review($0, on: review.key)
        }
    }

    private func send(_ request: ReviewDecisionRequest, ifCovering count: Int?) async throws -> ScoreReview? {
        if let count {
            let conditional = ConditionalDecisionRequest(request: request, coveredCount: count)
            return try await service.apply(conditional).value.first
        }
        return try await service.apply(request).value.first
    }

    private func rulesInShard(of key: LeaderboardKey) async throws(ServiceError) -> [ReviewRule]? {
        try await service.answer(ReviewRulesQuestion(key: key)).value.first
    }

    private func leaderboards(for query: ReviewQuery) async throws -> [LeaderboardKey] {
        if let id = query.leaderboard { return [LeaderboardKey(project: query.project, id: id)] }
        let keys = try await boards(of: query.project, query.state == .open ? .open : .reviews).map(\.key)
        return keys.filter { key in query.id.map(key.mayHave(review:)) ?? true }
    }

    private func reviews(_ query: ReviewQuery, of key: LeaderboardKey) async throws -> [Review] {
        var filter = ReviewFilter()
        (filter.id, filter.state, filter.after, filter.limit) = (query.id, query.state, query.after, query.limit)
        filter.user = query.user.map { EventDocument.name(of: $0) ?? [] }
        let found = try await service.run(ReviewsQuestion(key: key, filter: filter), ignoring: \.isGone) ?? []
        return found.map { Review($0, on: key) }
    }

    private func boards(of project: String, _ scope: ReviewedBoardsQuestion.Scope) async throws
        -> [ReviewedBoardsQuestion.Board]
    {
        let shards = try await service.keysOfShards(of: project)
        let found = try await shards.concurrentMap { key throws(ServiceError) -> [ReviewedBoardsQuestion.Board] in
            try await service.answer(ReviewedBoardsQuestion(key: key, scope: scope)).value
        }
        // During a split, several keys reach the same shard.
        var seen: Set<LeaderboardKey> = []
        return found.joined().filter { seen.insert($0.key).inserted }
    }
}

// Migration. The rules and reviews of deleted leaderboards are dropped.
extension ReviewQueue {
    /// Returns whether the shard enforces these rules from now on.
    package func migrate(_ rules: [ReviewRule], of key: LeaderboardKey) async throws -> Bool {
        let request = ReviewRulesRequest(key: key, rules: rules, isMigration: true)
        let isTaken = try await service.run(request, ignoring: \.isGone) ?? false
        try await legacy?.removeReviewRules(of: key)
        return isTaken
    }

    package func migrate(_ reviews: [Review], of key: LeaderboardKey) async throws {
        let stored = try reviews.map { review in
            guard var stored = ScoreReview(review.finding) else {
                throw ServiceError.corrupted("review \(review.id) in the history is damaged")
            }
            (stored.state, stored.decision) = (review.state, review.decision)
            return stored
        }
        _ = try await service.run(ReviewImportRequest(key: key, reviews: stored), ignoring: \.isGone)
        try await legacy?.remove(reviews)
    }
}

extension ServiceError {
    /// The leaderboard was deleted. A sorted set may have taken its name.
    fileprivate var isGone: Bool { self == .refused(.unknownLeaderboard) || self == .refused(.objection(.plainSet)) }
}
