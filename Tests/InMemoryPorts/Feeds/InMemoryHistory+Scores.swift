package import EventHistories
package import Events
package import Leaderboards
internal import ShardModel

/// It keeps no reserve scores.
extension InMemoryHistory: PlayerScoreStore {
    package func scoreEvents(
        of user: String, on key: LeaderboardKey, at time: Timestamp?, before place: EventPlace?, limit: Int
    )
        async throws(FeedError) -> [(place: EventPlace, event: EventDocument)]
    {
        let page = try await scorePage(of: user, on: key)
        let end = place ?? EventPlace(turn: .max, number: .max)
        let rows = zip(page.places, page.events).filter { $0.0 < end && (time == nil || $0.1.at == time) }
        return rows.suffix(limit).reversed().map { ($0.0, $0.1) }
    }

    package func scoreEvent(_ id: String, of user: String?, on key: LeaderboardKey) async throws(FeedError)
        -> EventDocument?
    {
        try await scorePage(of: user, on: key).events.first { $0.id == id }
    }

    private func scorePage(of user: String?, on key: LeaderboardKey) async throws(FeedError) -> EventPage {
        var query = EventQuery(project: key.project)
        (query.user, query.leaderboard, query.limit) = (user, key.id, 100_000)
        query.types = [.scoreChanged, .scoreKept, .scoreStruck, .scoreRestored, .entryRemoved, .entryExpired]
        return try await events(query)
    }
}
