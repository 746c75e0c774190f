import Leaderboards
import ShardEngine
import ShardModel
import Testing

@Suite("Scrubbing and purging")
struct ScrubbingTests {
    /// Twenty members with metadata in a sealed season, all on disk.
    private func harness() throws -> ShardHarness {
        let daily = WindowDefinition(name: "daily", schedule: .every(.daily))
        let harness = Examples.harness(LeaderboardDefinition(columns: [Examples.column()], windows: [daily]))
        let entrants = (1...20).map {
            Entrant(leaderboard: "a", user: "m\($0)", score: [.integer(Int64($0))], metadata: #"{"secret":\#($0)}"#)
        }
        _ = try harness.submit(SubmissionBatch(entrants))
        harness.commit()
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        harness.checkpoint()
        try harness.restart()
        return harness
    }

    private func unscrubbed(_ harness: ShardHarness) throws -> [UnscrubbedSeason] {
        try harness.shard.manifestsToScrub().flatMap { try harness.store.loader.unscrubbedSeasons(inManifest: $0) }
    }

    @Test("Scrubbing removes a withdrawn member's metadata from the store, and keeps the state hash")
    func scrubbing() throws {
        let harness = try harness()
        #expect(try unscrubbed(harness).isEmpty)
        try harness.load(harness.shard.missingAltogether)
        #expect(harness.removeEntry(of: "m7") == nil)
        harness.checkpoint()
        try harness.restart()

        let season = try #require(try unscrubbed(harness).first)
        while let piece = harness.shard.missing(toScrub: season) { try harness.load([piece]) }
        harness.shard.scrub(season)
        #expect(try harness.garbage().isEmpty)
        try harness.restart()

        let stored = harness.store.pieces.flatMap { harness.store.bytes(of: $0) ?? [] }
        #expect((1...20).filter { stored.firstRange(of: Array(#"{"secret":\#($0)}"#.utf8)) == nil } == [7])
        #expect(try unscrubbed(harness).isEmpty)
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
    }

    @Test("A purge takes several batches, replays, and leaves only the counters")
    func purging() throws {
        let harness = try harness()
        let project = Examples.key.project
        for number in 0..<100 {
            try harness.command { shard, record throws(Refusal) in
                try shard.setBanned(
                    true, project: project, user: Array("b\(number)".utf8), isTold: false, into: &record)
            }.get()
        }
        var results: [Bool] = []
        for _ in 0..<4 {
            try harness.load(harness.shard.missing(toPurge: project))
            let result = harness.command { shard, record throws(Refusal) in try shard.purge(project, into: &record) }
            results.append(try result.get())
            harness.commit()
        }
        #expect(results == [false, false, false, true])
        let usage = harness.shard.usage(of: project)
        #expect(usage.holdings == Holdings() && usage.counters.scoresAccepted == 20)
        #expect(try harness.stateHash(of: harness.recovered(from: harness.generation)) == harness.stateHash())
        #expect(try harness.garbage().isEmpty && harness.store.pieceCount == 0)
    }
}
