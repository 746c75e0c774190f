import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

/// The same scores under other rules.
@Suite("Drafts")
struct DraftTests {
    private let key = LeaderboardKey(project: "p", id: "a")

    private func definition(_ operator: Column.Operator) -> LeaderboardDefinition {
        let column = Column(name: "points", type: .integer, order: .descending, operator: `operator`)
        let day = WindowDefinition(name: "daily", schedule: .every(CalendarCycle(.day)))
        return LeaderboardDefinition(columns: [column], windows: [day])
    }

    /// Random scores of two days, numbered as in an upload.
    private func entrants(_ count: Int, from line: Int = 1, _ random: inout SplitMix64) -> [Entrant] {
        (0..<count).map { index in
            let at = RandomDefinitions.start.advanced(by: .seconds(random.below(2 * 86_400)))
            return Entrant(
                user: "m\(random.below(40))", score: [.integer(Int64(random.below(50)))], at: at,
                metadata: random.chance(3) ? #"{"car":1}"# : "", line: UInt64(line + index))
        }
    }

    private func step<Value>(
        _ harness: ShardHarness, _ body: (Shard, inout RecordBuilder) throws(Refusal) -> Value
    ) throws -> Value {
        try harness.load(harness.shard.missing(for: key))
        return try harness.command(body).get()
    }

    private func fill(_ entrants: [Entrant], _ harness: ShardHarness) throws -> [SubmissionOutcome] {
        try step(harness) { shard, record throws(Refusal) in
            try shard.fillDraft(of: key, SubmissionBatch(entrants), upload: "r", into: &record)
        }
    }

    private func adopt(_ harness: ShardHarness, since version: UInt32) throws {
        try step(harness) { shard, record throws(Refusal) in
            while try shard.catchUpDraft(of: key, since: version, into: &record) > 0 {}
            _ = try shard.adoptDraft(of: key, into: &record)
        }
    }

    private func rows(_ harness: ShardHarness, window: String? = nil) throws -> [String] {
        try harness.load(harness.shard.missing(for: key))
        var board = BoardSelector()
        board.window = window
        let page = try harness.shard.page(key, board, .from(offset: 0, limit: 100), metadata: true, now: harness.now)
        return page.entries.map { "\($0)" }
    }

    @Test(
        "With the same rules it has the same content, and both change places and back",
        arguments: 1...12 as ClosedRange<UInt64>)
    func sameRules(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = ShardHarness(at: RandomDefinitions.start.advanced(by: .seconds(2 * 86_400 - 60)))
        let rules = definition(random.pick([.best, .sum, .latest, .count]))
        _ = try harness.create(key, rules).get()
        let early = entrants(300, &random)
        _ = try harness.submit(
            SubmissionBatch(
                early.map {
                    var new = $0; new.line = 0; return new
                }))
        _ = try step(harness) { shard, record throws(Refusal) in try shard.makeDraft(of: key, rules, into: &record) }
        _ = try fill(early, harness)
        // As after a crash: lines that are there count once.
        #expect(try fill(Array(early.suffix(50)), harness).allSatisfy { $0.status == .refused(.alreadyUploaded) })
        if random.chance(2) {
            harness.checkpoint()
            try harness.restart()
        }
        let version = try step(harness) { shard, record throws(Refusal) in
            try shard.followWithDraft(key, DraftFilter(), into: &record).definition.version
        }
        _ = try harness.submit(
            SubmissionBatch(
                entrants(200, &random).map {
                    var new = $0; new.line = 0; return new
                }))
        let before = (try rows(harness), try rows(harness, window: "daily"))
        try adopt(harness, since: version)
        #expect(try rows(harness) == before.0)
        #expect(try rows(harness, window: "daily") == before.1)
        let comparison = try harness.shard.compareDraft(of: key, from: 0, now: harness.now)
        #expect(comparison.isSame && comparison.movedCount == 0 && comparison.count == before.1.count)
        #expect(harness.shard.keys(of: "p", at: harness.now) == [key], "nobody sees the draft")
        harness.commit()
        #expect(try harness.replayed().stateHash() == (try harness.stateHash()))
        harness.checkpoint()
        let hash = try harness.stateHash()
        try harness.restart()
        #expect(try harness.stateHash() == hash)
    }

    @Test("Other rules give the ranking that they would have given, and the former one can come back")
    func otherRules() throws {
        var random = SplitMix64(seed: 5)
        let harness = ShardHarness(at: RandomDefinitions.start.advanced(by: .seconds(2 * 86_400 - 60)))
        _ = try harness.create(key, definition(.best)).get()
        let cheater = Entrant(user: "m3", score: [.integer(49)], at: harness.now, line: 301)
        let all = entrants(300, &random) + [cheater]
        let unnumbered = all.map { entrant in
            var new = entrant
            new.line = 0
            return new
        }
        _ = try harness.submit(SubmissionBatch(unnumbered))
        let former = try rows(harness)
        let sums = definition(.sum)
        _ = try step(harness) { shard, record throws(Refusal) in try shard.makeDraft(of: key, sums, into: &record) }
        _ = try fill(all.filter { $0.user != "m3" }, harness)
        let comparison = try harness.shard.compareDraft(of: key, from: 0, now: harness.now)
        #expect(comparison.moves.first?.user == Array("m3".utf8) && comparison.moves.first?.after == nil)
        #expect(!comparison.isSame && comparison.totalAfter == comparison.totalBefore - 1)

        let twin = ShardHarness(at: harness.now)
        _ = try twin.create(key, sums).get()
        _ = try twin.submit(SubmissionBatch(unnumbered.filter { $0.user != "m3" }))
        for _ in 0..<2 {
            let filter = DraftFilter(users: [Array("m3".utf8)])
            let version = try step(harness) { shard, record throws(Refusal) in
                try shard.followWithDraft(key, filter, into: &record).definition.version
            }
            try adopt(harness, since: version)
            let description = try harness.shard.describe(key, now: harness.now)
            #expect(description.definition.version == version + 1)
            let isNew = description.definition.columns[0].operator == .sum
            #expect(try rows(harness) == (isNew ? try rows(twin) : former))
        }
    }

    @Test("What isn't a score makes it follow anew")
    func conflicts() throws {
        let harness = ShardHarness(at: RandomDefinitions.start)
        _ = try harness.create(key, definition(.best)).get()
        _ = try harness.submit(SubmissionBatch([Entrant(user: "ann", score: [.integer(1)])]))
        let rules = definition(.sum)
        _ = try step(harness) { shard, record throws(Refusal) in try shard.makeDraft(of: key, rules, into: &record) }
        for isHidden in [true, false] {
            let version = try step(harness) { shard, record throws(Refusal) in
                try shard.followWithDraft(key, DraftFilter(), into: &record).definition.version
            }
            _ = try step(harness) { shard, record throws(Refusal) in
                try shard.setHidden(isHidden, key, user: Array("ann".utf8), into: &record)
            }
            #expect(throws: Refusal.versionConflict(current: version)) { try adopt(harness, since: version) }
        }
        _ = try step(harness) { shard, record throws(Refusal) in try shard.delete(key, into: &record) }
        #expect(throws: Refusal.unknownLeaderboard) { _ = try fill([], harness) }
    }
}
