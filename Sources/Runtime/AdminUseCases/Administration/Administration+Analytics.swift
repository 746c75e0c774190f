package import ControlPlane
package import EventHistories
package import Events
import Formats
package import Leaderboards
import NodeCalls
package import UseCases

/// What was counted of plays, and how scores are spread now.
package struct AnalyticsHooks: Sendable {
    var store: any PlayStore
    var spread: @Sendable (LeaderboardKey) async throws -> ScoreSpread?

    package init(_ store: any PlayStore, spread: @escaping @Sendable (LeaderboardKey) async throws -> ScoreSpread?) {
        self.store = store
        self.spread = spread
    }
}

/// The analytics of a project that the caller may look at.
package struct ProjectAnalytics: Sendable {
    package let project: String
    package let zone: TimeZoneRules
    package let today: Int
    fileprivate let hooks: AnalyticsHooks

    package var store: any PlayStore { hooks.store }

    /// - Parameter leaderboard: empty for all
    package func scores(of leaderboard: String, days: ClosedRange<Int>, byHours: Bool) async throws -> ScoreCourse {
        let perDay = byHours ? 24 : 1
        let first = ScoreSpan(
            byHours ? .hour : .day, days.lowerBound * perDay, project: project, leaderboard: leaderboard)
        return try await store.scores(from: first, count: days.count * perDay)
    }

    /// That of today is of this moment.
    package func spreads(of leaderboard: String, days: ClosedRange<Int>) async throws -> [ScoreSpread] {
        let key = LeaderboardKey(project: project, id: leaderboard)
        let stored = try await store.spreads(of: key, days: days)
        guard days.contains(today), let current = try await hooks.spread(key) else { return stored }
        return stored.filter { $0.day != current.day } + [current]
    }
}

extension Administration {
    package func analyze<Value>(
        _ id: ProjectID, _ call: AdminCall, _ body: (ProjectAnalytics) async throws -> Value
    ) async throws -> Value {
        let zone = try await project(id, call).settings.zone
        guard let hooks = hooks.analytics else { throw Self.noHistory }
        do {
            return try await body(
                ProjectAnalytics(project: id.text, zone: zone, today: zone.day(at: clock()), hooks: hooks))
        } catch let error as FeedError {
            throw AdminProblem(.unavailable, "The history can't be read: \(error.reason)")
        } catch let error as ServiceError {
            throw AdminProblem(.unavailable, "The leaderboard can't be read: \(error.text)")
        }
    }
}
