import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

@Suite("Leaderboards in parcels")
struct ParcelTests {
    private let layout = ShardLayout(from: 2, to: 4)!
    private let key = ModelRun.keys[0]

    private func belongings(of harness: ShardHarness) throws -> MigrationSet {
        harness.checkpoint()
        return try MigrationSet(
            try #require(try harness.store.manifest(harness.generation)), settings: harness.settings
        ) { _ in 3 }
    }

    @Test(
        "A child that is filled from checkpoint after checkpoint goes on as its parent would have",
        arguments: 300...311 as ClosedRange<UInt64>)
    func model(seed: UInt64) throws {
        var run = ModelRun(seed: seed * 3)
        let child = ShardHarness(at: run.harness.now)
        var consignment = Consignment(to: 3)
        #expect(try child.move(.divide(Division(layout, .filling, mark: 1))))
        for round in 1...4 {
            for _ in 0..<run.random.below(120) { try run.advance() }
            child.now = max(run.harness.shard.time, child.now)
            for parcel in consignment.parcels(from: try belongings(of: run.harness), with: round == 4 ? .all : []) {
                let bytes = try parcel.pack(with: run.harness.store.loader)
                for operation in MoveOperation.delivering(
                    bytes, ParcelLabel(attempt: 1, number: 7), room: RecordRoom(byteCountMax: 8192))
                {
                    #expect(try child.move(operation))
                    if run.random.chance(3) { child.checkpoint() }
                    if run.random.chance(4) { try child.restart() }
                }
            }
        }
        #expect(try child.move(.divide(Division(layout, .opened))))
        #expect(child.shard.usage(of: "p").holdings == run.harness.shard.usage(of: "p").holdings)
        #expect(try child.replayed().stateHash() == child.stateHash())
        child.now = run.harness.now
        run.harness = child
        try run.compareEverything()
        child.checkpoint()
        try child.restart()
        // The request keys of deleted leaderboards stay behind, and the twin still has them.
        child.now = child.now.advanced(by: child.settings.requestHorizon * 2)
        for _ in 0..<60 { try run.advance() }
        try run.compareEverything()
        // Nothing is left of the copies that were replaced.
        for _ in 0..<3 { child.checkpoint() }
        #expect(try child.store.pieces == child.store.pieces(of: child.generation))
    }

    @Test("A sender that was replaced gets nothing into a child, and neither does anybody after it has opened")
    func fencing() throws {
        let child = ShardHarness(at: RandomDefinitions.start)
        let (old, new) = (ParcelLabel(attempt: 1, number: 1), ParcelLabel(attempt: 2, number: 2))
        let steps: [(MoveOperation, isTaken: Bool)] = [
            (.divide(Division(layout, .opened)), false), (.divide(Division(layout, .filling, mark: 1)), true),
            (.receive(old, offset: 0, bytes: [1]), true), (.divide(Division(layout, .filling, mark: 2)), true),
            (.receive(old, offset: 1, bytes: [1]), false), (.receive(old, offset: 0, bytes: [1]), false),
            (.unpack(old), false),
            (.divide(Division(layout, .filling, mark: 1)), false), (.receive(new, offset: 1, bytes: [1]), false),
            (.divide(Division(layout, .opened)), true), (.divide(Division(layout, .opened)), true),
            (.divide(Division(layout, .filling, mark: 3)), false), (.receive(new, offset: 0, bytes: [1]), false),
        ]
        for (operation, isTaken) in steps { #expect(try child.move(operation) == isTaken, "\(operation)") }
    }

    @Test("A leaderboard that arrives from another region twice keeps what it has got since the first time")
    func arrivesTwice() throws {
        let (old, new) = (ShardHarness(at: RandomDefinitions.start), ShardHarness(at: RandomDefinitions.start))
        _ = try old.create(
            key,
            LeaderboardDefinition(columns: [Column(name: "points", type: .integer, order: .descending, operator: .sum)])
        ).get()
        let move = try old.command { shard, record throws(Refusal) in
            try shard.beginMove(of: key, from: "eu", to: "us", into: &record)
        }.get()
        old.checkpoint()
        let bytes = try MigrationSet.parcels(
            for: move, in: try #require(try old.store.manifest(1)), settings: old.settings
        )[0].pack(with: old.store.loader)
        for points in 1...2 as ClosedRange<Int64> {
            for operation in MoveOperation.delivering(bytes, ParcelLabel(number: 1), room: RecordRoom()) {
                #expect(try new.move(operation))
            }
            #expect(
                try new.submit(SubmissionBatch([Entrant(user: "ann", score: [.integer(1)])]))[0].score
                    == Score([.integer(points)]))
        }
        #expect(try old.move(.moveHome(move.at(.left))))
        #expect(old.shard.moves.isAway(key) && !old.shard.contains(key) && !new.shard.moves.isAway(key))
    }

