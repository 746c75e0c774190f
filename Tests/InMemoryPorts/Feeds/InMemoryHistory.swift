package import EventHistories
package import Events
package import Leaderboards
package import ShardModel
internal import Synchronization

/// A history without a disk, for tests.
package final class InMemoryHistory: FeedReader, EventHistory, GapFilling {
    private let state = Mutex(State())

    private struct State {
        var places = FeedPlaces()
        var boards: [ShardID: [UInt32: FeedBoard]] = [:]
        var events: [Stored] = []
        var gaps: [ShardGap] = []
        var backlogs: [ShardID: Set<FeedBacklog>] = [:]
        var notes: [ShardID: [BacklogNote]] = [:]
        var turn: Int64 = 0
        var failure: FeedError?
        var reviews = Reviews()
        var plays = Plays()
        var published: [String: OutletPlace] = [:]
        var deliveries = Deliveries()
        var replays: [LeaderboardKey: Replay] = [:]

        /// - Parameter number: the place of the last event in this turn
        mutating func add(_ new: [FeedEvent], erasing erased: [ErasedUser], _ number: inout Int64) {
            for user in erased { forget(EventDocument.text(of: user.name), of: user.project, at: user.at) }
            for event in new {
                number += 1
                events.append(
                    Stored(
                        project: event.key.project, place: EventPlace(turn: turn, number: number),
                        event: EventDocument(event)))
            }
        }

        private mutating func forget(_ user: String, of project: String, at time: Timestamp?) {
            let time = time ?? Timestamp(milliseconds: .max)
            events.removeAll { $0.project == project && $0.event.user == user && $0.event.at <= time }
            for index in events.indices where events[index].project == project && events[index].event.at <= time {
                let details = events[index].event.details
                events[index].event.details = EventDocument.details(details, without: user) ?? details
            }
            reviews.all.removeAll { $0.key.project == project && $0.finding.user == user && $0.finding.at <= time }
            deliveries.forget(
                user, of: project, at: time, except: events.filter { $0.event.user == user }.map(\.event.id))
            for key in replays.keys where key.project == project {
                replays[key]!.progress.withoutUsers.removeAll { $0 == user }
            }
        }
    }

    private struct Stored {
        var project: String
        var place: EventPlace
        var event: EventDocument
    }

    package init() {}

    /// Makes every call fail until it is nil again.
    package func fail(with error: FeedError?) { state.withLock { $0.failure = error } }

    func withReviews<Value: Sendable>(
        _ body: (_ reviews: inout Reviews, _ turn: Int64) -> Value
    ) throws(FeedError) -> Value {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            return body(&state.reviews, state.turn)
        }
    }

    func withDeliveries<Value: Sendable>(
        _ body: (_ deliveries: inout Deliveries, _ ends: [String: EventPlace]) -> Value
    ) throws(FeedError) -> Value {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            let ends = Dictionary(state.events.map { ($0.project, $0.place) }, uniquingKeysWith: max)
            return body(&state.deliveries, ends)
        }
    }

    func withReplays<Value: Sendable>(
        _ body: (_ replays: inout [LeaderboardKey: Replay]) -> Value
    ) throws(FeedError) -> Value {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            return body(&state.replays)
        }
    }

    func withPlays<Value: Sendable>(_ body: (_ plays: inout Plays) -> Value) throws(FeedError) -> Value {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            return body(&state.plays)
        }
    }

    /// All events, in order.
    package var all: [EventDocument] { state.withLock { $0.events.map(\.event) } }

    package func places() async throws(FeedError) -> FeedPlaces {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            return state.places
        }
    }

    package func board(_ number: UInt32, of shard: ShardID) async throws(FeedError) -> FeedBoard? {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            return state.boards[shard]?[number]
        }
    }

    package func boards(_ numbers: ClosedRange<UInt32>, of shard: ShardID) async throws(FeedError) -> [UInt32:
        FeedBoard]
    {
        var boards: [UInt32: FeedBoard] = [:]
        for number in numbers { boards[number] = try await board(number, of: shard) }
        return boards
    }

    package func backlogs() async throws(FeedError) -> [FeedBacklog] {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            return Array(state.backlogs.values.joined())
        }
    }

    package func backlogNotes(of shard: ShardID) async throws(FeedError) -> [BacklogNote] {
        state.withLock { $0.notes[shard] ?? [] }
    }

    package func take(
        _ parts: [FeedPart], upTo end: LogPosition?, at now: Timestamp
    ) async throws(FeedError) -> Set<ShardID> {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            state.turn += 1
            var taken: Set<ShardID> = []
            var number: Int64 = 0
            for part in parts where state.places.shards[part.shard] == part.after {
                if let update = part.backlogs {
                    guard state.backlogs[part.shard] ?? [] == update.expected else { continue }
                    state.backlogs[part.shard] = update.current
                    let needed = part.gap == nil ? update.current.map(\.next).min() : nil
                    state.notes[part.shard]?.removeAll { $0.record < needed ?? .max }
                    state.notes[part.shard, default: []] += update.newNotes
                }
                state.gaps += part.scoreGaps.map { ShardGap(shard: part.shard, gap: $0, at: now) }
                taken.insert(part.shard)
                state.places.shards[part.shard] = part.place
                for change in part.boards { state.boards[part.shard, default: [:]][change.number] = change.board }
                if let gap = part.gap { state.gaps.append(ShardGap(shard: part.shard, gap: gap, at: now)) }
                state.plays.count(part.plays, erasing: part.erased)
                state.add(part.events, erasing: part.erased, &number)
            }
            if let end, taken.count == parts.count { state.places.end = end }
            return taken
        }
    }

    package func fill(
        _ gap: ShardGap, through record: UInt64, with events: [FeedEvent], _ plays: PlayTally,
        erasing erased: [ErasedUser],
        at now: Timestamp
    ) async throws(FeedError) -> Bool {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            guard let index = state.gaps.firstIndex(of: gap) else { return false }
            state.gaps.replaceSubrange(index...index, with: gap.rest(after: record).map { [$0] } ?? [])
            state.turn += 1
            var number: Int64 = 0
            state.plays.count(plays, erasing: erased)
            state.add(events, erasing: erased, &number)
            return true
        }
    }

    package func events(_ query: EventQuery) async throws(FeedError) -> EventPage {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            let rest = state.events.filter { $0.project == query.project && $0.place > query.after }
            let found = rest.filter { query.matches($0.event) }
            let page = found.prefix(query.limit)
            let hasMore = found.count > page.count
            let end = (hasMore ? page.last : rest.last)?.place ?? query.after
            return EventPage(events: page.map(\.event), places: page.map(\.place), end: end, hasMore: hasMore)
        }
    }

    package func latest(
        of project: String, user: String?, limit: Int
    ) async throws(FeedError) -> [EventDocument] {
        state.withLock { state in
            let own = state.events.lazy.filter { $0.project == project }.map(\.event)
            let found = own.filter { user == nil ? !$0.type.isScore : $0.user == user }
            return Array(found.reversed().prefix(limit))
        }
    }

    package func trims(of project: String) async throws(FeedError) -> [HistoryPart: Timestamp] { [:] }

    package func gaps() async throws(FeedError) -> [ShardGap] {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            return state.gaps
        }
    }
}

extension InMemoryHistory: PublicationStore {
    package func unpublished() async throws(FeedError) -> [String: OutletPlace] {
        try state.withLock { state throws(FeedError) in
            if let failure = state.failure { throw failure }
            let published = state.published
            let news = state.events.filter { $0.place > published[$0.project]?.all ?? .start }
            return Dictionary(news.map { ($0.project, published[$0.project] ?? .start) }) { first, _ in first }
        }
    }

    package func notePublished(_ places: [String: OutletPlace]) async throws(FeedError) {
        state.withLock { $0.published.merge(places) { $1 } }
    }
}

extension EventQuery {
    /// Whether it asks for an event of the project.
    fileprivate func matches(_ event: EventDocument) -> Bool {
        (types.isEmpty ? EventType.listedByDefault.contains(event.type) : types.contains(event.type))
            && (leaderboard.map { $0 == event.leaderboard } ?? true)
            && (user.map { $0 == event.user } ?? true) && (since.map { $0 <= event.at } ?? true)
    }
}
