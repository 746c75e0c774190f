package import EventHistories
package import Events
package import Leaderboards
package import Logging
package import NodeCalls
import ShardModel

/// Writes down how the scores of each project's busiest leaderboards are spread. A day keeps its last sample.
package struct SpreadSampler: Sendable {
    private static let interval = Duration.seconds(3600)
    private static let boardCountMax = 50

    private let store: any PlayStore
    private let service: any LeaderboardService
    private let zone: @Sendable (_ project: String) -> TimeZoneRules
    private let bulkhead: Bulkhead

    package init(
        _ store: any PlayStore, of service: any LeaderboardService, logger: Logger,
        zone: @escaping @Sendable (_ project: String) -> TimeZoneRules
    ) {
        self.store = store
        self.service = service
        self.zone = zone
        bulkhead = Bulkhead("sampling distributions", logger: logger)
    }

    package struct Progress: Sendable {
        fileprivate var lastRound: Timestamp?
        /// Projects that are owed a sample, including those of other nodes, which this one may take over.
        fileprivate var due: Set<String> = []

        package init() {}
    }

    /// Takes the samples that are due.
    package func sample(_ progress: inout Progress, at now: Timestamp, in share: JobShare = .all) async throws {
        if progress.lastRound.map({ now >= $0.advanced(by: Self.interval) }) ?? true {
            // Counting may have been behind the last time.
            progress.due.formUnion(try await store.projects(playedSince: now.advanced(by: Self.interval * -2)))
            progress.lastRound = now
        }
        for project in progress.due.filter(share.includes(_:)).sorted() {
            await bulkhead.run(for: "project \(project)") {
                try await sample(project, at: now)
                progress.due.remove(project)
            }
        }
    }

    /// If a leaderboard fails, the others are stored nevertheless.
    private func sample(_ project: String, at now: Timestamp) async throws {
        var spreads: [LeaderboardKey: ScoreSpread] = [:]
        var failure: (any Error)?
        let today = zone(project).day(at: now)
        for trend in try await store.trends(of: project, today: today, limit: Self.boardCountMax) {
            let key = LeaderboardKey(project: project, id: trend.leaderboard)
            do { spreads[key] = try await spread(of: key, at: now) } catch { failure = error }
        }
        try await store.setSpreads(spreads)
        if let failure { throw failure }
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
