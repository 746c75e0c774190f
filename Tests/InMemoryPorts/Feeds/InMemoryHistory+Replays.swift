package import Feeds
package import Leaderboards

extension InMemoryHistory: ReplayStore {
    package func replayedLeaderboards() async throws(FeedError) -> [LeaderboardKey] {
        try withReplays { $0.keys.sorted() }
    }

    package func replay(of key: LeaderboardKey) async throws(FeedError) -> Replay? { try withReplays { $0[key] } }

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
