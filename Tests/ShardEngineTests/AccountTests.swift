import Leaderboards
import ShardEngine
import ShardModel
import Testing

@Suite("Players' accounts and idempotency keys")
struct AccountTests {
    private let ann = Array("ann".utf8)

    private func makeHarness() -> ShardHarness {
        let harness = ShardHarness(at: Timestamp(rfc3339: "2026-11-02T12:00:00Z")!)
        let column = Column(name: "points", type: .integer, order: .descending, operator: .sum)
        _ = harness.create(Examples.key, LeaderboardDefinition(columns: [column]))
        return harness
    }

    private func batch(of user: String) -> SubmissionBatch {
        var batch = SubmissionBatch([Entrant(user: user, score: [.integer(1)], requestKey: "k")])
        batch.offlineSecondsMax = 60
        return batch
    }

    @Test("A player's retry counts once across an upgrade")
    func retries() throws {
        let harness = try ShardHarness(replaying: "player-key")
        let retry = try harness.submit(batch(of: "ann"))[0]
        let other = try harness.submit(batch(of: "bob"))[0]
        harness.commit()
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        #expect(retry.isReplay)
        #expect(other.isFresh)
    }

    @Test("An age reaches another node")
    func age() throws {
        var aged = batch(of: "ann")
        aged.submissions[0].ageMilliseconds = Submission.ageMillisecondsMax
        let read = try SubmissionBatch.decode(aged.picking([0]).encoded)
        #expect(read.submissions[0].ageMilliseconds == Submission.ageMillisecondsMax)
    }

    @Test("A transfer code survives a restart, and lasts ten minutes", arguments: [599, 600])
    func transfer(seconds: Int) throws {
        let harness = makeHarness()
        try harness.command { shard, record throws(Refusal) in
            try shard.accounts.offerTransfer(of: ann, code: [1], in: "p", into: &record)
        }.get()
        harness.checkpoint()
        try harness.restart()
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        harness.now = harness.now.advanced(by: .seconds(seconds))
        let user = try harness.command { shard, record throws(Refusal) in
            try shard.accounts.redeemTransfer(code: [1], in: "p", into: &record)
        }.get()
        let expected: [UInt8]? = seconds < 600 ? ann : nil
        #expect(user == expected)
    }
}
