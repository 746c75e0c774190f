import Leaderboards
import ShardModel
import TestSupport
import Testing

@testable import ShardEngine

@Suite("Many seasons")
struct ManySeasonsTests {
    private func harness(_ expiry: Expiry = Expiry()) -> ShardHarness {
        let windows = ["one", "two"].map { WindowDefinition(name: $0, schedule: .every(.daily)) }
        return Examples.harness(LeaderboardDefinition(columns: [Examples.column()], windows: windows, expiry: expiry))
    }

    /// Each day has a player of its own.
    private func backfill(_ days: some Sequence<Int>, _ harness: ShardHarness) throws {
        let scores = days.map { day in
            Entrant(
                user: "m\(day)", score: [.integer(1)], at: Examples.start.advanced(by: .seconds(-86_400 * day)),
                metadata: "{\"n\":\(day * day)}")
        }
        let outcomes = try harness.submit(SubmissionBatch(scores))
        #expect(outcomes.count(where: { $0.refusal == nil }) == scores.count)
        harness.commit()
    }

    private func pass(hours: Int, _ harness: ShardHarness) throws {
        harness.now = harness.now.advanced(by: .seconds(3600 * hours))
        try harness.closeDueSeasons()
        harness.commit()
    }

    private func leaderboard(_ harness: ShardHarness) throws -> Leaderboard {
        try #require(harness.shard.inMemory(Examples.key))
    }

    private func visitCount(_ harness: ShardHarness, during work: () throws -> Void) throws -> Int {
        let members = try leaderboard(harness).members
        let index = try #require(members.seasonIndex)
        let before = index.visitCount
        try work()
        #expect(members.seasonIndex === index)
        return index.visitCount - before
    }

    @Test("Dropping seasons looks at less than twice as many others if there are ten times as many")
    func dropping() throws {
        let counts = try [90, 900].map { dayCount in
            let harness = harness(Expiry(seasonsKept: 2))
            try backfill(1...40, harness)
            try pass(hours: 12, harness)
            try backfill(41...40 + dayCount, harness)
            let count = try visitCount(harness) { try pass(hours: 13, harness) }
            #expect(try leaderboard(harness).seasons.count == 2 * (dayCount + 2))
            return count
        }
        #expect(counts[0] > 0 && counts[1] < 2 * counts[0])
    }

