import Leaderboards
import ShardEngine
import ShardModel
import Testing

@Suite("Late scores and backfills in records and between nodes")
struct LatenessTests {
    private func batch(at time: String, offlineSecondsMax: Int? = nil) -> SubmissionBatch {
        var batch = SubmissionBatch([Entrant(user: "eve", score: [.integer(1)])])
        batch.submissions[0].at = Timestamp(rfc3339: time)
        batch.offlineSecondsMax = offlineSecondsMax
        return batch
    }

    @Test("They are marked except in older logs")
    func forms() throws {
        let harness = ShardHarness(at: Timestamp(rfc3339: "2026-11-02T12:00:00Z")!)
        let column = Column(name: "points", type: .integer, order: .descending, operator: .best)
        let window = WindowDefinition(name: "weekly", schedule: .every(.weekly))
        _ = harness.create(
            Examples.key, LeaderboardDefinition(columns: [column], tie: TieRule.allCases[0], windows: [window]))
        _ = try harness.submit(batch(at: "2019-05-01T00:00:00Z", offlineSecondsMax: 60))
        _ = try harness.submit(batch(at: "2020-05-01T00:00:00Z"))
        harness.commit()
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        harness.commit()
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        #expect(try backfills(in: harness.payloads) == ["2020-W18": true])
        #expect(
            try backfills(in: RecordedLog("unmarked-backfills").payloads) == ["2019-W18": false, "2020-W18": false])
    }

    /// For each closed season, whether it was a backfill.
    private func backfills(in payloads: [[UInt8]]) throws -> [String: Bool] {
        var (places, boards) = (RecordPlaces(), FeedBoards())
        var closed: [String: Bool] = [:]
        for case .seasonClosed(let end) in try places.events(of: payloads, &boards).map(\.content) {
            closed[end.season] = end.isBackfill
        }
        return closed
    }

    @Test("A batch's trailer is part of its texts for older nodes, and texts can't forge one")
    func trailer() throws {
        let plain = batch(at: "2019-05-01T00:00:00Z")
        let marked = batch(at: "2019-05-01T00:00:00Z", offlineSecondsMax: 60)
        let read = try SubmissionBatch.decode(marked.picking([0]).encoded)
        #expect(read.offlineSecondsMax == 60)

        let fields: [UInt8] = [61, 0, 2, 0, 0, 0, 0xFF]
        let texts = marked.bytes + fields + Array("trailer".utf8)
        let rest = Array(plain.encoded.dropFirst(1 + plain.bytes.count))
        #expect(Array(marked.encoded.dropFirst()) == texts + rest)

        let forged = try SubmissionBatch.decode(SubmissionBatch(bytes: texts, submissions: plain.submissions).encoded)
        #expect(forged.offlineSecondsMax == nil)
        #expect(forged.bytes == texts)
    }
}
