import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

@Suite("Relaying a parent's operations to its child")
struct RelayTests {
    private let layout = ShardLayout(1).separating("p")
    private let label = ParcelLabel(attempt: 1, number: 7)
    private let room = RecordRoom(byteCountMax: 8192)
    private let parent = ShardHarness(at: RandomDefinitions.start, id: ShardID(0))
    private let child = ShardHarness(at: RandomDefinitions.start, id: ShardID(1))
    private let sums = LeaderboardDefinition(columns: [
        Column(name: "points", type: .integer, order: .descending, operator: .sum)
    ])

    private func fill(_ journal: RelayJournal = RelayJournal()) throws -> RelaySorter {
        parent.checkpoint()
        parent.shard.journal = journal
        let manifest = try #require(try parent.store.manifest(parent.generation))
        let belongings = try MigrationSet(manifest, settings: parent.settings, of: 0, layout)
        #expect(try child.move(.divide(Division(layout, .filling, mark: 1, isRelayed: true))))
        var consignment = Consignment(to: 1)
        for parcel in consignment.parcels(from: belongings, with: .all) {
            for step in MoveOperation.delivering(try parcel.pack(with: parent.store.loader), label, room: room) {
                #expect(try child.move(step))
            }
        }
        return RelaySorter(after: belongings, of: 0, layout)
    }

    /// False if the child refuses a relay.
    private func relay(_ sorter: inout RelaySorter, isSealed: Bool) throws -> Bool {
        parent.commit()
        repeat {
            guard let relay = try sorter.next(from: parent.shard, isSealed: isSealed)[1] else { continue }
            guard try MoveOperation.relaying(relay, label, room: room).allSatisfy(child.move) else { return false }
        } while parent.shard.journal?.byteCount != 0
        return true
    }

    @Test(
        "The child goes on as its parent would have, without the neighbour's data",
        arguments: 1...12 as ClosedRange<UInt64>)
    func model(seed: UInt64) throws {
        var run = ModelRun(seed: seed * 3)
        run.harness = parent
        for _ in 0..<run.random.below(120) { try run.advance() }
        var sorter = try fill()
        for round in 1...5 {
            _ = try parent.create(LeaderboardKey(project: "neighbour", id: "n\(round)"), sums).get()
            for _ in 0..<run.random.below(80) { try run.advance() }
            let isTaken = try relay(&sorter, isSealed: round == 5)
            try #require(isTaken)
            if run.random.chance(2) { child.checkpoint() }
            if run.random.chance(2) { try child.restart() }
        }
        let usage = parent.shard.usage(of: "p")
        child.now = parent.now
        #expect(try parent.move(.divide(Division(layout, .divided))) && child.move(.divide(Division(layout, .opened))))
        #expect(parent.shard.leaderboardCount == 5 && child.shard.usage(of: "neighbour") == ProjectUsage())
        #expect(
            child.shard.usage(of: "p").holdings == usage.holdings
                && child.shard.usage(of: "p").counters == UsageCounters())
        for harness in [parent, child] { #expect(try harness.replayed().stateHash() == harness.stateHash()) }
        run.harness = child
        try run.compareEverything()
    }

    @Test("A child that has missed an operation refuses the last relay")
    func missed() throws {
        _ = try parent.create(ModelRun.keys[0], sums).get()
        var sorter = try fill()
        _ = try parent.submit(SubmissionBatch([Entrant(user: "ann", score: [.integer(1)])]))
        parent.commit()
        _ = try sorter.next(from: parent.shard, isSealed: false)
        let isTaken = try relay(&sorter, isSealed: true)
        #expect(!isTaken)
    }

    @Test("A full journal ends the attempt")
    func overflow() throws {
        var sorter = try fill(RelayJournal(byteCountMax: 10))
        _ = try parent.create(ModelRun.keys[0], sums).get()
        #expect(throws: RelayError.self) { try relay(&sorter, isSealed: true) }
    }
}
