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

    @Test("have the results, records and checkpoints of single commands", arguments: [1, 2] as [UInt64])
    func twin(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let (runs, singles) = (ShardHarness(at: Timestamp(seconds: 1000)), ShardHarness(at: Timestamp(seconds: 1000)))
        for step in 0..<200 {
            let entries = (0..<Int.random(in: 1...Shard.entryRunCountMax, using: &random)).map { _ -> Entry in
                let number = Int.random(in: 0..<(step % 5 == 0 ? 6 : 3000), using: &random)
                let name = String(repeating: "\(number).", count: seed == 1 ? 1 + number % 51 : number % 60)
                return (Array(name.utf8), [-0.0, 1, 2.5, .infinity, Double(number)].randomElement(using: &random)!)
            }
            let id = step % 4 == 0 ? "a" : "b"
            #expect(
                try enter(entries, into: id, of: runs, asRun: true)
                    == enter(entries, into: id, of: singles, asRun: false))
            if step % 3 == 1 { for harness in [runs, singles] { harness.commit() } }
        }
        #expect(runs.payloads == singles.payloads)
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
            _ = try enter([(member, Double(step % 7))], into: id, of: harness, asRun: false)
            if step % 500 == 0 { harness.commit() }
            if step == 1000 { harness.checkpoint() }
        }
        let expected = try harness.stateHash()
        #expect(try harness.stateHash(of: harness.replayed()) == expected)
        #expect(try harness.stateHash(of: harness.recovered(from: harness.generation)) == expected)
    }

    @Test("leave a member that must be refused to single commands")
    func refused() throws {
        let harness = ShardHarness(at: Timestamp(seconds: 1000), asVersion1: true)
        #expect(try enter([([1], 1)], into: "a", of: harness, asRun: false) == [true])
        #expect(try enter([([2], 1), ([], 1)], into: "a", of: harness, asRun: true).isEmpty)
    }
}