    @Test("A damaged parcel is refused before it is in a record, and dropped when its sender stays away")
    func damaged() throws {
        let shard = ShardHarness(at: RandomDefinitions.start)
        #expect(try shard.move(.receive(ParcelLabel(number: 1), offset: 0, bytes: [0, 0, 9])))
        #expect(throws: LoadError.self) { try shard.move(.unpack(ParcelLabel(number: 1))) }
        #expect(try !shard.move(.receive(ParcelLabel(number: 2), offset: 0, bytes: [0])))
        shard.now = shard.now.advanced(by: .seconds(300))
        #expect(try shard.move(.divide(Division(layout, .planned))))
        #expect(!shard.shard.moves.isReceiving)
    }

    @Test("The bytes of moves are for ever")
    func golden() throws {
        let examples: [(MoveOperation, [UInt8])] = [
            (.divide(Division(layout, .opened, mark: 300)), [1, 2, 4, 4, 0xAC, 2]),
            (
                .moveHome(HomeMove(key, turn: 2, from: "e", to: "u").at(.left)),
                [2, 1, 112, 1, 97, 2, 1, 101, 1, 117, 3]
            ),
            (
                .receive(ParcelLabel(attempt: 5, number: 6), offset: 7, bytes: [8]),
                [3, 5, 6, 0, 0, 0, 0, 0, 0, 0, 7, 1, 8]
            ),
            (.relay(ParcelLabel(number: 6), offset: 7, bytes: [8]), [5, 0, 6, 0, 0, 0, 0, 0, 0, 0, 7, 1, 8]),
            (
                .divide(Division(ShardLayout(2).separating("p"), .filling, mark: 9, isRelayed: true)),
                [1, 2, 2, 194, 9, 1, 1, 1, 116, 1, 110, 2, 1, 1, 112]
            ),
            (.unpack(ParcelLabel(number: 6)), [4, 0, 6, 0, 0, 0, 0, 0, 0, 0]),
        ]
        for (operation, bytes) in examples {
            var writer = ByteWriter()
            operation.write(to: &writer)
            let (written, read) = (
                writer.bytes,
                try bytes.withUnsafeBytes { bytes in
                    var reader = ByteReader(bytes)
                    return try MoveOperation(from: &reader)
                }
            )
            #expect(written == bytes && read == operation)
        }
    }

    @Test("In every layout on the way each key has one shard, and later layouts are greater")
    func layouts() {
        let layouts =
            [ShardLayout(3)] + (0...3).map { ShardLayout(from: 3, to: 12, dividedCount: $0)! } + [
                ShardLayout(from: 12, to: 24)!
            ]
        #expect(layouts[4] == ShardLayout(12) && zip(layouts, layouts.dropFirst()).allSatisfy { $0 < $1 })
        for layout in layouts {
            #expect(ShardLayout(number: layout.number) == layout)
            for key in (0..<40).map({ LeaderboardKey(project: "p", id: "\($0)") }) {
                let holders = (0..<30).filter { shard in
                    layout.modulus(of: shard).map { ShardMap.place(of: key, among: $0) } == shard
                }
                #expect(holders == [layout.shard(of: key)])
            }
        }
    }
}

extension ShardHarness {
    /// False if the operation is out of turn.
    func move(_ operation: MoveOperation) throws -> Bool {
        var preparation = MovePreparation(loader: store.loader)
        while let step = shard.preparation(for: operation, beyond: preparation) {
            preparation = try step(store.loader.pieces(of:))
        }
        defer { commit() }
        return try command { shard, record in (try? shard.move(operation, preparation, into: &record)) != nil }.get()
    }
}
