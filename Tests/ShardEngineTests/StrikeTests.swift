import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Strikes and rewritten entries")
struct StrikeTests {
    private static let key = Examples.key
    private static let eve = Array("eve".utf8)
    private static let definition = LeaderboardDefinition(
        columns: [Examples.column("points", .integer, .descending, .best)],
        windows: [WindowDefinition(name: "day", schedule: .every(CalendarCycle(.day)))])

    @Test("A sealed season that is rewritten during a checkpoint is the same after recovery", arguments: [false, true])
    func sealed(wasStored: Bool) throws {
        let harness = Examples.harness(Self.definition)
        _ = try harness.submit(SubmissionBatch((0..<40).map { Entrant(user: "p\($0)", score: [.integer(Int64($0))]) }))
        harness.commit()
        harness.now = harness.now.advanced(by: .seconds(2 * 86400))
        try harness.closeDueSeasons()
        if wasStored { harness.checkpoint() }

        let leaderboard = try harness.shard.resident(Self.key, at: harness.now)
        let season = leaderboard.seasons[0].name
        let entry = StoredEntry(score: Score([.integer(20)]), at: Examples.start, metadata: Array("{}".utf8))
        let changes: [(user: String, entry: StoredEntry?)] = [
            ("p39", entry), ("p20", entry), ("p3", nil), ("new", entry),
        ]
        harness.beginCheckpoint()
        for change in changes {
            _ = harness.command { shard, record in
                shard.rewriteEntry(
                    of: Array(change.user.utf8), in: season, of: leaderboard, to: change.entry, into: &record)
            }
        }
        harness.finishCheckpoint()
        harness.shard.evictSealedSeasons()
        harness.checkpoint()

        for generation in [harness.generation - 1, harness.generation] {
            let shard = try harness.recovered(from: generation)
            #expect(try harness.stateHash(of: shard) == harness.stateHash())
            try ShardHarness.load(shard.quotas.missingSeasons, into: shard, from: harness.store)
            let recovered = try shard.resident(Self.key, at: harness.now)
            #expect(changes.map { recovered.storedEntry(of: Array($0.user.utf8), in: season) } == changes.map(\.entry))
            #expect(shard.quotas.usageProblems().isEmpty)
        }
    }

    @Test("A score that arrives while the history is read counts, although it changed nothing")
    func concurrent() throws {
        let harness = Examples.harness(LeaderboardDefinition(columns: Self.definition.columns))
        _ = try harness.submit(SubmissionBatch([Entrant(user: "eve", score: [.integer(9999)])]))
        #expect(try watch(harness).get() == nil)
        harness.shard.strikes.noteSealedRecord(7)
        let mark = try #require(try watch(harness).get())
        #expect(mark.record == 7)
        _ = try harness.submit(SubmissionBatch([Entrant(user: "eve", score: [.integer(50)])]))

        let cheat = RecordedScore(id: "cheat", receivedAt: harness.now, at: harness.now, score: Score([.integer(9999)]))
        let command = StrikeCommand(striking: true, cheat, of: Self.eve, scores: [cheat], before: mark)
        #expect(try StrikeCommand.decode(command.encoded) == command)
        func strike() -> Result<StrikeResult, Refusal> {
            harness.command { shard, record throws(Refusal) in
                try shard.striking.strike(command, on: Self.key, into: &record)
            }
        }
        #expect(try strike().get().changes.map(\.after?.score) == [Score([.integer(50)])])
        #expect(strike().refusal == .objection(.busy), "its watch has ended")
        harness.commit()
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("A strike reaches the snapshots of a window that an older version removed", arguments: [true, false])
    func removedWindow(hadSnapshots: Bool) throws {
        let harness = try ShardHarness(replaying: hadSnapshots ? "removed-snapshots" : "removed-window")
        let cheat = RecordedScore(
            id: "cheat", receivedAt: Examples.start, at: Examples.start, score: Score([.integer(9999)]))

        _ = watch(harness)
        harness.shard.strikes.noteSealedRecord(7)
        let mark = try #require(try watch(harness).get())
        let command = StrikeCommand(striking: true, cheat, of: Self.eve, scores: [cheat], before: mark)
        let result = try harness.command { shard, record throws(Refusal) in
            try shard.striking.strike(command, on: Self.key, into: &record)
        }.get()
        #expect(result.changes.compactMap(\.season?.window) == (hadSnapshots ? ["day"] : []))
    }

    private func watch(_ harness: ShardHarness) -> Result<LogMark?, Refusal> {
        harness.command { shard, record throws(Refusal) in
            try shard.strikes.watchScores(of: Self.eve, on: Self.key, token: 1, into: &record)
        }
    }
}
