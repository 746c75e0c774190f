import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

/// The same scores under other rules.
@Suite("Drafts")
struct DraftTests {
    @Test(
        "Under traffic, checkpoints and restarts, each side is what its rules give",
        arguments: 1...8 as ClosedRange<UInt64>)
    func bothSides(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let old = DraftStage.rules(random.pick([.best, .sum, .latest]), tie: random.pick([.first, .last]))
        let new = DraftStage.rules(
            random.pick([.best, .sum, .count]), tie: random.pick([.first, .last, .sharedDense]))
        let (stage, before, after) = (try DraftStage(old), try DraftStage(old), try DraftStage(new))
        let harness = stage.harness
        func play() throws {
            let seconds = random.pick([0, 1, 1, 20_000])
            let scores = (0..<12).map { _ in
                Entrant(
                    user: "m\(random.below(30))", score: [.integer(Int64(1 + random.below(3)))],
                    metadata: random.chance(3) ? #"{"car":1}"# : "")
            }
            for each in [stage, before, after] { try each.submit(scores, after: seconds) }
            if harness.shard.isCheckpointing { harness.finishCheckpoint() } else { harness.beginCheckpoint() }
            harness.shard.evictSealedSeasons()
        }
        func restart() throws {
            if harness.shard.isCheckpointing { harness.finishCheckpoint() }
            let hash = try harness.stateHash()
            try harness.restart()
            #expect(try harness.stateHash() == hash)
        }
        for _ in 0..<25 { try play() }
        try stage.start(DraftPlan(rules: new))
        _ = try stage.step()
        try restart()
        while try stage.step() { try play() }
        for isAdopted in [true, false, true] {
            for _ in 0..<5 { try play() }
            try stage.setAdopted(isAdopted)
            try play()
            #expect(try stage.rankings() == (isAdopted ? after : before).rankings())
            try restart()
            #expect(try stage.rankings() == (isAdopted ? after : before).rankings())
            try harness.load(harness.shard.quotas.missingSeasons)
            #expect(harness.shard.quotas.usageProblems() == [])
        }
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("The comparison has the moves and totals, and each exchange makes a new version")
    func comparison() throws {
        let stage = try DraftStage(DraftStage.rules(.best))
        let (shard, now) = (stage.harness.shard, stage.harness.now)
        let scores: [(String, Int64)] = [("eve", 99), ("bob", 50), ("ann", 30), ("ann", 30)]
        try stage.submit(scores.map { Entrant(user: $0, score: [.integer($1)]) })
        var plan = DraftPlan(rules: DraftStage.rules(.sum))
        plan.users = [Array("eve".utf8)]
        try stage.start(plan)
        let comparison = try stage.fillAndCompare()
        let moves = [
            DraftComparison.Move(user: Array("eve".utf8), before: Rank(1), after: nil),
            DraftComparison.Move(user: Array("ann".utf8), before: Rank(3), after: Rank(1)),
        ]
        #expect(comparison.moves == moves && !comparison.isSame)
        let counts = [comparison.count, comparison.movedCount, comparison.totalBefore, comparison.totalAfter]
        #expect(counts == [3, 2, 3, 2])
        #expect(shard.keys(of: "p", at: now) == [stage.key], "nobody sees the draft")
        for isAdopted in [true, false] {
            // One version marks the place in the history, and the next has the other rules.
            let expected = try shard.describe(stage.key, now: now).definition.version + 2
            try stage.setAdopted(isAdopted)
            let definition = try shard.describe(stage.key, now: now).definition
            #expect(definition.version == expected)
            #expect(definition.columns[0].operator == (isAdopted ? .sum : .best))
        }
    }

    @Test("With the same rules, nobody moves")
    func sameRules() throws {
        let stage = try DraftStage(DraftStage.rules(.best))
        try stage.submit(["ann", "bob"].map { Entrant(user: $0, score: [.integer(1)]) })
        try stage.start(DraftPlan(rules: DraftStage.rules(.best)))
        let comparison = try stage.fillAndCompare()
        #expect(comparison.isSame)
        #expect([comparison.movedCount, comparison.count] == [0, 2])
    }

    @Test("When too many scores wait for the history, the fill asks for a later mark")
    func heldScores() throws {
        let stage = try DraftStage(DraftStage.rules(.best))
        let score = Entrant(user: "ann", score: [.integer(1)])
        try stage.submit([score])
        try stage.start(DraftPlan(rules: DraftStage.rules(.sum)))
        // One step takes only as many scores as its record has room for.
        for _ in 0..<50 { try stage.submit(Array(repeating: score, count: 1000)) }
        try stage.submit([score])
        while try stage.step() {}
        #expect(stage.marks.count == 2)
        try stage.setAdopted(true)
        #expect(try stage.rankings()[0].map(\.score) == [Score([.integer(50_002)])])
    }

    @Test("A draft that nobody drops expires")
    func expiry() throws {
        let stage = try DraftStage(DraftStage.rules(.best))
        try stage.start(DraftPlan(rules: DraftStage.rules(.sum)))
        for (days, isKept) in [(7, true), (1, false)] {
            try stage.submit([], after: days * 86_400)
            let status = try stage.harness.shard.reranking.draftStatus("r", of: stage.key, now: stage.harness.now)
            #expect((status != nil) == isKept)
        }
    }
}

/// A leaderboard with a complete history, and the job's part of a replay.
private final class DraftStage {
    let harness = ShardHarness(at: RandomDefinitions.start)
    let key = LeaderboardKey(project: "p", id: "a")
    private var history: [ReplayedEvent] = []
    /// The length of the history at each version of the definition.
    private(set) var marks: [UInt32: Int] = [:]

    static func rules(_ operator: Column.Operator, tie: TieRule = .first) -> LeaderboardDefinition {
        let column = Column(name: "points", type: .integer, order: .descending, operator: `operator`)
        let day = WindowDefinition(name: "daily", schedule: .every(CalendarCycle(.day)))
        return LeaderboardDefinition(columns: [column], tie: tie, windows: [day])
    }

    init(_ rules: LeaderboardDefinition) throws { _ = try harness.create(key, rules).get() }

    func submit(_ scores: [Entrant], after seconds: Int = 0) throws {
        harness.commit()
        harness.now = harness.now.advanced(by: .seconds(seconds))
        try harness.closeDueSeasons()
        for (score, outcome) in zip(scores, try harness.submit(SubmissionBatch(scores))) {
            var event = ReplayedEvent(
                user: Array(score.user.utf8), order: UInt64(history.count + 1), arrivedAt: harness.now)
            (event.id, event.score, event.metadata) = ("evt", Score(score.score), Array(score.metadata.utf8))
            event.isFirst = outcome.previousRank == nil
            event.placements = outcome.windows.map {
                .init(SeasonName(window: $0.window, id: $0.season), isLate: $0.isLate, isFirst: $0.previousRank == nil)
            }
            history.append(event)
        }
    }

    func start(_ plan: DraftPlan) throws {
        try change { shard, record throws(Refusal) in try shard.reranking.startDraft("r", of: key, plan, into: &record)
        }
    }

    /// False if the draft is ready.
    func step() throws -> Bool {
        let status = try #require(try harness.shard.reranking.draftStatus("r", of: key, now: harness.now))
        if status.isReady { return false }
        try change { shard, record throws(Refusal) in
            guard let wanted = status.wanted else { return try shard.reranking.advanceDraft(of: key, into: &record) }
            let events = Array(history.prefix(marks[wanted.mark] ?? 0))
            // As after a crash of the job, some come twice.
            try shard.reranking.fillDraft(
                of: key, wanted, with: Array(events.prefix(50)), isComplete: false, into: &record)
            try shard.reranking.fillDraft(of: key, wanted, with: events, isComplete: true, into: &record)
        }
        return true
    }

    func fillAndCompare() throws -> DraftComparison {
        while try step() {}
        return try #require(try harness.shard.reranking.compareDraft(of: key, nil, from: 0, now: harness.now))
    }

    func setAdopted(_ isAdopted: Bool) throws {
        try change { shard, record throws(Refusal) in
            try shard.reranking.setDraftAdopted(isAdopted, of: key, into: &record)
        }
    }

    /// All-time, then each season.
    func rankings() throws -> [[Entry]] {
        try harness.load(harness.shard.quotas.missingSeasons)
        let seasons = Set(history.flatMap(\.placements).map(\.season.id)).sorted()
        return try ([BoardSelector()] + seasons.map { BoardSelector(window: "daily", season: $0) }).map {
            try harness.shard.page(key, $0, .from(offset: 0, limit: 100), metadata: true, now: harness.now).entries
        }
    }

    private func change(_ body: (Shard, inout RecordBuilder) throws(Refusal) -> Void) throws {
        try harness.load(harness.shard.reranking.missingForDraft(of: key))
        try harness.command(body).get()
        let version = try harness.shard.describe(key, now: harness.now).definition.version
        if marks[version] == nil { marks[version] = history.count }
    }
}
