import Leaderboards
import ShardModel
import TestSupport
import Testing

@testable import ShardEngine

@Suite("Runs of scores for a plain set")
struct EntryRunTests {
    private typealias Entry = (member: [UInt8], score: Double)

    /// Returns which members were new.
    private func enter(_ entries: [Entry], into id: String, of harness: ShardHarness, asRun: Bool) throws -> [Bool] {
        let key = LeaderboardKey(project: "p", id: id)
        var (bytes, lookups) = ([UInt8](), [SortedSet.Lookup]())
        for entry in entries {
            lookups.append(
                SortedSet.Lookup(member: bytes.count..<bytes.count + entry.member.count, newScore: entry.score))
            bytes += entry.member
        }
        return try harness.command { shard, record -> [Bool] in
            var set = shard.sortedSet(key, at: record.time)
            guard asRun, let existing = set else {
                return entries.map { entry in
                    entry.member.withUnsafeBytes {
                        try? shard.set($0, to: entry.score, in: &set, of: key, seed: 1, into: &record)
                    } == .added
                }
            }
            let run = bytes.withUnsafeBytes { bytes in
                lookups.withUnsafeBufferPointer { shard.set(run: $0, in: bytes, of: existing, into: &record) }
            }
            return (0..<run.count).map { run.added >> $0 & 1 == 1 }
        }.get()
    }

    @Test("have the results and checkpoints of single commands", arguments: [1, 2] as [UInt64])
    func twin(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let (runs, singles) = (ShardHarness(at: Timestamp(seconds: 1000)), ShardHarness(at: Timestamp(seconds: 1000)))
        let scores: [Double] = [-0.0, 1, -1, 2.5, .infinity, -.infinity, 0x1p53, -0x1p53, 0x1p53 + 2, -0x1p63, 1e300]
        for step in 0..<200 {
            let entries = (0..<Int.random(in: 1...Shard.entryRunCountMax, using: &random)).map { _ -> Entry in
                let number = Int.random(in: 0..<(step % 5 == 0 ? 6 : 3000), using: &random)
                let isPlain = seed == 1
                let name = String(repeating: "\(number).", count: isPlain ? 1 + number % 51 : number % 60)
                let start = isPlain || step % 7 > 0 ? "" : String(repeating: "x", count: 300)
                return (Array((start + name).utf8), (scores + [Double(number)]).randomElement(using: &random)!)
            }
            let id = step % 4 == 0 ? "a" : "b"
            #expect(
                try enter(entries, into: id, of: runs, asRun: true)
                    == enter(entries, into: id, of: singles, asRun: false))
            if step % 3 == 1 { for harness in [runs, singles] { harness.commit() } }
        }
        #expect(runs.payloads.joined().count < singles.payloads.joined().count)
        let expected = try singles.stateHash()
        #expect(try runs.stateHash() == expected)
        #expect(try runs.stateHash(of: runs.replayed()) == expected)
        runs.checkpoint()
        #expect(try runs.stateHash(of: runs.recovered(from: runs.generation)) == expected)
    }

    @Test("are replayed from records that interleave sets, loaded or not", arguments: [3, 40])
    func interleaved(setCount: Int) throws {
        var random = SplitMix64(seed: 3)
        let harness = ShardHarness(at: Timestamp(seconds: 1000))
        for step in 1...3000 {
            let member = [UInt8.random(in: 65...90, using: &random)]
            let id = "set-\(Int.random(in: 0..<setCount, using: &random))"
            let entries: [Entry] = (0...step % 3).map { (member + [UInt8($0)], Double(step % 7)) }
            _ = try enter(entries, into: id, of: harness, asRun: step % 2 == 0)
            if step % 500 == 0 { harness.commit() }
            if step == 1000 { harness.checkpoint() }
        }
        let expected = try harness.stateHash()
        #expect(try harness.stateHash(of: harness.replayed()) == expected)
        #expect(try harness.stateHash(of: harness.recovered(from: harness.generation)) == expected)
    }

    /// A set, and then a record with one run.
    private func example() throws -> ShardHarness {
        let harness = ShardHarness(at: Timestamp(seconds: 1000))
        _ = try enter([(Array("a".utf8), 1)], into: "a", of: harness, asRun: false)
        harness.commit()
        let entries: [Entry] = [("ann", 300), ("a", 1), ("anna", -2), ("bo", 2.5)].map { (Array($0.utf8), $1) }
        _ = try enter(entries, into: "a", of: harness, asRun: true)
        harness.commit()
        return harness
    }

    @Test("have a layout that never changes, without the scores that stay the same")
    func golden() throws {
        let expected: [[UInt8]] = [
            [80, 1, 3], [0, 7, 0x61, 0x6E, 0x6E, 0xD8, 0x04, 1], [3, 3, 0x61, 3, 0],
            [0, 4, 0x62, 0x6F, 0, 0, 0, 0, 0, 0, 0x04, 0x40, 2],
        ]
        #expect(Array(try #require(example().payloads.last).dropFirst(9)) == Array(expected.joined()))
    }

    @Test("are refused when cut short, and never trap when damaged")
    func damage() throws {
        let payloads = try example().payloads
        func isReplayed(_ last: [UInt8]) -> Bool {
            let shard = Shard(id: ShardID(0), settings: ShardSettings())
            return (payloads.dropLast() + [last]).allSatisfy { payload in
                payload.withUnsafeBytes { (try? shard.apply(payload: $0)) != nil }
            }
        }
        let whole = try #require(payloads.last)
        #expect(isReplayed(whole))
        for index in 10..<whole.count {
            #expect(!isReplayed(Array(whole[..<index])))
            for byte: UInt8 in [0, 1, 0x7F, 0x80, 0xFF] {
                _ = isReplayed(whole[..<index] + [byte] + whole[(index + 1)...])
            }
        }
    }

    @Test("leave a member that must be refused to single commands")
    func refused() throws {
        let harness = ShardHarness(at: Timestamp(seconds: 1000))
        #expect(try enter([([1], 1)], into: "a", of: harness, asRun: false) == [true])
        #expect(
            try enter([([2], 1), ([UInt8](repeating: 3, count: 65_537), 1)], into: "a", of: harness, asRun: true)
                .isEmpty)
    }
}
