import Leaderboards
import RankTrees
import ShardModel
import Testing

@testable import ShardEngine

@Suite("The cleanup after a dropped season")
struct CleanupTests {
    private func makeHarness(idleDays: Int?) -> ShardHarness {
        var definition = LeaderboardDefinition(
            columns: [Examples.column()], windows: [WindowDefinition(name: "daily", schedule: .every(.daily))])
        definition.expiry = Expiry(idleDays: idleDays, seasonsKept: 1)
        return Examples.harness(definition)
    }

    private func leaderboard(_ harness: ShardHarness) throws -> Leaderboard {
        try harness.load(harness.shard.missing(for: Examples.key))
        return try harness.shard.resident(Examples.key, at: harness.now)
    }

    /// Takes only the first step of the due work.
    private func endDay(_ harness: ShardHarness) throws {
        try harness.enter("regular", 1)
        harness.commit()
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        harness.commit()
    }

    private func finishDueWork(_ harness: ShardHarness) throws {
        for _ in 0..<200 where harness.shard.hasDueWork(at: harness.now) {
            try harness.closeDueSeasons()
            harness.commit()
        }
        #expect(!harness.shard.hasDueWork(at: harness.now))
    }

    private func restartAndFinish(_ harness: ShardHarness) throws {
        harness.checkpoint()
        try harness.restart()
        try finishDueWork(harness)
        #expect(try leaderboard(harness).members.notes[Note.cleanup] == nil)
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
        try harness.load(harness.shard.quotas.missingSeasons)
        #expect(harness.shard.quotas.usageProblems() == [])
    }

    @Test("Many expired members are forgotten in steps")
    func departed() throws {
        let harness = makeHarness(idleDays: 1)
        for batch in 0..<33 {
            let entrants = (0..<500).map { Entrant(user: "m\(batch)-\($0)", score: [.integer(Int64($0))]) }
            _ = try harness.submit(SubmissionBatch(entrants))
            harness.commit()
        }
        try endDay(harness)
        try finishDueWork(harness)
        try endDay(harness)
        #expect(try leaderboard(harness).allTime.count >= 16_501 - Leaderboard.ExpiryScan.removalCountMax)
        try finishDueWork(harness)
        #expect(try leaderboard(harness).members.table.count == 16_501)
        try endDay(harness)
        let left = try leaderboard(harness).members.table.count
        #expect(left > 14_000)
        // This member returns before the cleanup reaches them.
        try harness.enter("m32-499", 1)
        harness.commit()
        try restartAndFinish(harness)
        #expect(try leaderboard(harness).members.table.count == 2)
    }

    @Test("A season's attachments are freed in steps, except those that another ranking has")
    func attachments() throws {
        let harness = makeHarness(idleDays: nil)
        for number in 0..<600 {
            let entrant = Entrant(leaderboard: "a", user: "m\(number)", score: [.integer(1)])
            var batch = SubmissionBatch([entrant])
            let slice = batch.append([UInt8](repeating: 7, count: 10))
            batch.submissions[0].attachment = slice
            _ = try harness.command { shard, record in
                shard.submitter.submitWithAttachment(batch, project: "p", upload: 1, into: &record)
            }.get()
            harness.commit()
        }
        try endDay(harness)
        // Better scores take the attachments off half of the all-time entries.
        _ = try harness.submit(SubmissionBatch((0..<300).map { Entrant(user: "m\($0)", score: [.integer(2)]) }))
        harness.commit()
        // As if the leaderboard were large.
        let small = try leaderboard(harness)
        _ = harness.command { shard, record in shard.setNote(Note.cleanup, [], in: small, &record) }
        harness.commit()
        try endDay(harness)
        #expect(small.members.notes.values(withPrefix: AttachmentNote.links).count == 300 + 600 - 512)
        try restartAndFinish(harness)
        let store = try #require(try leaderboard(harness).members.states.attachments)
        #expect(store.byteCount == 3000)
        #expect(store.tags.count == 1)
    }

    @Test("The operation keeps its layout")
    func layout() {
        let operation = CleanupOperation(leaderboard: 1, linkCount: 512, departed: [[97, 98]])
        #expect(operation.encoded == [1, 0, 0, 0, 128, 4, 1, 2, 97, 98])
    }
}
