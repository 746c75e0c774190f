package import EventHistories
import Events
package import Leaderboards

extension InMemoryHistory: ReplayStore {
    package func replayedLeaderboards() async throws(FeedError) -> [LeaderboardKey] {
        try withReplays { $0.keys.sorted() }
    }

    package func replay(of key: LeaderboardKey) async throws(FeedError) -> Replay? { try withReplays { $0[key] } }

    package func scanEvents(of users: [String], in key: LeaderboardKey) -> any PlayerEventScan {
        var query = EventQuery(project: key.project)
        (query.leaderboard, query.limit) = (key.id, 7)
        return Scan(history: self, users: users, query: query)
    }

    package func start(_ replay: Replay) async throws(FeedError) {
        try withReplays { replays in replays[replay.key] = replay }
    }

    package func update(_ replay: inout Replay) async throws(FeedError) -> Bool {
        var next = replay
        next.revision += 1
        let isStored = try withReplays { [next] replays in
            guard let current = replays[next.key], current.id == next.id, current.revision == next.revision - 1 else {
                return false
            }
            replays[next.key] = next
            return true
        }
        if isStored { replay = next }
        return isStored
    }

    package func remove(_ replay: Replay) async throws(FeedError) {
        try withReplays { replays in
            if replays[replay.key]?.id == replay.id { replays[replay.key] = nil }
        }
    }
}

private struct Scan: PlayerEventScan {
    let history: InMemoryHistory
    let users: [String]
    var query: EventQuery
    var isFinished = false

    mutating func next(playerCount: Int) async throws(FeedError) -> [PlayerEvent] {
        let page = try await history.events(query)
        (query.after, isFinished) = (page.end, !page.hasMore)
        var found: [PlayerEvent] = []
        for (event, place) in zip(page.events, page.places) {
            guard let player = users.prefix(playerCount).firstIndex(of: event.user ?? "") else { continue }
            found.append(PlayerEvent(event, at: place, of: player))
        }
        return found
    }
}
