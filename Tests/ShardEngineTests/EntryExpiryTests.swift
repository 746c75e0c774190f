import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

@Suite("Entries and seasons that expire")
struct EntryExpiryTests {
    private static let day = Duration.seconds(86_400)

    private func definition(_ random: inout SplitMix64, _ expiry: Expiry) -> LeaderboardDefinition {
        let column = Column(name: "points", type: .integer, order: .descending, operator: .best)
        return LeaderboardDefinition(
            columns: [column], tie: random.pick(TieRule.allCases),
            windows: [WindowDefinition(name: "weekly", schedule: .every(.weekly))], dimensions: ["country"],
            expiry: expiry)
    }

    private func harness(_ definition: LeaderboardDefinition) -> ShardHarness {
        let harness = ShardHarness(at: Timestamp(rfc3339: "2026-11-02T12:00:00Z")!)
        _ = harness.create(Examples.key, definition)
        return harness
    }

    private func names(_ harness: ShardHarness, _ selector: BoardSelector = BoardSelector()) throws -> Set<String> {
        Set(try harness.top(selector).map { String($0.split(separator: " ")[1]) })
    }

    private func update(_ harness: ShardHarness, _ change: (inout LeaderboardDefinition) -> Void) throws {
        try harness.load(harness.shard.missing(for: Examples.key))
        var definition = try harness.shard.describe(Examples.key, now: harness.now).definition
        change(&definition)
        let result = harness.command { shard, record throws(Refusal) in
            try shard.update(Examples.key, definition, replacing: definition.version, into: &record)
        }
        #expect(result.refusal == nil)
        harness.commit()
    }

    @Test(
        "Whoever sends no score for some days leaves the open rankings, after restarts and replays too",
        arguments: 1...12 as ClosedRange<UInt64>)
    func idle(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let idleDays = 1 + random.below(6)
        let harness = harness(definition(&random, Expiry(idleDays: idleDays, seasonsKept: 2)))
        var lastDays: [String: Int] = [:]
        for today in 0..<40 {
            for _ in 0..<random.below(8) {
                let user = "m\(random.below(24))"
                var entrant = Entrant(user: user, score: [.integer(Int64(random.below(5)))])
                if random.chance(3) { entrant.attributes = [("country", "NO")] }
                // A score that isn't better counts as well.
                _ = try harness.submit(SubmissionBatch([entrant]))
                lastDays[user] = today
            }
            if random.chance(5), let user = lastDays.keys.sorted().first {
                harness.commit()
                #expect(harness.removeEntry(of: user) == nil)
                lastDays[user] = nil
            }
            harness.commit()
            if random.chance(3) { harness.checkpoint() }
            if random.chance(4) { try harness.restart() }
            harness.now = harness.now.advanced(by: Self.day)
            try harness.closeDueSeasons()
            harness.commit()
            lastDays = lastDays.filter { today + 1 <= $0.value + idleDays }
            #expect(try names(harness) == Set(lastDays.keys), "seed \(seed), day \(today)")
        }
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
        harness.checkpoint()
        try harness.restart()
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
        try harness.load(harness.shard.quotas.missingSeasons)
        #expect(harness.shard.quotas.usageProblems() == [])
        // Everybody goes, and with the last season in which they played also their names.
        harness.now = harness.now.advanced(by: .seconds(20 * 86_400))
        try harness.closeDueSeasons()
        harness.commit()
        #expect(try names(harness).isEmpty)
        for _ in 0..<3 {
            try harness.enter("last", 1)
            harness.now = harness.now.advanced(by: .seconds(7 * 86_400))
            try harness.closeDueSeasons()
            harness.commit()
        }
        let holdings = harness.shard.usage(of: "p").holdings
        // One name, and a row in each of two seasons.
        #expect(holdings.entries == 2 && holdings.storedBytes == 513 + 16 + 4 + 2 * 36)
        #expect(try harness.garbage().isEmpty)
    }

