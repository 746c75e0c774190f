import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Usage of seasons")
struct SeasonUsageTests {
    private let harness = Examples.harness(
        LeaderboardDefinition(
            columns: [Examples.column()], windows: [WindowDefinition(name: "daily", schedule: .every(.daily))],
            dimensions: ["track"], runDimensions: ["track"]))

    private var storedBytes: Int { harness.shard.usage(of: "p").holdings.storedBytes }

    /// Leaves empty seasons, and returns the first refusal.
    @discardableResult
    private func backfill(_ days: ClosedRange<Int>, on track: String = "one") throws -> Refusal? {
        let scores = days.map { day in
            var entrant = Entrant(
                user: "ann", score: [.integer(1)], at: Examples.start.advanced(by: .seconds(-86_400 * day)))
            entrant.attributes = [("track", track)]
            return entrant
        }
        let outcomes = try harness.submit(SubmissionBatch(scores))
        harness.commit()
        try harness.load(harness.shard.missing(for: Examples.key))
        #expect(harness.removeEntry(of: "ann") == nil)
        return outcomes.compactMap { $0.refusal }.first
    }

    private func verify() throws {
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        try harness.load(harness.shard.quotas.missingSeasons)
        #expect(harness.shard.quotas.usageProblems() == [])
    }

    @Test("Empty seasons count, and less once they are sealed and leave memory")
    func empty() throws {
        try backfill(1...70)
        #expect(storedBytes > 2 * 62 * 2048)
        try verify()
        harness.now = harness.now.advanced(by: .seconds(2 * 86_400))
        try harness.closeDueSeasons()
        harness.checkpoint()
        let sealed = storedBytes
        #expect(sealed > 2 * 54 * 128)
        #expect(sealed < 20_000)
        #expect(harness.shard.quotas.missingSeasons.count == 140)
        try harness.restart()
        try verify()
        #expect(storedBytes == sealed)
    }

    @Test("The seasons of a part on disk count towards the plan")
    func onDisk() throws {
        try backfill(1...70)
        harness.checkpoint()
        try harness.restart()
        let used = harness.shard.usage(of: "p").holdings
        harness.shard.quotas.setBudgets { _ in Budget(PlanLimits(storedBytesMax: 350_000), used: used) }
        #expect(try backfill(1...70, on: "two") == .planLimit(what: "stored bytes", limit: 350_000))
        #expect(storedBytes <= 350_000)
        try verify()
    }

    @Test("Seasons that an earlier release didn't count are counted with the next one")
    func uncounted() throws {
        try harness.continueRecording("uncounted-seasons-revision-2")
        #expect(storedBytes < 10_000)
        try backfill(70...70)
        #expect(storedBytes > 2 * 62 * 2048)
        try verify()
    }
}
