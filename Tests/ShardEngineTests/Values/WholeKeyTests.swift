import Leaderboards
import ShardModel
import Randomness
import ShardEngine
import Testing

@Suite("Renaming, storing and trimming whole keys")
struct WholeKeyTests {
    private typealias Scores = [[UInt8]: Double]

    private func key(_ id: String) -> LeaderboardKey { LeaderboardKey(project: "p", id: id) }

    private func change(
        _ keys: [LeaderboardKey], in harness: ShardHarness, _ body: (Shard, inout RecordBuilder) -> Void
    ) throws {
        // A second look finds the shelf.
        for key in keys + keys { try harness.load(harness.shard.missing(for: key)) }
        _ = harness.command { shard, record in body(shard, &record) }
        harness.commit()
    }

    private func members(of key: LeaderboardKey, in harness: ShardHarness) throws -> [ScoredMember] {
        for _ in 0..<2 { try harness.load(harness.shard.missing(for: key)) }
        return SetAlgebra(.union).result(of: [try #require(harness.shard.keyspace.source(key, at: harness.now))])
    }

    /// What the simplest code makes of two sources.
    private func plainly(_ operation: SetAlgebra.Operation, _ first: Scores, _ second: Scores) -> Scores {
        switch operation {
        case .union: first.merging(second, uniquingKeysWith: +)
        case .intersection:
            first.merging(second, uniquingKeysWith: +).filter { first[$0.key] != nil && second[$0.key] != nil }
        case .difference: first.filter { second[$0.key] == nil }
        }
    }

    @Test("They equal dictionaries through checkpoints, evictions and restarts", arguments: 0..<4)
    func twin(seed: UInt64) throws {
        let harness = ShardHarness(at: Examples.start)
        var (chance, twin, sets) = (SplitMix64(seed: seed), [LeaderboardKey: Scores](), Set<LeaderboardKey>())
        for count in 0..<900 {
            let keys = (0..<3).map { _ in key("key-\(Int.random(in: 0..<5, using: &chance))") }
            let (target, source) = (keys[0], keys[1])
            switch Int.random(in: 0..<100, using: &chance) {
            case 0..<8:
                if harness.shard.isCheckpointing { harness.finishCheckpoint() } else { harness.beginCheckpoint() }
            case 8..<12 where !harness.shard.isCheckpointing: try harness.restart()
            case 12..<16: harness.shard.restAll()
            case 16..<22: _ = harness.shard.evict(byteCount: .max)
            case 22..<34 where target != source && twin[source] != nil:
                try change(keys, in: harness) { $0.keyspace.rename(source, to: target, seed: 1, into: &$1) }
                twin[target] = twin.removeValue(forKey: source)
                if sets.remove(source) != nil { sets.insert(target) } else { sets.remove(target) }
            case 34..<50:
                let algebra = SetAlgebra([.union, .intersection, .difference].randomElement(using: &chance)!)
                let expected = plainly(algebra.operation, twin[source] ?? [:], twin[keys[2]] ?? [:])
                if expected.isEmpty { break }
                let (recipe, isSet) = (Recipe.combination(algebra, of: [source.id, keys[2].id]), count % 4 == 0)
                try change(keys, in: harness) { shard, record in
                    let result = algebra.result(of: keys[1...].map { shard.keyspace.source($0, at: record.time)! })
                    if isSet {
                        return shard.values.store(
                            .makingSet(of: result), madeBy: recipe, in: target, seed: 1, into: &record)
                    }
                    shard.keyspace.store(result, madeBy: recipe, in: target, seed: 1, into: &record)
                }
                twin[target] = isSet ? expected.mapValues { _ in 1 } : expected
                if isSet { sets.insert(target) } else { sets.remove(target) }
            case 50..<58 where twin[target] != nil && !sets.contains(target):
                let all = try members(of: target, in: harness)
                let first = Int.random(in: all.indices, using: &chance)
                let places = first..<Int.random(in: first + 1...all.count, using: &chance)
                try change(keys, in: harness) {
                    $0.keyspace.trim(places, of: $0.sortedSet(target, at: harness.now)!, into: &$1)
                }
                for entry in all[places] { twin[target]?[entry.member] = nil }
                if twin[target]?.isEmpty == true { twin[target] = nil }
            case _ where !sets.contains(target):
                let (member, score) = ("m\(Int.random(in: 0..<40, using: &chance))", Double(count % 7))
                _ = try harness.zadd(target, member, score)
                twin[target, default: [:]][Array(member.utf8)] = score
            default: break
            }
            if harness.shard.isCheckpointing { _ = harness.storeSlice() }
            let found = try members(of: target, in: harness).map { ($0.member, $0.score) }
            #expect(Scores(uniqueKeysWithValues: found) == twin[target] ?? [:], "seed \(seed), step \(count)")
            #expect(harness.shard.keys(of: "p", at: harness.now) == twin.keys.sorted(), "seed \(seed), step \(count)")
        }
        if harness.shard.isCheckpointing { harness.finishCheckpoint() }
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        #expect(harness.shard.quotas.usageProblems() == [])
        #expect(try harness.garbage() == [])
    }

    @Test("A renamed set takes its deadline along, and is new to WATCH and to blocked clients")
    func renaming() throws {
        let (harness, old, new) = (ShardHarness(at: Examples.start), key("old"), key("new"))
        _ = try harness.zadd(old, "ann", 1)
        let deadline = harness.now.advanced(by: .seconds(5))
        try change([old], in: harness) {
            $0.keyspace.setDeadline(deadline, of: $0.sortedSet(old, at: harness.now)!, into: &$1)
        }
        let (before, number) = (
            [old, new].map { harness.shard.keyspace.fingerprint(of: $0, at: harness.now) },
            harness.shard.keyspace.nextLeaderboardNumber
        )
        try change([old], in: harness) { $0.keyspace.rename(old, to: new, seed: 1, into: &$1) }
        #expect(harness.shard.keyspace.keysMade(from: number) == [new])
        try change([old], in: harness) { $0.keyspace.rename(new, to: old, seed: 1, into: &$1) }
        for (key, before) in zip([old, new], before) {
            #expect(harness.shard.keyspace.fingerprint(of: key, at: harness.now) != before)
        }
        #expect(harness.shard.keyspace.expiredSets(at: deadline, countMax: 9).numbers == [number + 1])
    }

    @Test("Their operations are stored as they always were, and a replay that works out something else is refused")
    func bytes() throws {
        let (harness, a, b) = (ShardHarness(at: Examples.start), key("a"), key("b"))
        for (member, score) in [("ann", 1.0), ("bob", 2)] { _ = try harness.zadd(a, member, score) }
        let algebra = SetAlgebra(.union, aggregate: .max, weights: [2, 1])
        try change([a], in: harness) { shard, record in
            let result = algebra.result(of: [shard.keyspace.source(a, at: record.time)!, .nothing])
            shard.keyspace.store(result, madeBy: .combination(algebra, of: ["a", "b"]), in: b, seed: 1, into: &record)
        }
        try change([b], in: harness) { $0.keyspace.trim(0..<1, of: $0.sortedSet(b, at: harness.now)!, into: &$1) }
        #expect(harness.payloads.suffix(2).map(StoredExamples.hex) == Self.golden)
        #expect(
            [Recipe.range(of: "a", 1..<3), .value(of: "a")].map { StoredExamples.hex($0.encoded) } == [
                "0101610102", "020161",
            ])
        #expect(throws: ReplayError.self) { try harness.replayed([harness.payloads[0], harness.payloads[2]]) }
    }

    private static let golden: [String] = [
        "010036c86da1010000010201701a627330303030303030303030303030303030f48fbb82f48fba802bf894fe72f36e3c0100"
            + "04010573636f726501000100000021021a627330303030303030303030303030303030f48fbb82f48fba800301030201"
            + "6100000000000000400162000000000000f03f47b9f7b7ccc96e9c6763a7b9216796dd2002030162",
        "010036c86da10100002203000101",
    ]
}