    @Test("Removing players looks only at their own seasons")
    func removing() throws {
        let counts = try [90, 900].map { dayCount in
            let harness = harness()
            try backfill(1...dayCount, harness)
            return try visitCount(harness) { for day in 1...40 { #expect(harness.removeEntry(of: "m\(day)") == nil) } }
        }
        #expect(counts[0] > 0 && counts[1] == counts[0])
    }

    @Test("A ban watches the leaders of the player's own seasons, and of none for a new player")
    func watchedLeaders() throws {
        let harness = harness()
        try backfill(1...90, harness)
        let leaderboard = try leaderboard(harness)
        let counts = ["m7", "new"].map { harness.shard.leaders(of: leaderboard, watching: $0.utf8)?.rankings.count }
        #expect(counts == [3, 1])
    }

    @Test("A batch pauses if a rule hides its players among many crowded seasons")
    func hidingPause() throws {
        let harness = harness()
        for day in 1...100 {
            let time = Examples.start.advanced(by: .seconds(-86_400 * day))
            let crowd = (0...SeasonsByMember.listedCountMax).map {
                Entrant(user: "m\($0)", score: [.integer(1)], at: time)
            }
            _ = try harness.submit(SubmissionBatch(crowd))
            harness.commit()
        }
        try harness.command { shard, record throws(Refusal) in
            try shard.setReviewRules([ReviewRule(.beyond, 9, .hide)], of: Examples.key, into: &record)
        }.get()
        let cheaters = (0..<500).map { Entrant(user: "c\($0)", score: [.integer(10)]) }
        #expect(try 200..<400 ~= harness.submit(SubmissionBatch(cheaters)).count)
    }

    @Test("A small season that is loaded looks for hidden players among its own")
    func hiddenCandidates() throws {
        let harness = harness()
        try backfill(1...90, harness)
        let board = try #require(try leaderboard(harness).seasons.last?.board)
        let everybody = Dictionary(uniqueKeysWithValues: (0..<UInt32(90)).map { ($0, true) })
        #expect(board.candidates(among: everybody) == [board.member(of: 0)])
    }

    @Test("Closings in a row log the same bytes as single ones, also with seasons on disk", arguments: [1, 7, 40])
    func runs(kept: Int) throws {
        var random = SplitMix64(seed: UInt64(kept))
        let days = (1...120).shuffled(using: &random)
        let (run, singles) = (harness(Expiry(seasonsKept: kept)), harness(Expiry(seasonsKept: kept)))
        for harness in [run, singles] {
            try backfill(days[..<50], harness)
            try pass(hours: 12, harness)
            try backfill(days[50...], harness)
            try pass(hours: 13, harness)
            harness.checkpoint()
            harness.shard.evictSealedSeasons()
        }
        try pass(hours: 12, run)
        singles.now = run.now
        let other = try leaderboard(singles)
        for slot in other.seasons where !slot.isClosed {
            _ = singles.command { shard, record in shard.close(slot, of: other, into: &record) }
        }
        singles.commit()
        #expect(run.payloads == singles.payloads)
        let ages = try leaderboard(run).seasons.filter { $0.window == "one" }.map {
            Examples.start.day - $0.season.start.day
        }
        #expect(ages == days.filter { $0 <= kept })
        #expect(try run.replayed().stateHash() == run.stateHash())
        #expect(try run.stateHash(of: run.recovered(from: run.generation)) == run.stateHash())
    }

    @Test(
        "A member's seasons agree with a scan while boards fill, close, load and go", arguments: 0..<3 as Range<UInt64>)
    func members(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = harness(Expiry(seasonsKept: 40))
        try backfill(1...70, harness)
        for step in 1...400 {
            let (user, age) = ("m\(random.below(70))", random.chance(4) ? random.below(70) : 0)
            try harness.enter(user, Int64(step), at: harness.now.advanced(by: .seconds(-86_400 * age)))
            if random.chance(8) { #expect(harness.removeEntry(of: user) == nil) }
            if step % 20 == 0 { try pass(hours: 5, harness) }
            if step % 90 == 0 {
                harness.checkpoint()
                harness.shard.evictSealedSeasons()
            }
            if step % 90 == 10 { try harness.load(harness.shard.quotas.missingSeasons) }
            let (leaderboard, member) = (try leaderboard(harness), UInt32(random.below(70)))
            let expected = leaderboard.seasons.filter { $0.board?.slot(of: member) != nil }.map { $0.name }
            let found = leaderboard.slots(withEntryOf: member, includingClosed: true).map { $0.name }
            #expect(found == expected && leaderboard.seasonsByMember != nil, "seed \(seed), step \(step)")
        }
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test(
        "A ban finds parts that are added between bans, and unfolds only those with the player",
        arguments: [nil, 3] as [Int?])
    func parts(idleDays: Int?) throws {
        var definition = LeaderboardDefinition(
            columns: [Examples.column()], dimensions: ["car", "track"], runDimensions: ["car", "track"])
        definition.expiry = Expiry(idleDays: idleDays)
        let harness = Examples.harness(definition)
        for number in 0..<6 {
            for user in ["ann", "m\(number)"] {
                try harness.enter(user, 1, attributes: [("car", "c\(number)"), ("track", "t\(number)")])
            }
            harness.shard.restAll()
            try harness.command { shard, record throws(Refusal) in
                try shard.setHidden(true, Examples.key, user: Array("m\(number)".utf8), into: &record)
            }.get()
            #expect(try harness.top(BoardSelector(dimension: "car", value: "c\(number)")) == ["1 ann"])
            let whole = try leaderboard(harness)
            #expect(
                harness.shard.levelNumbers(of: whole) == whole.allLevels.compactMap { harness.shard.numbers[$0.key] })
        }
        try harness.enter("ann", 1, attributes: [("car", "own")])
        harness.shard.restAll()
        try harness.command { shard, record throws(Refusal) in
            try shard.setHidden(false, Examples.key, user: Array("m0".utf8), into: &record)
        }.get()
        let number = try #require(
            harness.shard.numbers[LevelKey(whole: Examples.key, dimension: "car", value: "own").key])
        #expect(harness.shard.residentLeaderboard(number).isResting)
    }
}
