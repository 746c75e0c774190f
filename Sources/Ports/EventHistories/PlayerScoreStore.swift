package import Events
package import Leaderboards
package import ShardModel

/// The scores of single players, as strikes need them. They include the reserve scores of `FeedPart`.
package protocol PlayerScoreStore: BacklogStore, TrimmedHistory {
    func places() async throws(FeedError) -> FeedPlaces
    func gaps() async throws(FeedError) -> [ShardGap]

    /// A player's scores, removals and strikes, the latest first.
    ///
    /// - Parameter time: when they arrived, or nil for any time
    /// - Parameter place: where the previous page ended
    func scoreEvents(
        of user: String, on key: LeaderboardKey, at time: Timestamp?, before place: EventPlace?, limit: Int
    )
        async throws(FeedError) -> [(place: EventPlace, event: EventDocument)]

    /// The score with an id. Without a user, only the project's last 100,000 events are searched.
    func scoreEvent(_ id: String, of user: String?, on key: LeaderboardKey) async throws(FeedError) -> EventDocument?
}

extension EventQuery {
    /// The name under which a project's reserve scores are stored, so that no reader of its events sees them.
    package static func reserve(of project: String) -> String { project + "/reserve" }

    /// The project itself, given its own name or that of its reserve.
    package static func project(owning name: String) -> String { String(name.prefix { $0 != "/" }) }
}

extension FeedPart {
    /// Calls `body` for events and reserve scores, in the order of the log.
    package func forEachStored(_ body: (FeedEvent, _ isReserve: Bool) -> Void) {
        var next = 0
        for event in events {
            while next < reserve.count,
                (reserve[next].id.record, reserve[next].id.operation) < (event.id.record, event.id.operation)
            {
                body(reserve[next], true)
                next += 1
            }
            body(event, false)
        }
        for score in reserve[next...] { body(score, true) }
    }
}
