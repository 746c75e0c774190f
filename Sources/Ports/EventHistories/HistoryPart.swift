package import Leaderboards

/// A kind of data in a project's history. When the history exceeds the plan's limit, the largest loses its oldest.
package enum HistoryPart: String, CaseIterable, Sendable {
    case scores
    /// Those that aren't scores. Earlier scores are dropped with them, since a replay needs the removals in between.
    case events
    /// Finished webhook deliveries, with their attempts.
    case deliveries
    case waitingDeliveries = "waiting_deliveries"
    /// The numbers of scores on each leaderboard, by hour and day.
    case analytics
    case distributions
    /// The days on which each player has played.
    case players
}

package protocol TrimmedHistory: Sendable {
    /// For each part that has lost data to the plan's limit, the time from after which nothing was dropped.
    func trims(of project: String) async throws(FeedError) -> [HistoryPart: Timestamp]
}
