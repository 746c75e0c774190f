package import EventHistories
import Events
import Leaderboards
import ShardModel

/// The checks that every history must pass, whatever keeps its rows. Each runs on an empty one.
package enum HistoryConformance {
    package typealias History = FeedReader & EventHistory & ReviewStore & PublicationStore & GapFilling
        & DeliveryStore & ReplayStore & PlayStore

    /// One promise.
    package struct Check: Sendable, CustomStringConvertible {
        package let description: String
        let body: @Sendable (any History) async throws -> Void

        init(_ title: String, _ body: @escaping @Sendable (any History) async throws -> Void) {
            description = title
            self.body = body
        }

        package func run(on history: any History) async throws { try await body(history) }
    }

    /// A promise not kept.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    static func expect(_ isSo: Bool, _ what: @autoclosure () -> String) throws {
        if !isSo { throw Failure(description: what()) }
    }

    package static let checks =
        takingChecks + searchChecks + deliveryChecks + replayChecks + playChecks + backlogChecks
}

// MARK: - Taking

extension HistoryConformance {
    private static let takingChecks = [
        Check("A place moves with what it brought, and only from where it was") { history in
            let (a, b) = (Example.part(1, after: nil, to: 5), Example.part(2, after: nil, to: 3))
            try expect(try await history.places() == FeedPlaces(), "an empty history has no places")
            try expect(try await take(history, [b, a], upTo: 40) == [a.shard, b.shard], "first parts are taken")
            let places = FeedPlaces(shards: [a.shard: a.place, b.shard: b.place], end: LogPosition(40))
            try expect(try await history.places() == places, "places are remembered")
            // The same parts again, as by a second process, and one that continues nothing.
            try expect(try await take(history, [a, b], upTo: 50) == [], "parts are taken once")
            let wrong = Example.part(1, after: Example.point(4), to: 9)
            let next = Example.part(2, after: b.place, to: 4)
            try expect(
                try await take(history, [wrong, next], upTo: 50) == [next.shard], "only what continues is taken")
            try expect(try await history.places().end == LogPosition(40), "the end waits for all parts")
            let events = try await history.events(EventQuery(project: "p")).events
            try expect(events.count == 3, "events come with the places: \(events.count)")
        },
        Check("A leaderboard is as it was at the place") { history in
            let board = FeedBoard(
                key: LeaderboardKey(project: "p", id: "race"),
                definition: LeaderboardDefinition(
                    columns: [
                        Column(name: "s", type: .decimal, order: .ascending, operator: .best, maximum: .decimal(9))
                    ],
                    windows: [WindowDefinition(name: "w", schedule: .every(CalendarCycle(.week)))], version: 3))
            var part = Example.part(1, after: nil, to: 5)
            part.boards = [FeedBoards.Change(number: 7, board: board)]
            let alike = FeedBoard(key: LeaderboardKey(project: "q", id: "lap"), definition: board.definition)
            part.boards += [FeedBoards.Change(number: 9, board: alike), FeedBoards.Change(number: 10, board: alike)]
            _ = try await take(history, [part])
            try expect(
                try await history.boards(7...9, of: part.shard) == [7: board, 9: alike], "a range has both ends")
            try expect(try await history.board(7, of: part.shard) == board, "it is read as it was stored")
            try expect(try await history.board(8, of: part.shard) == nil, "others aren't known")
            try expect(try await history.board(7, of: ShardID(2)) == nil, "numbers belong to a shard")
            var end = Example.part(1, after: part.place, to: 6)
            end.boards = [FeedBoards.Change(number: 7, board: nil)]
            _ = try await take(history, [end])
            try expect(try await history.board(7, of: part.shard) == nil, "a deleted one is gone")
        },
        Check("Nothing is left of a person who is erased, except what came later") { history in
            var part = Example.part(1, after: nil, to: 5)
            part.events = [
                Example.event(1, 0, user: "ann"), Example.event(1, 1, user: "bob"),
                Example.event(1, 2, user: "ann", project: "q"),
            ]
            part.events += ["p", "q"].map { Example.seasonEnd(1, 3, first: ["a%", "ann", "anna"], project: $0) }
            _ = try await take(history, [part])
            var end = Example.part(2, after: nil, to: 1)
            end.erased = [ErasedUser(project: "p", name: Array("ann".utf8))]
            end.events = [Example.event(2, 0, user: "ann")]
            _ = try await take(history, [end])
            let events = try await history.events(EventQuery(project: "p")).events
            try expect(events.map(\.user) == ["bob", nil, "ann"], "\(events.map(\.user))")
            let details = events[1].details
            try expect(
                !details.contains(#""ann""#) && details.contains(#""anna""#) && details.contains(#""a%""#), details)
            let others = try await history.events(EventQuery(project: "q")).events
            try expect(others.count == 2 && others[1].details.contains(#""ann""#), "another project")
        },
        Check("The erasure of a lagging shard spares the events of a player who has returned") { history in
            var part = Example.part(1, after: nil, to: 5)
            part.events = (0..<3).map { Example.event(UInt64($0 + 1), 0, user: "ann", later: $0) }
            _ = try await take(history, [part])
            var lagging = Example.part(2, after: nil, to: 1)
            lagging.events = []
            lagging.erased = [ErasedUser(project: "p", name: Array("ann".utf8), at: part.events[1].at)]
            _ = try await take(history, [lagging])
            for user in [nil, "ann"] {
                var query = EventQuery(project: "p")
                query.user = user
                let times = try await history.events(query).events.map(\.at)
                try expect(times == [part.events[2].at], "\(times)")
            }
        },
        Check("Gaps are written down") { history in
            var part = Example.part(1, after: nil, to: 5)
            part.gap = FeedGap(records: 2...4, reason: .cut)
            _ = try await take(history, [part])
            let gaps = try await history.gaps()
            try expect(gaps == [ShardGap(shard: part.shard, gap: part.gap!, at: Example.now)], "\(gaps)")
        },
        Check("A gap is filled step by step, and each step once") { history in
            var part = Example.part(1, after: nil, to: 5)
            part.gap = FeedGap(records: 2...4, reason: .cut)
            _ = try await take(history, [part])
            let gap = try await history.gaps()[0]
            func fill(_ gap: ShardGap, through record: UInt64) async throws -> Bool {
                let events = [Example.event(record, 7, user: "bob")]
                let ann = ErasedUser(project: "p", name: Array("ann".utf8))
                return try await history.fill(
                    gap, through: record, with: events, PlayTally(), erasing: [ann], at: Example.now)
            }
            let end = try await history.events(EventQuery(project: "p")).end
            try expect(try await fill(gap, through: 3), "the first records")
            try expect(try await !fill(gap, through: 3), "not twice")
            let rest = try await history.gaps()
            try expect(rest.map(\.gap.records) == [4...4], "\(rest)")
            try expect(try await fill(rest[0], through: 4), "the last one")
            try expect(try await history.gaps().isEmpty, "no gap is left")
            var query = EventQuery(project: "p")
            let users = try await history.events(query).events.map(\.user)
            try expect(users == ["bob", "bob"], "\(users)")
            query.after = end
            try expect(try await history.events(query).events.count == 2, "programs that read on get them")
        },
    ]

    private static func take(
        _ history: any History, _ parts: [FeedPart], upTo end: UInt64? = nil
    ) async throws -> Set<ShardID> {
        try await history.take(parts, upTo: end.map(LogPosition.init), at: Example.now)
    }
}

// MARK: - Searching

extension HistoryConformance {
    private static let searchChecks = [
        Check("Pages continue each other, and the last one leads to later events") { history in
            var last: FeedPart?
            for turn in 0..<4 {
                var part = Example.part(1, after: last?.place, to: UInt64(turn) + 1)
                part.events = (0..<5).map { Example.event(UInt64(turn), $0, user: "u\($0)") }
                _ = try await take(history, [part])
                last = part
            }
            var query = EventQuery(project: "p")
            query.limit = 3
            var ids: [String] = []
            while true {
                let page = try await history.events(query)
                ids += page.events.map(\.id)
                query.after = page.end
                if !page.hasMore { break }
                try expect(page.events.count == 3, "a page is full: \(page.events.count)")
            }
            let expected = (0..<4).flatMap { turn in (0..<5).map { Example.id(UInt64(turn), $0).description } }
            try expect(ids == expected, "every event once, in order: \(ids)")
            try expect(try await history.events(query).events.isEmpty, "nothing is new")
            var part = Example.part(1, after: last?.place, to: 9)
            part.events = [Example.event(9, 0, user: "ann")]
            _ = try await take(history, [part])
            try expect(
                try await history.events(query).events.map(\.id) == part.events.map(\.id.description), "the new one")
        },
        Check("Events are found by project, type, leaderboard, member and time") { history in
            var part = Example.part(1, after: nil, to: 5)
            part.events = [
                Example.event(1, 0, user: "ann"), Example.event(1, 1, user: "bob"),
                Example.event(1, 2, user: "ann", board: "other"), Example.event(1, 3, user: "ann", project: "q"),
                Example.event(1, 4, user: "ann", type: .leaderChanged, later: 60),
            ]
            _ = try await take(history, [part])
            func places(_ change: (inout EventQuery) -> Void) async throws -> [Int] {
                var query = EventQuery(project: "p")
                change(&query)
                let ids = try await history.events(query).events.map(\.id)
                return (0..<5).filter { place in ids.contains { $0.hasPrefix("evt_1_1_\(place)_") } }
            }
            try expect(try await places { _ in } == [0, 1, 2, 4], "of the project")
            try expect(try await places { $0.project = "q" } == [3], "of the other project")
            try expect(try await places { $0.user = "ann" } == [0, 2, 4], "of a member")
            try expect(try await places { $0.leaderboard = "other" } == [2], "of a leaderboard")
            try expect(try await places { $0.types = [.leaderChanged, .seasonClosed] } == [4], "of a type")
            try expect(
                try await places {
                    $0.user = "ann"
                    $0.leaderboard = "race"
                } == [0, 4], "of a member on a leaderboard")
            try expect(
                try await places { $0.since = Example.now.advanced(by: .seconds(1)) } == [4], "since a time")
            try expect(try await places { $0.user = "' OR 1=1 --" } == [], "texts stay texts")
        },
        Check("The latest events are those of a player, or all but scores") { history in
            var last: FeedPart?
            for turn in 1...3 {
                var part = Example.part(1, after: last?.place, to: UInt64(turn))
                part.events = [
                    Example.event(UInt64(turn), 0, user: "ann"),
                    Example.event(UInt64(turn), 1, user: "bob", type: .leaderChanged),
                    Example.event(UInt64(turn), 2, user: "bob", project: "q"),
                ]
                _ = try await take(history, [part])
                last = part
            }
            func latest(_ user: String?, _ limit: Int) async throws -> [String] {
                try await history.latest(of: "p", user: user, limit: limit).map(\.id)
            }
            let leads = [3, 2, 1].map { Example.id($0, 1, .leaderChanged).description }
            let scores = [3, 2].map { Example.id($0, 0).description }
            try expect(try await latest("ann", 2) == scores, "of a player")
            try expect(try await latest("bob", 9) == leads, "of the project")
            try expect(try await latest(nil, 2) == Array(leads.prefix(2)), "no scores")
            try expect(try await latest("nobody", 2).isEmpty, "of nobody")
        },
        Check("It is known which projects have events that weren't published") { history in
            try expect(try await history.unpublished().isEmpty, "none at first")
            var part = Example.part(1, after: nil, to: 5)
            part.events = [Example.event(1, 0, user: "ann"), Example.event(1, 1, user: "ann", project: "q")]
            _ = try await take(history, [part])
            try expect(try await history.unpublished() == ["p": .start, "q": .start], "both are new")
            let page = try await history.events(EventQuery(project: "p"))
            let end = OutletPlace(page.end, rare: EventPlace(turn: 9, number: 8))
            try await history.notePublished(["p": end])
            try expect(try await history.unpublished() == ["q": .start], "one is published")
            _ = try await take(history, [Example.part(1, after: part.place, to: 6)])
            try expect(try await history.unpublished() == ["p": end, "q": .start], "and has news again")
        },
        Check("An event comes back as it was") { history in
            var part = Example.part(1, after: nil, to: 5)
            part.events = [Example.event(1, 0, user: "a\u{0}b \"ä\" 🏁"), Example.event(1, 1, bytes: [0xFF, 0x1A, 65])]
            _ = try await take(history, [part])
            let events = try await history.events(EventQuery(project: "p")).events
            try expect(events.map(\.user) == ["a\u{1A}00b \"ä\" 🏁", "\u{1A}ff\u{1A}1aA"], "\(events.map(\.user))")
            try expect(
                events[0].details.contains(#""score":5"#) && events[0].at == Example.now
                    && events[0].type == .scoreChanged, "\(events[0])")
        },
    ]
}

/// Records that no shard has written.
enum Example {
    static let now = Timestamp(rfc3339: "2026-12-24T12:00:00Z")!

    static func point(_ number: UInt64) -> ShardPoint {
        ShardPoint(
            position: LogPosition(number * 100), number: number, hash: ChainHash(low: .max - number, high: number),
            epoch: 1)
    }

    /// With one event.
    static func part(_ shard: UInt16, after: ShardPoint?, to number: UInt64) -> FeedPart {
        var part = FeedPart(shard: ShardID(shard), after: after, place: point(number))
        part.events = [event(number, 0, user: "ann")]
        return part
    }

    static func id(_ record: UInt64, _ operation: Int, _ type: EventType = .scoreChanged) -> EventID {
        EventID(shard: ShardID(1), record: record, operation: operation, type: type, board: 0, chain: 1)
    }

    static func seasonEnd(_ record: UInt64, _ operation: Int, first: [String], project: String) -> FeedEvent {
        let entries = first.enumerated().map { index, user in
            Entry(
                rank: Rank(index: index), user: Array(user.utf8), score: Score([.integer(5)]), updatedAt: nil,
                metadata: nil)
        }
        return FeedEvent(
            id: id(record, operation, .seasonClosed), at: now, key: LeaderboardKey(project: project, id: "race"),
            content: .seasonClosed(
                FeedEvent.End(
                    window: "w", season: "s", entryCount: first.count, content: .zero, first: entries)))
    }

    static func event(
        _ record: UInt64, _ operation: Int, user: String, project: String = "p", board: String = "race",
        type: EventType = .scoreChanged, later seconds: Int = 0
    ) -> FeedEvent {
        event(
            record, operation, bytes: Array(user.utf8), project: project, board: board, type: type, later: seconds)
    }

    static func event(
        _ record: UInt64, _ operation: Int, bytes user: [UInt8], project: String = "p", board: String = "race",
        type: EventType = .scoreChanged, later seconds: Int = 0
    ) -> FeedEvent {
        var outcome = SubmissionOutcome(status: .accepted)
        outcome.score = Score([.integer(5)])
        outcome.rank = Rank(1)
        let run = FeedEvent.Scored(
            user: user, submitted: outcome.score, reachedAt: now, outcome: outcome, metadata: [], dimensions: [])
        return FeedEvent(
            id: id(record, operation, type), at: now.advanced(by: .seconds(seconds)),
            key: LeaderboardKey(project: project, id: board), content: .score(run))
    }
}
