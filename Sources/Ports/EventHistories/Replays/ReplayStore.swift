package import Leaderboards

/// Keeps how far rankings by other rules are. It is part of a history, from which they are made.
package protocol ReplayStore: Sendable {
    /// The leaderboards of all projects that have a replay, in order.
    func replayedLeaderboards() async throws(FeedError) -> [LeaderboardKey]

    func replay(of key: LeaderboardKey) async throws(FeedError) -> Replay?

    /// Begins a replay. One of the same leaderboard is forgotten.
    func start(_ replay: Replay) async throws(FeedError)

    /// Stores a change, with the next revision. False if the replay is gone or somebody else has changed it.
    func update(_ replay: inout Replay) async throws(FeedError) -> Bool

    func remove(_ replay: Replay) async throws(FeedError)

    /// - Parameter users: distinct, and as in `EventDocument`
    func scanEvents(of users: [String], in key: LeaderboardKey) -> any PlayerEventScan
}

extension ReplayStore {
    /// Asks for the new rules, or for the former ones. Nothing happens if the leaderboard has them.
    ///
    /// Returns nil if the replay is gone.
    package func exchange(_ replay: Replay, isAdopted: Bool, at now: Timestamp) async throws(FeedError) -> Replay? {
        while var current = try await self.replay(of: replay.key), current.id == replay.id {
            let isWanted = current.progress.isAdopted != isAdopted
            if isWanted == current.progress.isExchanging { return current }
            // While both change places, nobody can tell on which side they are.
            if !isWanted, current.progress.isEnteringNews { return current }
            current.progress.isExchanging = isWanted
            (current.progress.problem, current.progress.undoRefusal) = (nil, nil)
            current.progress.decidedAt = now.milliseconds
            if try await update(&current) { return current }
        }
        return nil
    }
}
