package import Events
package import Leaderboards
package import ShardModel

/// What was kept of the feed, to be asked for.
package protocol EventHistory: BacklogStore, TrimmedHistory {
    /// A project's events in the order in which they were taken, which is that of the log for each leaderboard.
    /// Only the score events of a `FeedBacklog` come after later events of other types.
    func events(_ query: EventQuery) async throws(FeedError) -> EventPage

    /// The last events of a project, the latest first: those of one player or, without scores, all.
    ///
    /// - Parameter user: as in `EventDocument`
    func latest(of project: String, user: String?, limit: Int) async throws(FeedError) -> [EventDocument]

    func gaps() async throws(FeedError) -> [ShardGap]
}

package struct EventQuery: Hashable, Sendable {
    package var project: String
    /// The place behind which the page begins.
    package var after = EventPlace.start
    /// Only events from then on.
    package var since: Timestamp?
    /// Only these types; `EventType.listedByDefault` if empty.
    package var types: Set<EventType> = []
    package var leaderboard: String?
    /// As in `EventDocument`.
    package var user: String?
    package var limit = 100

    package init(project: String) { self.project = project }
}

extension EventQuery {
    /// Reads names with commas between. Nil if one of them is unknown.
    package static func types(named names: String) -> Set<EventType>? {
        let types = names.split(separator: ",", omittingEmptySubsequences: false).map { EventType(name: $0) }
        return types.contains(nil) ? nil : Set(types.compactMap(\.self))
    }

    /// What a user reads whose names were unknown.
    package static var typesMessage: String {
        "It must be one or more of \(EventType.listed.map(\.name).joined(separator: ", ")), with commas between."
    }
}

/// A place in a history: events up to here have been seen. As text: `17-3`.
package struct EventPlace: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The transaction that stored the event.
    package var turn: Int64
    /// The event's place in it.
    package var number: Int64

    package static let start = EventPlace(turn: 0, number: 0)

    package init(turn: Int64, number: Int64) {
        self.turn = turn
        self.number = number
    }

    package init?(_ text: String) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false).map {
            ClientNumber.opaque($0, as: Int64.self)
        }
        guard parts.count == 2, let turn = parts[0], let number = parts[1] else { return nil }
        self.init(turn: turn, number: number)
    }

    package var description: String { "\(turn)-\(number)" }

    package static func < (left: EventPlace, right: EventPlace) -> Bool {
        (left.turn, left.number) < (right.turn, right.number)
    }
}

package struct EventPage: Hashable, Sendable {
    package var events: [EventDocument]
    /// The place of each of them.
    package var places: [EventPlace]
    /// Where the next page begins, also if there is nothing yet.
    package var end: EventPlace
    /// Whether there may be more now. A page can be empty and have more behind it, since the search for rare events is
    /// divided.
    package var hasMore: Bool

    package init(events: [EventDocument] = [], places: [EventPlace] = [], end: EventPlace, hasMore: Bool) {
        self.events = events
        self.places = places
        self.end = end
        self.hasMore = hasMore
    }
}

package struct ShardGap: Hashable, Sendable {
    package var shard: ShardID
    package var gap: FeedGap
    package var at: Timestamp

    package init(shard: ShardID, gap: FeedGap, at: Timestamp) {
        self.shard = shard
        self.gap = gap
        self.at = at
    }
}
