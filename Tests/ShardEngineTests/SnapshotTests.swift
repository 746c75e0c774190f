import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

@Suite("Snapshots of the all-time ranking")
struct SnapshotTests {
    private let key = LeaderboardKey(project: "p", id: "a")
    private static let day = CalendarCycle(.day)

    private func definition(
        _ random: inout SplitMix64, keeping count: Int, dimensions: [String] = ["country"]
    ) -> LeaderboardDefinition {
        let column = Column(name: "points", type: .integer, order: .descending, operator: .latest)
        let days = WindowDefinition(name: "days", schedule: .every(Self.day), keepingSnapshots: count)
        let weekly = WindowDefinition(name: "weekly", schedule: .every(CalendarCycle(.week)))
        return LeaderboardDefinition(
            columns: [column], tie: random.pick(TieRule.allCases), windows: [weekly, days], dimensions: dimensions)
    }

    private func page(
        _ harness: ShardHarness, _ shard: Shard? = nil, season: String? = nil, country: String? = nil
    ) throws -> Page {
        let shard = shard ?? harness.shard
        var selector = BoardSelector()
        if let season { (selector.window, selector.season) = ("days", season) }
        if let country { (selector.dimension, selector.value) = ("country", country) }
        while true {
            let missing = shard.missing(for: key, selector, now: harness.now)
            if missing.isEmpty { break }
            try ShardHarness.load(missing, into: shard, from: harness.store)
        }
        return try shard.page(key, selector, .from(offset: 0, limit: 1000), metadata: false, now: harness.now)
    }

    private func submit(_ harness: ShardHarness, _ random: inout SplitMix64) throws {
        var entrant = Entrant(user: "m\(random.below(30))", score: [.integer(Int64(random.below(10)))], metadata: "{}")
        if random.chance(2) { entrant.attributes = [("country", random.pick(["NO", "SE"]))] }
        _ = try harness.submit(SubmissionBatch([entrant]))
    }

    @Test(
        "Each day shows the ranking as it was at its end, after restarts and replays too",
        arguments: 1...12 as ClosedRange<UInt64>)
    func days(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = ShardHarness(at: Timestamp(rfc3339: "2026-12-01T00:00:00Z")!)
        _ = harness.create(key, definition(&random, keeping: 5))
        var expected: [String: (all: Page, norway: Page)] = [:]
        for day in 1...12 {
            let id = "2026-12-\(day < 10 ? "0" : "")\(day)"
            for _ in 0..<(day == 4 ? 0 : 12) {
                try submit(harness, &random)
                if random.chance(4) { harness.commit() }
                if random.chance(12) { harness.checkpoint() }
                if random.chance(20) { try harness.restart() }
            }
            expected[id] = (try page(harness), try page(harness, country: "NO"))
            #expect(try page(harness, season: id).entries == expected[id]!.all.entries, "the day that runs")
            harness.now = Timestamp(rfc3339: "\(id)T00:00:00Z")!.advanced(by: .seconds(86_400))
            harness.commit()
            // Sometimes the season is closed in time, sometimes the next score does it.
            if random.chance(2) { try harness.closeDueSeasons() }
            harness.commit()
        }
        try harness.closeDueSeasons()
        harness.checkpoint()
        harness.commit()
        let replayed = try harness.replayed()
        #expect(try harness.stateHash(of: replayed) == harness.stateHash())
        try harness.restart()
        for shard in [harness.shard, replayed] {
            for (id, pages) in expected {
                let found = try page(harness, shard, season: id)
                // Five are kept.
                if id < "2026-12-08" {
                    #expect(found.entries.isEmpty, "\(id)")
                    continue
                }
                #expect(found.entries == pages.all.entries && found.total == pages.all.total, "\(id)")
                #expect(try page(harness, shard, season: id, country: "NO").entries == pages.norway.entries, "\(id)")
            }
        }
    }

    @Test("A day without scores shows the ranking of the day before, and hidden and removed members are in none")
    func quietDays() throws {
        var random = SplitMix64(seed: 1)
        let harness = ShardHarness(at: Timestamp(rfc3339: "2026-12-01T12:00:00Z")!)
        _ = harness.create(key, definition(&random, keeping: 5))
        for user in ["ann", "bob", "cid"] {
            _ = try harness.submit(SubmissionBatch([Entrant(user: user, score: [.integer(3)])]))
        }
        // A record has one time.
        harness.commit()
        harness.now = harness.now.advanced(by: .seconds(3 * 86_400))
        try harness.closeDueSeasons()
        let quiet = try page(harness, season: "2026-12-03")
        #expect(quiet.entries.count == 3 && quiet.season == "2026-12-01")
        _ = harness.command { shard, record throws(Refusal) in
            try shard.setHidden(true, key, user: Array("ann".utf8), into: &record)
            try shard.removeEntry(key, user: Array("bob".utf8), into: &record)
        }
        #expect(try page(harness, season: "2026-12-01").entries.map(\.user) == [Array("cid".utf8)])
        harness.checkpoint()
        try harness.restart()
        #expect(try page(harness, season: "2026-12-01").entries.map(\.user) == [Array("cid".utf8)])
    }

    @Test("Snapshots need a day, week, month or year")
    func refusals() {
        let cron = WindowDefinition(
            name: "w", schedule: .cron(try! CronExpression("0 * * * *")), grace: .seconds(1), keepingSnapshots: 0)
        #expect(cron.problems(at: "w").map(\.field) == ["w.snapshots", "w.grace_seconds", "w.every"])
    }
}
