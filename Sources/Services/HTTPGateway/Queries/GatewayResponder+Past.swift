import Formats
import Leaderboards
import NodeCalls
import ShardModel

/// The snapshot of a ranking that shows how it was at the moment `end`.
private typealias PastRanking = (board: BoardSelector, end: Timestamp)

/// How far users have moved since a snapshot.
struct Moves: Sendable {
    var since: Timestamp
    /// The ranks at that time. Users who weren't there are missing.
    var ranks: [[UInt8]: Rank]

    /// Positive if the entry has moved up. Nil for a new one.
    func places(of entry: Entry) -> Int? { ranks[entry.user].map { $0.number - entry.rank.number } }
}

/// Rankings of the past, from the snapshots that a leaderboard keeps.
extension GatewayResponder {
    /// Replaces `at` by the window and season that show that time.
    func resolvingTime(_ query: Query, of key: LeaderboardKey) async throws -> Query {
        if query[.window] != nil || query[.season] != nil {
            throw Problem(invalid: .at, "Give either a time or a window, not both.")
        }
        guard let time = try query.time(.at) else { return query }
        let board = try await ranking(of: key, at: time).board
        return query.replacing(.at, by: [(.window, board.window ?? ""), (.season, board.season ?? "")])
    }

    /// The latest snapshot that isn't later than a time.
    private func ranking(of key: LeaderboardKey, at time: Timestamp) async throws -> PastRanking {
        let description = try await service.describe(key).value
        let definition = description.definition
        var latest: PastRanking?
        for window in definition.windows where window.snapshotsKept != nil {
            let seasons = try await service.seasons(key, window: window.name).value
            // The first is the running one. The next may have ended without being sealed yet.
            for (age, season) in seasons.enumerated() where season.isClosed || age > 0 {
                guard let end = season.season.end, end <= time, latest.map({ end > $0.end }) ?? true else { continue }
                latest = (board: BoardSelector(window: window.name, season: season.season.id), end: end)
            }
        }
        if let latest { return latest }
        if description.hasOutgrownSnapshots {
            throw Problem(
                .unknownSeason,
                "The leaderboard has no snapshot that is so old, and gets no new ones while it has more than "
                    + "\(LeaderboardDescription.snapshotEntryCountMax) entries.")
        }
        throw Problem(
            .unknownSeason,
            definition.windows.contains { $0.snapshotsKept != nil }
                ? "The leaderboard has no snapshot that is so old."
                : "The leaderboard keeps no snapshots: give it a window with `snapshots`.")
    }

    /// Nil if the query doesn't ask for it.
    func moves(of shown: [Entry], on board: BoardSelector, _ query: Query, _ key: LeaderboardKey) async throws -> Moves?
    {
        guard let since = try query.time(.since) else { return nil }
        if query[.order] != nil || board.window != nil {
            throw Problem(invalid: .since, "It is for the all-time ranking in its own order.")
        }
        var past = try await ranking(of: key, at: since)
        (past.board.dimension, past.board.value) = (board.dimension, board.value)
        var moves = Moves(since: past.end, ranks: [:])
        for some in shown.map(\.user).chunks(of: Self.userCountMax) {
            let entries = try await service.entries(key, past.board, users: some, ReadOptions()).value.entries
            for case let entry? in entries { moves.ranks[entry.user] = entry.rank }
        }
        return moves
    }
}

extension JSONWriter {
    mutating func moves(_ moves: Moves?) {
        if let moves { member("moved_since", moves.since) }
    }

    mutating func move(of entry: Entry, _ moves: Moves?) {
        if let moves { member("moved", json: .count(moves.places(of: entry))) }
    }
}
