import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Tables that a shard's projects share")
struct SharedTableTests {
    private let harness: ShardHarness

    init() {
        var settings = ShardSettings()
        (settings.uploadCountMax, settings.keyAccountCountMax) = (8, 2)
        (settings.leaderboardCountMax, settings.requestByteCountMax) = (2, 64 << 20)
        harness = Examples.harness(settings: settings)
        _ = harness.create(LeaderboardKey(project: "q", id: "a"), LeaderboardDefinition(columns: [Examples.column()]))
        harness.commit()
    }

    private func upload(_ name: String, in project: String) throws -> Refusal? {
        let batch = SubmissionBatch([Entrant(user: "ann", score: [.integer(1)], line: 1)])
        let shard = try harness.loading { $0.missing(for: batch, at: [0], project: project) }.shard
        let prepared = shard.uploads.prepare(batch, at: [0], upload: name, project: project)
        defer { harness.commit() }
        return try harness.submit(prepared, project: project, upload: name)[0].refusal
    }

    @Test("Uploads beyond the table's capacity are remembered, until their project is purged")
    func uploads() throws {
        for expected in [nil, Refusal.alreadyUploaded] {
            #expect(try upload("first", in: "q") == expected)
            for number in 0..<20 { #expect(try upload("\(number)", in: "p") == expected) }
            harness.checkpoint()
            try harness.restart()
        }
        while try !harness.loading({ $0.missing(toPurge: "p") }).commit({ try $0.purge("p", into: &$1) }) {}
        let keyCount = harness.shard.idempotencyKeys.requests.count
        #expect([harness.shard.uploads.table.count, keyCount] == [1, 0])
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("A hard plan limits the bytes of idempotency keys, but not below a part of the node's limit")
    func idempotencyKeys() throws {
        harness.shard.quotas.setBudgets { _ in Budget(PlanLimits(storedBytesMax: 1 << 20)) }
        for round in 0..<200 where harness.shard.idempotencyKeys.archive["p"]?.evictedCount ?? 0 == 0 {
            let entrants = (0..<1000).map { Entrant(user: "ann", score: [.integer(1)], requestKey: "\(round)-\($0)") }
            _ = try harness.submit(SubmissionBatch(entrants))
            harness.commit()
        }
        let archived = try #require(harness.shard.idempotencyKeys.archive["p"])
        #expect(archived.evictedCount > 0)
        #expect(abs(archived.byteCount - (2 << 20)) < 256 << 10)
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("Each project has its own limit of leaderboards")
    func leaderboards() {
        let definition = LeaderboardDefinition(columns: [Examples.column()])
        let keys = [("p", "b"), ("p", "c"), ("q", "b")].map { LeaderboardKey(project: $0, id: $1) }
        #expect(keys.map { harness.create($0, definition).refusal == nil } == [true, false, true])
    }

    @Test("A project that watches many keys doesn't abort another's transaction")
    func watches() {
        func fingerprint(_ project: String, _ number: Int) -> SetFingerprint {
            harness.shard.keyspace.fingerprint(of: LeaderboardKey(project: project, id: "\(number)"), at: harness.now)
        }
        let (own, other) = (fingerprint("p", 0), fingerprint("q", 0))
        for number in 1...ValueWatches.capacity { _ = fingerprint("p", number) }
        #expect(fingerprint("q", 0) == other)
        #expect(fingerprint("p", 0) != own)
    }

    @Test("The counters of a project's API keys are limited, and purged")
    func keyAccounts() throws {
        for name in ["q/a", "p/b", "p/a", "p/c"] {
            harness.now = harness.now.advanced(by: .seconds(1))
            harness.report(ReportedUsage(project: name, reads: 0, requests: 1))
        }
        #expect(harness.shard.usageOfAll.map(\.project) == ["p", "p/a", "p/c", "q", "q/a"])
        while try !harness.commit({ try $0.purge("p", into: &$1) }) {}
        #expect(harness.shard.usageOfAll.map(\.project) == ["p", "q", "q/a"])
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }
}
