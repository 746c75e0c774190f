import EventHistories
import Events
import InMemoryPorts
import Jobs
import Leaderboards
import Logging
import LoggingSupport
import NodeCalls
import ShardEngine
import ShardModel
import Testing

struct ReviewMigrationTests {
    private let log = KeptLog(.warning)
    private let stage: TwoProjects
    private let rules = [ReviewRule(.beyond, 30, .hide)]
    private var queue: ReviewQueue { ReviewQueue(stage, legacy: stage.history) }

    init() async throws {
        stage = try await TwoProjects()
        stage.shard.areNodesCurrent = false
        try await queue.setRules(rules, of: stage.keys[0])
        try await stage.score("eve")
        try await runJob()
    }

    private func runJob() async throws {
        var state = Reviewer.State()
        try await ReviewMigration(stage.history, to: stage, logger: log.logger).run(&state.handovers) { stage.now }
        let reviewer = Reviewer(stage.history, of: stage, post: { _ in }, logger: log.logger)
        try await reviewer.check(&state.judges, after: state.handovers)
        #expect(log.lines == [])
    }

    private func hidden() throws -> [String] {
        let names = try stage.shard.hiddenMembers(of: stage.keys[0], after: nil, limit: 9, now: stage.now)
        return names.map { String(decoding: $0, as: UTF8.self) }
    }

    @Test func `Rules are enforced before, during and after the migration, and reviews keep their ids`() async throws {
        let before = try await stage.history.reviews(ReviewQuery(project: "a"))
        try #require(before.count == 1)
        #expect(try hidden() == ["eve"])
        try await stage.score("fay")
        stage.shard.areNodesCurrent = true
        for _ in 0..<2 { try await runJob() }
        #expect(try await stage.history.reviewedProjects() == [])
        #expect(try await queue.rules(of: stage.keys[0]) == rules)
        #expect(try await queue.reviews(ReviewQuery(project: "a")).contains(before[0]))
        try await stage.score("gus")
        #expect(try hidden() == ["eve", "fay", "gus"])
        _ = try await queue.decide(before[0], .kept, Review.Decision(at: stage.now, by: "key", note: ""))
        #expect(try hidden() == ["fay", "gus"])
    }

    @Test func `The rules and reviews of a deleted leaderboard are dropped`() async throws {
        try stage.replaceWithSortedSet(stage.keys[0])
        try await runJob()
        #expect(try await stage.history.reviewedProjects() == [])
    }
}
