import Leaderboards
import TestSupport
import Testing

@testable import ShardEngine
@testable import ShardModel

/// Plain sets used to keep the time of each entry's last change. Their checkpoints must always load.
@Suite("Checkpoints of plain sets with times")
struct StoredTimesTests {
    private let key = LeaderboardKey(project: "p", id: "set")

    private func filled(_ count: Int = 80) throws -> ShardHarness {
        let harness = ShardHarness(at: Examples.start)
        for number in 0..<count { _ = try harness.zadd(key, "m\(number)", Double(number % 7) / 2) }
        harness.checkpoint()
        return harness
    }

    @Test("A checkpoint with times loads to the same state as one without, and no query returns the times")
    func loading() throws {
        let harness = try filled()
        let hash = try harness.stateHash()
        try harness.addTimes(to: key)
        try harness.restart()
        #expect(try harness.stateHash() == hash)
        #expect(try harness.replayed().stateHash() == hash)
        let page = try harness.shard.page(
            key, BoardSelector(), .from(offset: 0, limit: 1000), metadata: false, now: harness.now)
        #expect(page.entries.count == 80 && page.entries.allSatisfy { $0.updatedAt == nil })
    }

    @Test(
        "Later changes, and checkpoints that refer to some of its chunks, are read back", arguments: UInt64(0)..<12)
    func mixture(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = try filled(40 + random.below(60))
        try harness.addTimes(to: key)
        try harness.restart()
        for _ in 0..<4 {
            for _ in 0..<(1 + random.below(5)) {
                let member = "m\(random.below(110))"
                if random.chance(3) {
                    _ = harness.zrem(key, member)
                } else {
                    _ = try harness.zadd(key, member, Double(random.below(20)))
                }
            }
            let live = try harness.stateHash()
            #expect(try harness.replayed().stateHash() == live, "a full replay has no times either")
            #expect(try harness.stateHash(of: harness.recovered(from: harness.generation)) == live)
            harness.checkpoint()
            #expect(try harness.stateHash(of: harness.recovered(from: harness.generation)) == live)
            try harness.restart()
        }
    }

    @Test("A damaged score is detected as in any other checkpoint")
    func damage() throws {
        let harness = try filled()
        try harness.addTimes(to: key)
        let chunk = try #require(harness.store.pieces.first { $0.kind == .entryChunk })
        var bytes = try #require(harness.store.bytes(of: chunk))
        bytes[8] ^= 1
        harness.store.write(bytes, to: chunk)
        #expect(throws: LoadError.self) { try harness.stateHash(of: harness.recovered(from: 1)) }
    }
}

extension ShardHarness {
    /// Converts the stored pieces of a plain set to the layout with times.
    fileprivate func addTimes(to key: LeaderboardKey) throws {
        let members = try #require(shard.sortedSet(key, at: now)).leaderboard.members
        let piece = try #require(store.pieces.first { $0.kind == .leaderboardManifest })
        var manifest = try #require(store.bytes(of: piece)).withUnsafeBytes { try LeaderboardManifest($0) }
        var time = Examples.start.milliseconds
        for serial in manifest.allTime.chunks {
            let chunk = StoredPiece(kind: .entryChunk, serial: serial)
            var bytes = try #require(store.bytes(of: chunk))
            bytes.withUnsafeMutableBytes { bytes in
                // Eight bytes of header, then keys, times and members, column by column.
                let count = Int(bytes.loadUnaligned(fromByteOffset: 4, as: UInt32.self))
                for index in 0..<count {
                    let key = bytes.loadUnaligned(fromByteOffset: 8 + 8 * index, as: UInt64.self)
                    let member = bytes.loadUnaligned(fromByteOffset: 8 + 16 * count + 4 * index, as: UInt32.self)
                    let nameHash = members.nameHash(of: member)
                    time += 1000
                    bytes.storeBytes(of: time, toByteOffset: 8 + 8 * (count + index), as: Int64.self)
                    manifest.allTime.content -= Board.hash(nameHash: nameHash, key: key, time: 0)
                    manifest.allTime.content += Board.hash(nameHash: nameHash, key: key, time: time)
                }
            }
            store.write(bytes, to: chunk)
        }
        store.write(manifest.encoded(), to: piece)
    }
}
