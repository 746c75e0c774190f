import EventDocuments
package import Feeds
package import Leaderboards

extension InMemoryHistory: ReplayStore {
    package func replayedLeaderboards() async throws(FeedError) -> [LeaderboardKey] {
        try withReplays { $0.keys.sorted() }
    }

    package func replay(of key: LeaderboardKey) async throws(FeedError) -> Replay? { try withReplays { $0[key] } }

    package func events(of users: [String], in key: LeaderboardKey, countMax: Int) async throws(FeedError) -> EventPage?
    {
        var query = EventQuery(project: key.project)
        (query.leaderboard, query.limit) = (key.id, 1 << 30)
        let page = try await events(query)
        let found = zip(page.events, page.places).filter { $0.0.user.map(users.contains) ?? false }
        if found.count > countMax { return nil }
        return EventPage(events: found.map(\.0), places: found.map(\.1), end: page.end, hasMore: false)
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
