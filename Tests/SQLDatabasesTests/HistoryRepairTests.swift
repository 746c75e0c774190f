import EventHistories
import Events
import Leaderboards
import ShardModel
import TestSupport
import Testing

@testable import SQLDatabases

private let race = LeaderboardKey(project: "p", id: "race")
private let noon = Timestamp(rfc3339: "2026-12-30T12:00:00Z")!

extension SQLHistory {
    /// Stores records of one shard. The first creates a leaderboard, and each other one has a score, one a second.
    fileprivate func store(
        _ records: ClosedRange<UInt64>, after gap: ClosedRange<UInt64>? = nil, chain: UInt32 = 0, daysLater: Int = 0
    ) async throws {
        let shard = ShardID(1)
        var part = FeedPart(
            shard: shard, after: try await places().shards[shard],
            place: ShardPoint(position: .start, number: records.upperBound, hash: .zero, epoch: 1))
        part.gap = gap.map { FeedGap(records: $0, reason: .otherHistory) }
        for record in records {
            let (at, user) = (noon.advanced(by: .seconds(record)), Array("u\(record % 3)".utf8))
            var outcome = SubmissionOutcome(status: .accepted)
            outcome.score = Score([.integer(1)])
            if record > 4 { outcome.previousScore = outcome.score }
            let run = FeedEvent.Scored(user: user, submitted: outcome.score, reachedAt: at, outcome: outcome)
            let type: EventType = record == 1 ? .leaderboardCreated : .scoreChanged
            let id = EventID(shard: shard, record: record, operation: 0, type: type, board: 0, chain: chain)
            part.events.append(
                FeedEvent(id: id, at: at, key: race, content: type.isScore ? .score(run) : .definition(version: 1)))
            let play = Play(race, user: user, arrivedAt: at, reachedAt: at, isChange: true, isFirst: record <= 4)
            if type.isScore { part.plays.add([play], at: .start) { _ in .utc } }
        }
        _ = try await take([part], upTo: nil, at: noon.advanced(by: .seconds(86_400 * daysLater)))
    }

    @discardableResult
    fileprivate func repair() async throws -> HistoryRepair {
        var repair = try #require(try await beginRepair(after: nil))
        while let project = repair.projects.first { try await advance(&repair, in: project, zone: .utc) }
        try await finish(repair)
        return repair
    }

    fileprivate func all(after place: EventPlace = .start) async throws -> EventPage {
        var query = EventQuery(project: "p")
        (query.after, query.limit) = (place, 1000)
        return try await events(query)
    }
}

struct HistoryRepairTests {
    private func with(_ engine: Engine, _ body: (SQLHistory) async throws -> Void) async throws {
        let place = try await engine.place()
        let history: SQLHistory
        switch place {
        case .sqlite(let directory): history = try await .sqlite(path: directory.subpath("history.sqlite"))
        case .postgres(let configuration): history = try await .postgres(configuration)
        }
        try await body(history)
        await history.close()
        withExtendedLifetime(place) {}
    }

    @Test(arguments: Engine.allCases)
    func `A season's closing is a duplicate only if its time is the same too`(_ engine: Engine) async throws {
        try await with(engine) { history in
            let (shard, later) = (ShardID(1), noon.advanced(by: .seconds(5)))
            var id = EventID(shard: shard, record: 1, operation: 0, type: .seasonClosed, board: 1, chain: 0)
            id.seasonIdentity = "5c1f"
            let end = FeedEvent.End(window: "day", season: "1", entryCount: 0, content: .zero)
            for (reading, at) in [noon, noon, later].enumerated() {
                var part = FeedPart(
                    shard: shard, after: try await history.places().shards[shard],
                    place: ShardPoint(position: .start, number: UInt64(reading + 1), hash: .zero, epoch: 1))
                if reading > 0 { part.gap = FeedGap(records: 0...UInt64(reading), reason: .otherHistory) }
                part.events = [FeedEvent(id: id, at: at, key: race, content: .seasonClosed(end))]
                _ = try await history.take([part], upTo: nil, at: noon)
            }
            #expect(try await history.repair().removedCount == 1)
            #expect(try await history.all().events.map(\.at) == [noon, later])
        }
    }

