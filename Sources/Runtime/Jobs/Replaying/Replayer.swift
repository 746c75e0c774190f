import EventDocuments
package import Feeds
package import Leaderboards
package import Logging
package import NodeCalls

/// Ranks earlier scores by other rules: drives drafts, and supplies them with scores from the history.
///
/// One node of a cluster does it for all. If two believe that they are that one, the scores count once nevertheless, and
/// only one of them moves on.
package struct Replayer: Sendable {
    package typealias History = EventHistory & ReplayStore

    let history: any History
    let service: any LeaderboardService
    /// Which events a project keeps.
    let choice: @Sendable (_ project: String) -> HistoryChoice
    let choiceChangedAt: @Sendable (_ project: String) -> Timestamp?
    let now: @Sendable () -> Timestamp
    let logger: Logger
    private let bulkhead: Bulkhead

    package init(
        _ history: any History, of service: any LeaderboardService,
        choosing choice: @escaping @Sendable (_ project: String) -> HistoryChoice,
        since choiceChangedAt: @escaping @Sendable (_ project: String) -> Timestamp? = { _ in nil },
        now: @escaping @Sendable () -> Timestamp, logger: Logger
    ) {
        self.history = history
        self.service = service
        self.choice = choice
        self.choiceChangedAt = choiceChangedAt
        self.now = now
        self.logger = logger
        bulkhead = Bulkhead("replaying scores", logger: logger)
    }

    /// Goes on with all replays until each has what happened up to now.
    package func advance() async throws {
        var hasMore = true
        while hasMore, !Task.isCancelled {
            hasMore = false
            for key in try await history.replayedLeaderboards() {
                await bulkhead.run(for: "leaderboard \(key.id) of project \(key.project)") {
                    guard let replay = try await history.replay(of: key) else { return }
                    var run = ReplayRun(replay, self)
                    if try await run.advance() { hasMore = true }
                }
            }
        }
    }
}
