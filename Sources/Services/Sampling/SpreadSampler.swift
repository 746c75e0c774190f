package import Analytics
package import Feeds
package import Leaderboards
package import NodeCalls
import Sharding

/// Writes down how the scores of each project's busiest leaderboards are spread. A day keeps its last sample.
package struct SpreadSampler: Sendable {
    private static let interval = Duration.seconds(3600)
    private static let boardCountMax = 50

    private let store: any PlayStore
    private let service: any LeaderboardService
    private let zone: @Sendable (_ project: String) -> TimeZoneRules

    package init(
        _ store: any PlayStore, of service: any LeaderboardService,
        zone: @escaping @Sendable (_ project: String) -> TimeZoneRules
    ) {
        self.store = store
        self.service = service
        self.zone = zone
    }

    /// Takes samples if they are due.
    ///
    /// - Parameter last: when that was done last
    package func sample(after last: inout Timestamp?, at now: Timestamp) async throws {
        if let last, now < last.advanced(by: Self.interval) { return }
        // Counting may have been behind the last time.
        for project in try await store.projects(playedSince: now.advanced(by: Self.interval * -2)) {
            var spreads: [LeaderboardKey: ScoreSpread] = [:]
            for trend in try await store.trends(
                of: project, today: zone(project).day(at: now), limit: Self.boardCountMax)
            {
                let key = LeaderboardKey(project: project, id: trend.leaderboard)
                spreads[key] = try await spread(of: key, at: now)
            }
            try await store.setSpreads(spreads)
        }
        last = now
    }

    /// Nil if the leaderboard is empty or gone.
    package func spread(of key: LeaderboardKey, at now: Timestamp) async throws -> ScoreSpread? {
        do {
            let found = try await service.distribution(key, BoardSelector(), ReadOptions()).value
            let marks = found.marks.filter { ScoreSpread.percents.contains($0.percent) }
            return ScoreSpread(
                day: zone(key.project).day(at: now), entryCount: found.total, scores: marks.map { $0.score.value(0) })
        } catch {
            guard case .refused = error else { throw error }
            return nil
        }
    }
}