    @Test(arguments: Engine.allCases, [true, false])
    func `Duplicates are never read, and go with their counts and gaps`(_ engine: Engine, hasMinutes: Bool) async throws
    {
        try await with(engine) { history in
            try await history.store(1...200)
            try await history.store(1...300, after: 0...200)
            // In another volume.
            try await history.store(101...300, after: 100...300, daysLater: 2)
            if !hasMinutes {
                _ = try await history.write { (connection) throws(SQLError) in
                    try connection.run("DELETE FROM history_spans WHERE step = 0")
                }
            }
            let before = try await history.all()
            #expect(before.events.map { Int($0.id.split(separator: "_")[2])! } == Array(1...300))
            let (endpoint, cursor) = (EndpointKey(project: "p", id: "end_a"), EventPlace(turn: 2, number: 1))
            try await history.enqueue(
                Delivery.all(of: before.events[0], at: cursor, topCount: 1, to: endpoint, queuedAt: noon))

            var interrupted = try #require(try await history.beginRepair(after: nil))
            try await history.advance(&interrupted, in: "p", zone: .utc)
            #expect(interrupted.removedCount == 200)
            #expect(try await history.repair().removedCount == 200)

            let after = try await history.all()
            #expect(after.events == before.events && after.places == before.places)
            #expect(try await history.all(after: cursor).events == Array(before.events.suffix(100)))
            #expect(try await history.gaps() == [])
            #expect(try await history.deliveryOverview(since: nil).ends["p"] == after.end)
            #expect(try await history.waiting(for: endpoint, limit: 1).first?.place == after.places[0])
            for (step, start) in [(ScoreSpan.Step.day, noon.day), (.hour, noon.day * 24 + 12)] {
                for (board, peak) in [("", 60), ("race", 0)] {
                    let span = ScoreSpan(step, start, project: "p", leaderboard: board)
                    let sums = try await history.scores(from: span, count: 1).sums
                    #expect(sums == [ScoreSums(scores: 299, changes: 299, newEntries: 3, peak: peak)])
                }
            }
            #expect(try await history.beginRepair(after: nil) == nil)
        }
    }

    @Test(arguments: Engine.allCases)
    func `A real gap stays, for the records that differ`(_ engine: Engine) async throws {
        try await with(engine) { history in
            try await history.store(1...20)
            try await history.store(6...8, after: 5...20)
            let early = try await history.repair()
            #expect(try await history.beginRepair(after: early) == nil)
            try await history.store(9...10)
            try await history.store(11...25, chain: 7)
            #expect(try await history.beginRepair(after: early) != nil)
            #expect(try await history.repair().removedCount == 2)
            #expect(try await history.all().events.count == 35)
            #expect(try await history.gaps().map(\.gap.records) == [11...20])
            #expect(try await history.beginRepair(after: nil) == nil)
        }
    }

    @Test(arguments: Engine.allCases, [true, false])
    func `A replay that has read duplicates starts again, or is reported`(_ engine: Engine, isAdopted: Bool)
        async throws
    {
        try await with(engine) { history in
            try await history.store(1...5)
            try await history.store(3...6, after: 2...5)
            var progress = Replay.Progress(at: noon)
            (progress.stage, progress.isAdopted, progress.place) = (.ready, isAdopted, EventPlace(turn: 2, number: 4))
            let points = Column(name: "points", type: .integer, order: .descending, operator: .sum)
            try await history.start(Replay(race, id: "r1", by: LeaderboardDefinition(columns: [points]), progress))
            #expect(try await history.repair().doubtful == (isAdopted ? [race] : []))
            #expect(try await history.replay(of: race)?.progress.stage == (isAdopted ? .ready : .new))
        }
    }
}
