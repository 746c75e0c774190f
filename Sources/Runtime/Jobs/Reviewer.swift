package import EventHistories
package import Events
import Formats
package import Leaderboards
package import Logging
package import NodeCalls
import ShardModel

/// Enforces the rules that are still in the history database, because the cluster has older nodes.
///
/// It reads events, so it sees a score about a second after it was entered. One node of a cluster does it for all. If
/// two believe that they are that one, only one of them moves the place in the store.
package struct Reviewer: Sendable {
    package typealias History = EventHistory & ReviewStore
    package typealias Handovers = [LeaderboardKey: ReviewMigration.Handover]

    /// What the job keeps between its steps.
    package struct State: Sendable {
        package var judges: [String: [LeaderboardKey: ScoreJudge]] = [:]
        package var handovers: Handovers = [:]

        package init() {}
    }

    private let history: any History
    private let service: any LeaderboardService
    private let post: Notice.Post
    private let logger: Logger
    private let bulkhead: Bulkhead

    package init(
        _ history: any History, of service: any LeaderboardService, post: @escaping Notice.Post, logger: Logger
    ) {
        self.history = history
        self.service = service
        self.post = post
        self.logger = logger
        bulkhead = Bulkhead("checking scores", logger: logger)
    }

    /// Checks what is new in every project with rules. Projects take turns, a page of events at a time.
    ///
    /// - Parameter judges: those of the last call, by project
    package func check(_ judges: inout [String: [LeaderboardKey: ScoreJudge]], after handovers: Handovers = [:])
        async throws
    {
        var hasMore = true
        while hasMore, !Task.isCancelled {
            let last = exchange(&judges, with: [:])
            hasMore = false
            let projects = try await history.reviewedProjects()
            for project in Set(projects + handovers.keys.map(\.project)).sorted() {
                await bulkhead.run(for: "project \(project)") {
                    var own = last[project] ?? [:]
                    if try await check(project, &own, handovers) { hasMore = true }
                    // Not after an error: they would see the same scores twice.
                    judges[project] = own
                }
            }
        }
    }

    /// Returns whether there are more events.
    private func check(_ project: String, _ judges: inout [LeaderboardKey: ScoreJudge], _ handovers: Handovers)
        async throws -> Bool
    {
        let start = try await history.reviewPlace(of: project)
        var query = EventQuery(project: project)
        query.after = start
        query.types = [.scoreChanged, .scoreKept]
        query.limit = 1000
        let page = try await history.events(query)
        if page.end == start { return false }
        let rules = try await history.reviewRules(of: project).merging(handovers.mapValues(\.rules)) { own, _ in own }
        judges = judges.filter { rules[$0.key] == $0.value.rules }
        var reviews: [Review] = []
        var updated: Set<LeaderboardKey> = []
        for event in page.events {
            let key = LeaderboardKey(project: project, id: event.leaderboard)
            guard let rules = rules[key], event.at <= handovers[key]?.at ?? event.at else { continue }
            if judges[key] == nil { judges[key] = try await judge(rules, key, before: start) }
            if updated.insert(key).inserted {
                // A replay may have changed the order. That of a sorted set under the same id doesn't apply.
                if let current = try await ScoreJudge(rules, of: key, service),
                    current.column != LeaderboardDefinition.plainSet.columns[0]
                {
                    judges[key]?.column = current.column
                }
                try await judges[key]?.update(from: service, key)
            }
            reviews += judges[key]?.findings(in: event).map { Review($0, on: key) } ?? []
        }
        let found = reviews
        reviews = try await new(found)
        // Before they are stored: after a crash in between they are found again.
        for index in reviews.indices where reviews[index].hides { try await hide(&reviews[index]) }
        try await post(reviews.map(\.notice))
        guard try await history.store(reviews, of: project, from: start, to: page.end) else {
            judges = [:]
            return false
        }
        for review in found { judges[review.key]?.settle(review.finding) }
        for review in reviews { logger.notice("a score of \(review.key) is to be reviewed: \(review.id)") }
        return page.hasMore
    }

    /// Hides the player. If the leaderboard refuses that for good, the review goes to a person as a note.
    private func hide(_ review: inout Review) async throws {
        do throws(ServiceError) { try await service.setHidden(true, review) } catch {
            switch error {
            // These pass when a transaction or an upgrade ends.
            case .refused(.objection(.busy)), .refused(.objection(.olderNodes)), .refused(.invalidDefinition):
                throw error
            case .refused:
                review.finding.rule.reaction = .note
                logger.warning("review \(review.id) of \(review.key) can't hide its player: \(error.plainText)")
            default: throw error
            }
        }
    }

    /// Leaves out players who have been reviewed for the same rule, whatever the result.
    private func new(_ reviews: [Review]) async throws -> [Review] {
        var new: [Review] = []
        for review in reviews {
            var query = ReviewQuery(project: review.key.project)
            (query.leaderboard, query.user) = (review.key.id, review.finding.user)
            let known =
                try await ReviewQueue(service, legacy: history).reviews(query) + new.filter { $0.key == review.key }
            let isKnown = known.contains {
                $0.finding.user == review.finding.user && $0.finding.rule.kind == review.finding.rule.kind
            }
            if !isKnown { new.append(review) }
        }
        return new
    }

    /// Nil if the leaderboard is gone.
    private func judge(
        _ rules: [ReviewRule], _ key: LeaderboardKey, before start: EventPlace
    ) async throws -> ScoreJudge? {
        guard var judge = try await ScoreJudge(rules, of: key, service) else { return nil }
        guard let memory = judge.memory else { return judge }
        // What was judged by an earlier run, as far as it matters.
        var query = EventQuery(project: key.project)
        (query.leaderboard, query.types, query.limit) = (key.id, [.scoreChanged, .scoreKept], 1000)
        var last = query
        last.after = start
        let next = try await history.events(last).events.first?.at
        query.since = next?.advanced(by: .seconds(-memory))
        while query.since != nil {
            let page = try await history.events(query)
            guard page.end <= start, page.hasMore else {
                for event in page.events where event.at < next! { judge.remember(event) }
                break
            }
            for event in page.events { judge.remember(event) }
            query.after = page.end
        }
        return judge
    }
}

extension Review {
    fileprivate var notice: Notice {
        // Standard Webhooks allows no point in an id.
        Notice(
            .reviewOpened, id: "\(finding.event)_\(finding.rule.kind.rawValue)", project: key.project, at: finding.at,
            data: [
                "leaderboard": .string(key.id), "user": .string(finding.user), "review": .string(id),
                "rule": .string(finding.rule.kind.rawValue), "reason": .string(finding.reason),
                "hidden": .boolean(hides),
            ])
    }
}
