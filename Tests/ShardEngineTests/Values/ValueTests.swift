import Leaderboards
import Randomness
import ShardEngine
import ShardModel
import Testing

/// Strings, hashes and sets in a shard. `LaureldTests/Redis` compares their commands with Redis.
@Suite("Values")
struct ValueTests {
    private static let projects = ["p", "p~redis"]

    private struct Plain: Equatable {
        var string: [UInt8]?
        var fields: [[UInt8]: [UInt8]] = [:]
        var deadline: Timestamp?
    }

    private func change(_ key: LeaderboardKey, _ change: ValueChange, in harness: ShardHarness) throws {
        try harness.load(harness.shard.missing(for: key))
        _ = harness.command { shard, record in shard.values.change(key, change, seed: 7, into: &record) }
        harness.commit()
    }

    private func plain(_ key: LeaderboardKey, in harness: ShardHarness) throws -> Plain? {
        try harness.load(harness.shard.missing(for: key))
        guard let value = harness.shard.values.value(key, at: harness.now) else { return nil }
        if value.kind == .string { return Plain(string: value.string, deadline: value.deadline) }
        #expect(value.count == value.fields.count)
        return Plain(
            fields: Dictionary(uniqueKeysWithValues: value.fields.map { ($0.name, $0.value) }), deadline: value.deadline
        )
    }

    /// A change that suits a value, and what becomes of that.
    private func step(_ old: Plain?, now: Timestamp, _ chance: inout SplitMix64) -> (ValueChange, Plain?) {
        var new = old ?? Plain()
        let bytes = [UInt8](repeating: .random(in: 0...9, using: &chance), count: .random(in: 0...40, using: &chance))
        let names = (0..<[1, 3, 90].randomElement(using: &chance)!).map { _ in
            Array(String(Int.random(in: 0..<300, using: &chance)).utf8)
        }
        switch Int.random(in: 0..<20, using: &chance) {
        case 0 where old != nil: return (.remove, nil)
        case 1, 2: return (.setString(bytes), Plain(string: bytes, deadline: new.deadline))
        case 3..<7 where old != nil:
            new.deadline = bytes.count < 10 ? nil : now.advanced(by: .seconds(bytes.count))
            return (.setDeadline(new.deadline), new)
        case _ where new.string != nil:
            let end = new.string!.count + 2
            new.string! += [0, 0] + bytes
            return (.patch(offset: end, bytes), new)
        case 7..<12 where old != nil:
            for name in names { new.fields[name] = nil }
            return (.removeFields(names), new.fields.isEmpty ? nil : new)
        default:
            for name in names { new.fields[name] = bytes }
            return (.putFields(.hash, names.map { ValueField($0, bytes) }), new)
        }
    }

