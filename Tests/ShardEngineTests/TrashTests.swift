import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Deleted leaderboards")
struct TrashTests {
    /// Has a leaderboard with a part and an open daily season.
    private func played() throws -> ShardHarness {
        var settings = ShardSettings()
        settings.trashRetention = .seconds(7 * 86_400)
        let definition = LeaderboardDefinition(
            columns: [Examples.column()], windows: [WindowDefinition(name: "daily", schedule: .every(.daily))],
            dimensions: ["car"], runDimensions: ["car"])
        let harness = Examples.harness(definition, settings: settings)
        try harness.enter("ann", 1, attributes: [("car", "blue")], requestKey: "first")
        return harness
    }

    private func undelete(_ harness: ShardHarness) throws -> Refusal? {
        try harness.load(harness.shard.deleting.missing(inTrash: Examples.key, deletedAt: nil, at: harness.now))
        defer { harness.commit() }
        return harness.command { shard, record throws(Refusal) in
            try shard.deleting.undelete(Examples.key, into: &record)
        }
        .refusal
    }

    @Test("It closes no season and counts for nothing, and its expiry leaves nothing behind")
    func lifetime() throws {
        let harness = try played()
        let holdings = harness.shard.usage(of: "p").holdings
        #expect(harness.delete(Examples.key) == nil)
        harness.checkpoint()
        try harness.restart()
        harness.now = Examples.start.advanced(by: .seconds(6 * 86_400))
        #expect(!harness.shard.hasDueWork(at: harness.now))
        #expect(harness.shard.usage(of: "p").holdings == Holdings())
        #expect(try undelete(harness) == nil)
        #expect(harness.shard.hasDueWork(at: harness.now))
        #expect(harness.shard.usage(of: "p").holdings.entries == holdings.entries)
        #expect(harness.shard.quotas.usageProblems().isEmpty)
        #expect(harness.delete(Examples.key) == nil)
        harness.checkpoint()
        harness.now = harness.now.advanced(by: .seconds(7 * 86_400))
        #expect(try undelete(harness) == .unknownLeaderboard)
        try harness.closeDueSeasons()
        #expect(try harness.garbage().isEmpty)
        #expect(harness.shard.leaderboardCount == 0)
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("It follows its id to another shard, with its parts and request keys")
    func division() throws {
        let (parent, child) = (try played(), ShardHarness(at: Examples.start))
        #expect(parent.delete(Examples.key) == nil)
        parent.checkpoint()
        let manifest = try #require(try parent.store.manifest(parent.generation))
        let belongings = try MigrationSet(manifest, settings: parent.settings) { $0 == Examples.key ? 3 : nil }
        var consignment = Consignment(to: 3)
        _ = try child.move(.divide(Division(ShardLayout(from: 2, to: 4)!, .filling, mark: 1)))
        for parcel in consignment.parcels(from: belongings) {
            let bytes = try parcel.pack(with: parent.store.loader)
            for step in MoveOperation.delivering(bytes, ParcelLabel(attempt: 1, number: 7), room: RecordRoom()) {
                _ = try child.move(step)
            }
        }
        #expect(child.shard.usage(of: "p").holdings == Holdings())
        #expect(try undelete(child) == nil)
        #expect(try child.top(BoardSelector(dimension: "car", value: "blue")) == ["1 ann"])
        #expect(try child.enter("ann", 1, attributes: [("car", "blue")], requestKey: "first").isReplay)
    }

    @Test(
        "A loop of deletions is bounded by count and bytes, and spares the largest", arguments: [nil, 2000] as [Int?])
    func bounds(storedBytesMax: Int?) throws {
        let harness = try played()
        #expect(harness.delete(Examples.key) == nil)
        harness.shard.quotas.setBudgets { _ in Budget(PlanLimits(storedBytesMax: storedBytesMax)) }
        for number in 0..<120 {
            let key = LeaderboardKey(project: "p", id: "loop\(number)")
            _ = harness.create(key, LeaderboardDefinition(columns: [Examples.column()]))
            #expect(harness.delete(key) == nil)
        }
        let expected = storedBytesMax == nil ? 100 : 5
        #expect(harness.shard.trash.deletedLeaderboards(of: "p", at: harness.now).count == expected)
        #expect(try undelete(harness) == nil)
    }

    @Test("The end of an erasure reaches a leaderboard that was undeleted during it, even after a restart")
    func erasure() throws {
        let harness = try played()
        #expect(harness.delete(Examples.key) == nil)
        #expect(try undelete(harness) == nil)
        harness.checkpoint()
        try harness.restart()
        let walk = TrashWalk(includingUndeleted: true)
        while case let missing = harness.shard.deleting.missing(for: walk, erasing: Array("ann".utf8), in: "p"),
            !missing.isEmpty
        {
            try harness.load(missing)
        }
        _ = harness.command { shard, record throws(Refusal) in
            try shard.deleting.eraseFromTrash(Array("ann".utf8), walk, in: "p", into: &record)
        }
        #expect(try harness.top().isEmpty)
    }

    @Test("The seasons of a deleted project wait for its undeletion")
    func pausedProject() throws {
        let (shard, later) = (try played().shard, Examples.start.advanced(by: .seconds(3 * 86_400)))
        var limits = PlanLimits()
        for isPaused in [true, false] {
            limits.isPaused = isPaused
            shard.quotas.setBudgets { _ in Budget(limits) }
            #expect(shard.hasDueWork(at: later) != isPaused)
            shard.restAll()
            #expect(shard.hasDueWork(at: later) != isPaused)
        }
    }
}
