import Leaderboards
import ShardEngine
import ShardModel
import Testing

struct ScreeningTests {
    private let harness = ShardHarness(at: Timestamp(seconds: 1_800_000_000))
    private let key = LeaderboardKey(project: "p", id: "race")

    init() throws {
        let column = Column(name: "points", type: .integer, order: .descending, operator: .best)
        _ = try harness.create(key, LeaderboardDefinition(columns: [column])).get()
    }

    private func set(_ rules: ReviewRule...) throws {
        try harness.command { shard, record throws(Refusal) in
            try shard.setReviewRules(rules, of: key, into: &record)
        }
        .get()
        harness.commit()
    }

    /// Returns whether the player is hidden.
    private func submit(_ user: String, _ score: Int64 = 1, after seconds: Int = 0) throws -> Bool {
        harness.now = harness.now.advanced(by: .seconds(seconds))
        var (batch, submission) = (SubmissionBatch(), Submission())
        submission.leaderboard = batch.append(key.id.utf8)
        submission.user = batch.append(user.utf8)
        submission.score = Score([.integer(score)])
        batch.submissions = [submission]
        defer { harness.commit() }
        return try harness.submit(batch)[0].isHidden
    }

    @Test func `Pace uses a sliding window, and a new player doesn't inherit a count`() throws {
        try set(ReviewRule(.pace, 2, seconds: 10, .hide))
        for _ in 0..<2 { _ = try submit("ann") }
        try harness.command { shard, record throws(Refusal) in
            try shard.removeEntry(key, user: Array("ann".utf8), into: &record)
        }.get()
        let hidden = try [0, 9, 1, 1].map { try submit("bob", after: $0) }
        #expect(hidden == [false, false, false, true])
    }

    @Test func `Pace counts survive an eviction, and are released when their window has passed`() throws {
        func evict() throws {
            harness.checkpoint()
            _ = harness.shard.evict(byteCount: .max)
            try #require(harness.shard.hasStored)
        }
        try set(ReviewRule(.pace, 2, seconds: 10, .hide))
        for isHidden in [false, false, true] {
            #expect(try submit("ann") == isHidden)
            try evict()
            harness.shard.settleDown(at: harness.now)
        }
        let before = harness.shard.memoryBytes
        harness.shard.settleDown(at: harness.now.advanced(by: .seconds(10)))
        #expect(harness.shard.memoryBytes < before)
    }

    @Test func `Rules add no bytes to the record of an honest score`() throws {
        for _ in 0..<2 { _ = try submit("ann") }
        let unchecked = harness.payloads.last
        try set(ReviewRule(.pace, 9), ReviewRule(.beyond, 9), ReviewRule(.jump, 9), ReviewRule(.outlier, 9))
        _ = try submit("ann")
        #expect(harness.payloads.last == unchecked)
    }

    @Test func `The log and a checkpoint give the same reviews, which are counted without loading`() throws {
        try set(ReviewRule(.beyond, 9, .hide), ReviewRule(.pace, 1))
        for score: Int64 in 10...20 { #expect(try submit("eve", score)) }
        let hash = try harness.stateHash()
        #expect(try harness.replayed().stateHash() == hash)
        harness.checkpoint()
        try harness.restart()
        #expect(harness.shard.reviewSummaries(of: "p").map(\.summary.openCount) == [9])
        #expect(harness.shard.hasStored)
        #expect(try harness.stateHash() == hash)
    }
}