    @Test("Only the latest seasons are kept, and no late score opens an older one again")
    func seasons() throws {
        var random = SplitMix64(seed: 1)
        let harness = harness(definition(&random, Expiry(seasonsKept: 2)))
        let start = harness.now
        for week in 0..<5 {
            for user in ["ann", "bob"] {
                let entrant = Entrant(user: user, score: [.integer(Int64(week))], metadata: #"{"car":1}"#)
                _ = try harness.submit(SubmissionBatch([entrant]))
            }
            harness.now = harness.now.advanced(by: .seconds(7 * 86_400))
            harness.commit()
            if week % 2 == 0 { harness.checkpoint() }
            harness.shard.evictSealedSeasons()
            try harness.closeDueSeasons()
            harness.commit()
        }
        func seasons() throws -> [String] {
            try harness.shard.seasons(of: Examples.key, window: "weekly", now: harness.now).map(\.season.id)
        }
        #expect(try seasons() == ["2026-W50", "2026-W49", "2026-W48"])
        try harness.enter("ann", 99, at: start)
        #expect(try seasons().count == 3 && names(harness) == ["ann", "bob"])
        try harness.load(harness.shard.quotas.missingSeasons)
        #expect(harness.shard.quotas.usageProblems() == [])
        var (places, boards) = (RecordPlaces(), FeedBoards())
        let events = try places.events(of: harness.payloads, &boards)
        #expect(events.count { $0.type == .seasonRemoved } == 3)
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
    }

    @Test("Members who were there before the rule have all of its days")
    func laterRule() throws {
        var random = SplitMix64(seed: 1)
        let harness = harness(definition(&random, Expiry()))
        try harness.enter("ann", 1)
        harness.now = harness.now.advanced(by: .seconds(30 * 86_400))
        try update(harness) { $0.expiry.idleDays = 10 }
        harness.now = harness.now.advanced(by: .seconds(9 * 86_400))
        try update(harness) { $0.expiry.idleDays = 9 }
        try harness.closeDueSeasons()
        harness.commit()
        #expect(try names(harness) == ["ann"])
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        #expect(try names(harness).isEmpty)
        harness.commit()
        var (places, boards) = (RecordPlaces(), FeedBoards())
        let last = try #require(try places.events(of: harness.payloads, &boards).last)
        #expect(last.type == .entryExpired && last.user == Array("ann".utf8))
    }

    @Test("After a change of the rule, a large leaderboard finds its next expiry in steps")
    func largeLeaderboard() throws {
        let column = Column(name: "points", type: .integer, order: .descending, operator: .best)
        let harness = harness(LeaderboardDefinition(columns: [column], tie: TieRule.allCases[0]))
        for batch in 0..<34 {
            let entrants = (0..<500).map { Entrant(user: "m\(batch)-\($0)", score: [.integer(Int64($0))]) }
            _ = try harness.submit(SubmissionBatch(entrants))
            harness.commit()
        }
        try update(harness) { $0.expiry.idleDays = 10 }
        #expect(harness.shard.nextDeadline == harness.now)
        let recordCount = harness.payloads.count
        for _ in 0..<4 { try harness.closeDueSeasons() }
        harness.commit()
        #expect(harness.shard.nextDeadline == Timestamp(rfc3339: "2026-11-13T00:00:00Z"))
        #expect(harness.payloads.count == recordCount)
    }

    @Test("The end of a season tells its first places, without those who are hidden", arguments: TieRule.allCases)
    func firstPlaces(tie: TieRule) throws {
        let column = Column(name: "points", type: .integer, order: .descending, operator: .best)
        let window = WindowDefinition(name: "weekly", schedule: .every(.weekly))
        let harness = harness(LeaderboardDefinition(columns: [column], tie: tie, windows: [window]))
        let entrants = (0..<150).map { Entrant(user: "m\($0)", score: [.integer(Int64($0 / 3))]) }
        _ = try harness.submit(SubmissionBatch(entrants))
        _ = harness.command { shard, record throws(Refusal) in
            try shard.setHidden(true, Examples.key, user: Array("m149".utf8), into: &record)
        }
        harness.commit()
        let top = try harness.top(BoardSelector(window: "weekly"))
        harness.now = harness.now.advanced(by: .seconds(7 * 86_400))
        try harness.closeDueSeasons()
        harness.commit()
        var (places, boards) = (RecordPlaces(), FeedBoards())
        let events = try places.events(of: harness.payloads, &boards)
        let closing = events.last { $0.type == .seasonClosed }
        guard case .seasonClosed(let end)? = closing?.content, let first = end.first else {
            Issue.record("no season has ended")
            return
        }
        #expect(first.map { "\($0.rank) \(String(decoding: $0.user, as: UTF8.self))" } == Array(top.prefix(100)))
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("Idle days and kept seasons have limits")
    func limits() {
        var random = SplitMix64(seed: 1)
        let wrong = definition(&random, Expiry(idleDays: 0, seasonsKept: 1001))
        #expect(wrong.problems().map(\.field) == ["expire.idle_days", "expire.seasons_kept"])
    }
}