    @Test("They equal dictionaries through expiry, checkpoints, evictions and restarts", arguments: projects, 0..<3)
    func twin(project: String, seed: UInt64) throws {
        let harness = ShardHarness(at: Examples.start)
        var (chance, twin) = (SplitMix64(seed: seed), [LeaderboardKey: Plain]())
        for count in 0..<1200 {
            let key = LeaderboardKey(project: project, id: "key-\(Int.random(in: 0..<12, using: &chance))")
            switch Int.random(in: 0..<100, using: &chance) {
            case 0..<10:
                harness.now = harness.now.advanced(by: .seconds(3))
                twin = twin.filter { $0.value.deadline ?? .distantFuture > harness.now }
            case 10..<13: try harness.closeDueSeasons()
            case 13..<17:
                if harness.shard.isCheckpointing { harness.finishCheckpoint() } else { harness.beginCheckpoint() }
            case 17..<19 where !harness.shard.isCheckpointing: try harness.restart()
            case 19..<24: harness.shard.restAll()
            case 24..<27: _ = harness.shard.evict(byteCount: .max)
            default:
                let (next, new) = step(twin[key], now: harness.now, &chance)
                try change(key, next, in: harness)
                twin[key] = new
            }
            harness.commit()
            if harness.shard.isCheckpointing { _ = harness.storeSlice() }
            #expect(try plain(key, in: harness) == twin[key], "seed \(seed), step \(count)")
            #expect(
                harness.shard.keys(of: project, at: harness.now) == twin.keys.sorted(), "seed \(seed), step \(count)")
            #expect(
                harness.shard.keyCounts(of: project, at: harness.now).total == twin.count, "seed \(seed), step \(count)"
            )
        }
        if harness.shard.isCheckpointing { harness.finishCheckpoint() }
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        #expect(try harness.garbage() == [])
    }

    @Test("A scan of a large value returns each field once, and every field can be drawn", arguments: projects)
    func large(project: String) throws {
        let (harness, key) = (ShardHarness(at: Examples.start), LeaderboardKey(project: project, id: "large"))
        let names = (0..<500).map { Array("field-\($0)".utf8) }
        try change(key, .putFields(.set, names.map { ValueField($0) }), in: harness)
        let value = try #require(harness.shard.values.value(key, at: harness.now))
        var (seen, cursor, chance) = ([[UInt8]](), UInt32?.some(0), SplitMix64(seed: 1))
        while let from = cursor { cursor = value.scan(from: from, countMax: 7) { name, _ in seen.append(Array(name)) } }
        #expect(value.isLarge && seen.count == names.count && Set(seen) == Set(names))
        #expect(Set((0..<10_000).map { _ in value.randomField(using: &chance).name }) == Set(names))
    }

    @Test("Expired values leave the shelf by themselves, and take their bytes along")
    func expiry() throws {
        let harness = ShardHarness(at: Examples.start)
        for number in 0..<600 {
            let key = LeaderboardKey(project: "p~redis", id: "key-\(number)")
            try change(key, .setString([UInt8](repeating: 1, count: 100)), in: harness)
            try change(key, .setDeadline(harness.now.advanced(by: .seconds(5))), in: harness)
        }
        #expect(harness.shard.usage(of: "p~redis").holdings.storedBytes > 60_000)
        harness.checkpoint()
        try harness.restart()
        harness.now = harness.now.advanced(by: .seconds(5))
        for _ in 0..<5 where harness.shard.hasDueWork(at: harness.now) { try harness.closeDueSeasons() }
        #expect(harness.shard.usage(of: "p~redis").holdings.storedBytes < 600)
        #expect(!harness.shard.hasDueWork(at: harness.now))
    }

    @Test("WATCH sees a change that was taken back, and none of another key", arguments: projects)
    func watching(project: String) throws {
        let harness = ShardHarness(at: Examples.start)
        let (key, other) = (LeaderboardKey(project: project, id: "a"), LeaderboardKey(project: project, id: "b"))
        for changes in [[ValueChange.setString([1]), .remove], [.setString([1])], [.setString([2]), .setString([1])]] {
            let before = harness.shard.keyspace.fingerprint(of: key, at: harness.now)
            try change(other, .patch(offset: 0, [3]), in: harness)
            #expect(harness.shard.keyspace.fingerprint(of: key, at: harness.now) == before)
            for next in changes { try change(key, next, in: harness) }
            #expect(harness.shard.keyspace.fingerprint(of: key, at: harness.now) != before)
        }
    }

    @Test("A value isn't a leaderboard, and keeps one from taking its name", arguments: projects)
    func names(project: String) throws {
        let (harness, key) = (ShardHarness(at: Examples.start), LeaderboardKey(project: project, id: "a"))
        try change(key, .setString([1]), in: harness)
        #expect(harness.create(key, LeaderboardDefinition(columns: [Examples.column()])).refusal == .leaderboardExists)
        #expect(throws: Refusal.unknownLeaderboard) { try harness.top(BoardSelector(), key) }
        #expect(harness.delete(key) == .unknownLeaderboard)
    }

    @Test("All keys of a project for Redis lie in one shard, however many there are", arguments: [2, 6, 256])
    func places(shardCount: Int) {
        let counts = Self.projects.map { project in
            Set((0..<50).map { ShardMap.place(of: LeaderboardKey(project: project, id: "{\($0)}"), among: shardCount) })
                .count
        }
        #expect(counts[0] > 1 && counts[1] == 1)
    }

    @Test("Members of any length are there again after a checkpoint")
    func longMembers() throws {
        let harness = ShardHarness(at: Examples.start)
        let members = [0, 1, 255, 256, 65_536].map { String(repeating: "m", count: $0) }
        for member in members { _ = try harness.zadd(Examples.key, member, 1) }
        harness.shard.restAll()
        let hash = try harness.stateHash()
        #expect(try harness.replayed().stateHash() == hash)
        harness.checkpoint()
        try harness.restart()
        #expect(try harness.stateHash() == hash)
        #expect(try harness.top() == members.enumerated().map { "\($0 + 1) \($1)" })
        #expect(!harness.shard.admits(memberOf: 65_537))
    }

    @Test("Their operations and notes are stored as they always were")
    func bytes() throws {
        let (harness, key) = (ShardHarness(at: Examples.start), LeaderboardKey(project: "p~redis", id: "a"))
        let changes: [ValueChange] = [
            .setString([1]), .patch(offset: 2, [2]), .remove,
            .putFields(.hash, [ValueField([3], [4]), ValueField([5])]),
            .removeFields([[5]]), .setDeadline(Examples.start.advanced(by: .seconds(1))), .rename(to: "b"),
        ]
        for next in changes { try change(key, next, in: harness) }
        try change(
            key, .putFields(.hash, [ValueField([6]), ValueField([7], [UInt8](repeating: 0, count: 9000))]), in: harness)
        try change(key, .removeFields([[7]]), in: harness)
        _ = try harness.zadd(LeaderboardKey(project: "p~redis", id: "z"), "", 1)
        harness.checkpoint()
        let chunks = harness.store.pieces.filter { $0.kind != .leaderboardManifest }.sorted { $0.serial < $1.serial }
        let stored = harness.payloads.prefix(changes.count) + chunks.compactMap(harness.store.bytes(of:))
        #expect(stored.map(StoredExamples.hex) == Self.golden)
    }

    private static let golden: [String] = [
        "010036c86da1010000010107707e726564697308f48fbb82f48fba801c7c4a7fb979379e01000401057368656c6601000100"
            + "00001f010161010101",
        "010036c86da10100001f01016102020102",
        "010036c86da10100001f01016100",
        "010036c86da10100001f01016103020201030104010500",
        "010036c86da10100001f01016104010105",
        "010036c86da10100001f0101610501e839c86da1010000",
        "010036c86da10100001f010161060162",
        "0765007c62fdda0600096b03dc4c296230c16103420001096b03df4c29622ee9620d82e839c86da101000001030104016e02"
            + "02010a78000001a16dc839e86200",
        "03000000000003010000",
        "0101000001000000000000000000f0bf00000000000000000000000000000000",
    ]
}
