import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Whether a season may close, and whether its prize may be paid")
struct ContestContractTests {
    /// For each season that has ended: nil while it is open, and then what holds Ann's prize.
    private func answers(in project: TestProject) throws -> [PrizeHolds?] {
        let (key, now) = (project.board, project.now)
        let whole = try project.shard(of: key).resident(key, at: now)
        return try whole.seasons.filter { !$0.isDraft && $0.season.end ?? .never <= whole.time(at: now) }.map { slot in
            let selector = slot.selector(.leaderboard)
            let shard = try project.cluster[key].loading { $0.missing(for: key, selector, now: now) }.shard
            let selected = try shard.results.select(key, selector, now: now)
            return slot.isClosed ? selected.holds(for: TestProject.ann, visiting: 100) : nil
        }
    }

    @Test(
        "The answers don't depend on where the shard is, or on what it has in memory",
        arguments: ConformanceTests.samples)
    func lasting(sample: any StateSample) throws {
        let project = try TestProject("game", in: TestCluster())
        try sample.fill(project)
        try project.perform(.closing)
        let expected = try answers(in: project)
        for operation in [LifecycleOperation.replay, .recovery, .eviction, .move, .undeletion] {
            try project.perform(operation)
            #expect(try answers(in: project) == expected, "\(operation)")
        }
    }

    @Test("A plain season closes and pays, a confirmation holds its prize, and a waiting run keeps it open")
    func answers() throws {
        let projects = try (0..<3).map { _ in try TestProject("game", in: TestCluster()) }
        try projects[1].replaceBoard { $0.contest.claimHold = .confirmation }
        try projects[1].submit(projects[1].batch(TestProject.ann, 1))
        try WaitingRunSample().fill(projects[2])
        for project in projects { try project.perform(.closing) }
        #expect(try projects.map(answers) == [[PrizeHolds()], [.held], [nil]])
    }

    @Test("A request for a leaderboard or level that is only on disk fails, and the shard goes on")
    func missingPieces() throws {
        let project = try TestProject("game", in: TestCluster())
        try LevelSample().fill(project)
        let (key, harness) = (project.board, project.cluster[project.board])
        let level = try #require(try project.shard(of: key).resident(key, at: project.now).allLevels.first)
        let selector = BoardSelector(dimension: level.dimension, value: level.value)
        func read() throws(Refusal) {
            _ = try harness.shard.page(key, selector, .from(offset: 0, limit: 1), metadata: false, now: project.now)
        }
        try project.perform(.eviction)
        #expect(throws: Refusal.objection(.busy), performing: read)
        _ = try harness.loading { $0.missingWhole(key).map { [$0] } ?? [] }
        #expect(throws: Refusal.objection(.busy), performing: read)
        #expect(try project.entry(of: TestProject.ann, in: key, selector) != nil)
    }

    @Test("A step that needs a level from disk fails its request, and succeeds once the level is loaded")
    func missingLevel() throws {
        let project = try TestProject("game", in: TestCluster())
        try LevelSample().fill(project)
        let (key, oval) = (project.board, LevelName(dimension: nil, value: "oval"))
        try project.change(key) { shard, record in
            let whole = try shard.resident(key, at: record.time)
            shard.setNote(try shard.levels.changeable(oval, of: whole).clearingNote, [], in: whole, &record)
        }
        try project.perform(.eviction)
        let harness = try project.cluster[key].loading { $0.missing(for: key, withLevels: false) }
        #expect(throws: Refusal.objection(.busy)) {
            try harness.commit { try $0.levelClearing.proceed(oval, in: key, into: &$1) }
        }
        try project.change(key) { try $0.levelClearing.proceed(oval, in: key, into: &$1) }
        #expect(try !project.shard(of: key).resident(key, at: project.now).isClearingLevel)
    }
}
