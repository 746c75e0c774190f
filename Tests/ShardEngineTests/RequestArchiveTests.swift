import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Archived request keys")
struct RequestArchiveTests {
    private static let sum = LeaderboardDefinition(columns: [Examples.column("points", .integer, .descending, .sum)])

    private func batch(_ keys: [String], to id: String = "a") -> SubmissionBatch {
        SubmissionBatch(keys.map { Entrant(leaderboard: id, user: "ann", score: [.integer(1)], requestKey: $0) })
    }

    /// Sends single keys and elements of batches. Returns how many were replayed.
    @discardableResult
    private func send(_ range: Range<Int>, _ harness: ShardHarness, to id: String = "a", project: String = "p") throws
        -> Int
    {
        defer { harness.commit() }
        let keys = range.map { $0 % 100 < 50 ? "\(id)\($0 / 100)/\($0 % 100)" : "\(id)\($0)" }
        let outcomes = try harness.submit(batch(keys, to: id), project: project)
        for (number, outcome) in zip(range, outcomes) where outcome.isReplay || outcome.refusal != nil {
            #expect(outcome.score == Score([.integer(Int64(number + 1))]))
        }
        return outcomes.count { $0.isReplay }
    }

    private func mayRepeat(_ harness: ShardHarness, ago seconds: Int, _ key: LeaderboardKey = Examples.key) throws
        -> Bool
    {
        try harness.load(harness.shard.missing(for: key))
        try harness.load(harness.shard.idempotencyKeys.missing(forRequestKey: [1], project: key.project))
        return try harness.shard.idempotencyKeys.mayRepeat([1], sentAgo: .seconds(seconds), to: key, now: harness.now)
    }

