package import EventHistories
package import Leaderboards
package import Logging
package import NodeCalls
import ShardModel

/// Moves rules and reviews from the history database to their leaderboards, as soon as every node can read them there.
package struct ReviewMigration: Sendable {
    /// Migrated rules. `Reviewer` still applies them to earlier scores, whose events may be on their way.
    package struct Handover: Sendable {
        let rules: [ReviewRule]
        let at: Timestamp
    }

    private static let handoverTime = Duration.seconds(600)

    private let store: any ReviewStore
    private let queue: ReviewQueue
    private let bulkhead: Bulkhead

    package init(_ store: any ReviewStore, to service: any LeaderboardService, logger: Logger) {
        self.store = store
        queue = ReviewQueue(service, legacy: store)
        bulkhead = Bulkhead("migrating reviews", logger: logger)
    }

    package func run(_ handovers: inout [LeaderboardKey: Handover], now: () -> Timestamp) async throws {
        handovers = handovers.filter { $0.value.at.advanced(by: Self.handoverTime) > now() }
        for project in try await store.reviewedProjects() {
            await bulkhead.run(for: "project \(project)") {
                // Reviews go first, so that the rules don't flag a score again that a moderator has accepted.
                guard try await moveReviews(of: project) else { return }
                for (key, rules) in try await store.reviewRules(of: project) {
                    if try await queue.migrate(rules, of: key) { handovers[key] = Handover(rules: rules, at: now()) }
                }
            }
        }
    }

    private func moveReviews(of project: String) async throws -> Bool {
        while case let page = try await store.reviews(ReviewQuery(project: project)), !page.isEmpty {
            try Task.checkCancellation()
            for (key, reviews) in Dictionary(grouping: page, by: \.key) {
                guard try await queue.migrate(reviews, of: key) else { return false }
            }
        }
        return true
    }
}
