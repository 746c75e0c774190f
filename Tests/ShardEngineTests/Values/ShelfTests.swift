import Leaderboards
import ShardEngine
import ShardModel
import Testing

@Suite("Shelves of projects that spread their keys")
struct ShelfTests {
    /// Keys of the harness's shard among four, which has the hidden keys beside them, too.
    private let keys = (0..<200).map { LeaderboardKey(project: "p", id: "key-\($0)") }
        .filter { ShardMap.place(of: $0, among: 4) == ShardHarness.id.number }

    private func filled(_ keys: [LeaderboardKey]) -> ShardHarness {
        let harness = ShardHarness(at: Examples.start)
        _ = harness.command { shard, record in
            for key in keys {
                shard.values.change(
                    key, .putFields(.hash, [ValueField([1], Array(key.id.utf8))]), seed: 1, into: &record)
                shard.values.change(key, .setDeadline(record.time.advanced(by: .seconds(60))), seed: 1, into: &record)
                shard.transactions.noteSteps([(4, [7])], of: 9, at: key, seed: 1, into: &record)
            }
        }
        harness.checkpoint()
        return harness
    }

    private func parcel(of harness: ShardHarness, for heir: Int) throws -> [UInt8] {
        let manifest = try #require(try harness.store.manifest(harness.generation))
        var consignment = Consignment(to: heir)
        let belongings = try MigrationSet(manifest, settings: harness.settings, heirs: [heir]) { _ in nil }
        return try consignment.parcels(from: belongings)[0].pack(with: harness.store.loader)
    }

    private func expect(_ shard: Shard, hasItsKeysAmong count: Int) {
        let own = keys.filter { ShardMap.place(of: $0, among: count) == shard.id.number }
        #expect(!own.isEmpty && shard.keys(of: "p", at: Examples.start) == own.sorted())
        #expect(shard.keyCounts(of: "p", at: Examples.start).total == own.count)
        #expect(shard.keyCounts(of: "p", at: Examples.start.advanced(by: .seconds(60))).total == 0)
        #expect(own.allSatisfy { shard.values.value($0, at: Examples.start)?[[1]] == Array($0.id.utf8) })
        #expect(keys.filter { shard.transactions.footprint(of: 9, at: $0) == [4: [7]] } == own)
        #expect(
            shard.quotas.usageProblems() == []
                && shard.isAtRest(in: ShardLayout(count)) == (shard.moves.division?.stage != .divided))
    }

    @Test("After a division, parent and child each have their own values, and the locks of scripts on them")
    func division() throws {
        let (parent, layout) = (filled(keys), ShardLayout(from: 4, to: 8)!)
        _ = parent.command { shard, record in
            for key in keys { shard.transactions.lock(key, for: 9, seed: 1, into: &record) }
        }
        parent.checkpoint()
        let child = Shard(id: ShardID(7))
        child.recordInTheMaking = 1
        var record = child.makeRecord(at: parent.now)
        let delivery = MoveOperation.delivering(
            try parcel(of: parent, for: 7), ParcelLabel(attempt: 1, number: 1), room: RecordRoom())
        for operation in [.divide(Division(layout, .filling, mark: 1))] + delivery + [
            .divide(Division(layout, .opened))
        ] {
            let preparation = try child.preparation(for: operation, beyond: MovePreparation())?(
                parent.store.loader.pieces(of:))
            try child.move(operation, preparation ?? MovePreparation(), into: &record)
        }
        expect(child, hasItsKeysAmong: 8)
        let moved = keys.filter { ShardMap.place(of: $0, among: 8) == 7 }
        #expect(keys.filter { child.holds.bars($0) && !child.holds.bars($0, for: 9) } == moved)
        for key in moved { child.transactions.unlock(key, of: 9, into: &record) }
        #expect(child.holds.isEmpty)

        try parent.restart()
        let end = MoveOperation.divide(Division(layout, .divided))
        #expect(parent.shard.missing(for: end).count == 1)
        try parent.load(parent.shard.missing(for: end))
        #expect(try parent.command { shard, record in (try? shard.move(end, into: &record)) != nil }.get())
        expect(parent.shard, hasItsKeysAmong: 8)
        try parent.restart()
        expect(parent.shard, hasItsKeysAmong: 8)
        #expect(keys.filter { !parent.shard.transactions.isLocked($0, for: 9) } == moved)
    }

    @Test("A shard that is made of several has one shelf with its values of all", arguments: [4, 6])
    func joining(count: Int) throws {
        let shard = Shard(id: ShardHarness.id)
        for half in [keys.prefix(20), keys.dropFirst(20)] {
            try shard.found(on: try parcel(of: filled(Array(half)), for: 3), among: count, at: Examples.start)
        }
        expect(shard, hasItsKeysAmong: count)
        #expect(shard.leaderboardCount == 1)
    }

    @Test("A value on a shelf of its own is read, and joins the others with its next change")
    func ownStore() throws {
        // Defines the shelf `a` of project `p`, and sets its string and its deadline.
        let hex =
            "010036c86da1010000" + "0101017001611c7c4a7fb979379e01000401057368656c66010001000000" + "1f010161010101"
            + "1f0101610501e839c86da1010000" + "0a0101e839c86da1010000"
        let digits = Array(hex)
        let payload = stride(from: 0, to: digits.count, by: 2).map { UInt8(String(digits[$0...$0 + 1]), radix: 16)! }
        let (harness, key) = (ShardHarness(at: Examples.start), LeaderboardKey(project: "p", id: "a"))
        try ShardHarness.apply(payload, to: harness.shard)
        #expect(harness.shard.values.value(key, at: harness.now)?.string == [1])
        _ = harness.command { shard, record in shard.values.change(key, .patch(offset: 1, [2]), seed: 1, into: &record)
        }
        harness.commit()
        let value = try #require(harness.shard.values.value(key, at: harness.now))
        #expect(value.string == [1, 2] && value.deadline == harness.now.advanced(by: .seconds(1)))
        #expect(!harness.shard.contains(key) && harness.shard.keys(of: "p", at: harness.now) == [key])
        #expect(try harness.replayed([payload] + harness.payloads).stateHash() == harness.stateHash())
    }
}