    @Test("Keys hold for a day through checkpoints, flushes and crashes, and then leave nothing behind")
    func lifetime() throws {
        let harness = Examples.harness(Self.sum)
        for round in 0..<20 {
            harness.now = Examples.start.advanced(by: .seconds(round * 1000))
            harness.beginCheckpoint()
            #expect(try send(round * 430..<round * 430 + 430, harness) == 0)
            _ = harness.storeSlice(byteCount: 10_000)
            if round % 3 == 1 { harness.abandonCheckpoint() } else { harness.finishCheckpoint() }
            if round % 4 == 2 {
                var writes = harness.shard.idempotencyKeys.beginRequestWrites()
                while let (piece, bytes) = writes.next() { harness.store.write(bytes, to: piece) }
                harness.shard.idempotencyKeys.complete(writes)
            }
            if round % 6 == 0 { try harness.restart() }
        }
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        #expect(try harness.garbage().isEmpty)
        let writeCount = harness.store.writeCount
        try harness.restart()
        harness.now = Examples.start.advanced(by: .seconds(86_399))
        #expect(try send(0..<8600, harness) == 8600)
        harness.checkpoint()
        #expect(harness.store.writeCount == writeCount)
        harness.now = harness.now.advanced(by: .seconds(1))
        #expect(try send(0..<860, harness) == 430)
        while let due = harness.shard.idempotencyKeys.nextRequestExpiry {
            harness.now = due
            _ = harness.command { shard, record in shard.idempotencyKeys.expireRequests(into: &record) }
            harness.commit()
        }
        #expect(try harness.garbage().isEmpty && harness.shard.idempotencyKeys.requestBytes.isEmpty)
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("A new key needs no read, and a key that can't be read isn't taken for a new one")
    func reads() throws {
        let harness = Examples.harness(Self.sum)
        try send(0..<100, harness)
        try harness.enter("bob", 1, requestKey: "bob/1")
        try send(100..<1000, harness)
        harness.checkpoint()
        for piece in try harness.store.manifest(1)?.requestPieces ?? [] { harness.store.write([0, 0], to: piece) }
        #expect(try send(1000..<2000, harness) == 0)
        for key in ["bob/2", "bob/01", "bob", "bob/33", "bob/1001"] {
            #expect(try harness.enter("bob", 1, requestKey: key).isFresh)
        }
        #expect(throws: LoadError.self) { try send(100..<101, harness) }
        #expect(throws: LoadError.self) { try harness.store.pieces(of: 1) }
        let unloaded = harness.command { shard, record in
            shard.submitter.submitLines(batch(["a1/0"]), at: [0], project: "p", upload: nil, into: &record)
        }
        #expect(try unloaded.get()[0].refusal == .objection(.busy))
    }

    @Test("A project at its limit loses only its own oldest keys, and the shard knows since when")
    func limit() throws {
        var settings = ShardSettings()
        settings.requestByteCountMax = 40_000
        let (harness, quiet) = (Examples.harness(Self.sum, settings: settings), LeaderboardKey(project: "q", id: "a"))
        _ = harness.create(quiet, Self.sum)
        try send(0..<500, harness, project: "q")
        try send(0..<3000, harness)
        #expect(try !mayRepeat(harness, ago: 0) && send(0..<10, harness) == 10)
        harness.now = harness.now.advanced(by: .seconds(61))
        try harness.enter("bob", 1)
        harness.checkpoint()
        try harness.restart()
        #expect(try !mayRepeat(harness, ago: 61) && mayRepeat(harness, ago: 50) && mayRepeat(harness, ago: 61, quiet))
        #expect(try send(0..<500, harness, project: "q") == 500 && send(0..<10, harness) == 0)
        let child = ShardHarness(at: harness.now)
        var consignment = Consignment(to: 3)
        try fill(child, from: harness, &consignment)
        #expect(try !mayRepeat(child, ago: 61) && mayRepeat(child, ago: 61, quiet))
        for _ in 0..<2 { _ = harness.command { shard, record throws(Refusal) in try shard.purge("p", into: &record) } }
        #expect(try harness.garbage().isEmpty && harness.shard.idempotencyKeys.requestBytes["p"] == nil)
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    private func deliver(_ parcels: [Parcel], from parent: ShardHarness, to child: ShardHarness, attempt: UInt64) throws
    {
        let label = ParcelLabel(attempt: attempt, number: 1)
        for parcel in parcels {
            for step in MoveOperation.delivering(try parcel.pack(with: parent.store.loader), label, room: RecordRoom())
            {
                #expect(try child.move(step))
            }
        }
    }

    private func fill(_ child: ShardHarness, from parent: ShardHarness, _ consignment: inout Consignment) throws {
        if child.payloads.isEmpty {
            _ = try child.move(.divide(Division(ShardLayout(from: 2, to: 4)!, .filling, mark: 1)))
        }
        parent.checkpoint()
        let manifest = try #require(try parent.store.manifest(parent.generation))
        let belongings = try MigrationSet(manifest, settings: parent.settings) { $0.id == "a" ? 3 : nil }
        try deliver(consignment.parcels(from: belongings), from: parent, to: child, attempt: 1)
    }

    @Test("Keys follow their leaderboard to a new shard and to another region, and those of others stay")
    func moves() throws {
        let (parent, child) = (Examples.harness(Self.sum), ShardHarness(at: Examples.start))
        _ = parent.create(LeaderboardKey(project: "p", id: "b"), Self.sum)
        var consignment = Consignment(to: 3)
        for range in [0..<900, 900..<2000] {
            for id in ["b", "a"] { try send(range, parent, to: id) }
            try fill(child, from: parent, &consignment)
        }
        let move = try parent.command { shard, record throws(Refusal) in
            try shard.beginMove(of: Examples.key, from: "eu", to: "us", into: &record)
        }.get()
        let (abroad, manifest) = (ShardHarness(at: Examples.start), try #require(try parent.store.manifest(2)))
        let parcels = try MigrationSet.parcels(for: move, in: manifest, settings: parent.settings)
        try deliver(parcels, from: parent, to: abroad, attempt: 0)
        let sizes = abroad.shard.idempotencyKeys.requestBytes
        try deliver(parcels, from: parent, to: abroad, attempt: 0)
        #expect(abroad.shard.idempotencyKeys.requestBytes == sizes)
        for heir in [child, abroad] {
            heir.checkpoint()
            try heir.restart()
            #expect(try send(0..<2100, heir) == 2000 && heir.enter("bob", 1, requestKey: "b899").isFresh)
            #expect(try heir.replayed().stateHash() == heir.stateHash())
        }
    }

    @Test("The keys of an older log stay valid when the archive begins")
    func olderLog() throws {
        let harness = try ShardHarness(replaying: "unarchived-keys")
        for isArchiving in [false, true] {
            if isArchiving { #expect(try send(0..<1000, harness) == 100) }
            harness.checkpoint()
            #expect(try harness.store.manifest(harness.generation)?.version == (isArchiving ? 7 : 3))
        }
        #expect(try send(0..<1000, harness) == 1000)
    }

    @Test("The bytes of pages, indexes and the operation are for ever")
    func golden() {
        var page = RequestPage()
        var digester = RequestDigester()
        var writer = ByteWriter()
        for key in ["k/0", "k/1"] {
            page.append(
                RequestPage.Receipt(
                    digest: Array(key.utf8).withUnsafeBytes { digester.digest(of: $0) },
                    time: Timestamp(milliseconds: 2),
                    origin: RequestPage.Origin(incarnation: 3, id: "a", windows: ["w"]), fingerprint: 4, outcome: [5]))
        }
        page.write(to: &writer)
        writer.write(bytes: RequestIndex(hashes: page.hashes).encoded)
        RequestArchiveOperation.limit(byteCount: 6).write(to: &writer)
        let text = writer.bytes.map { String(Int($0) + 256, radix: 16).dropFirst() }.joined()
        let expected = """
            01030000000000000001610101773480f3737cd71b9cced29668b12c69a908d4020000000000000000000400000000000000\
            0100050100000400000000000000010005010100000000000000000000000000000000000000000000000000000000000000\
            00000000000000000000000000000000000000000000000000010000000100000001000000bdc1e92c0106
            """
        #expect(text == expected)
    }
}
