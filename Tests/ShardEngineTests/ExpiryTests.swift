import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

/// Deadlines of plain sets, live and after replays and checkpoints.
@Suite("Expiry of sets")
struct ExpiryTests {
    private let key = LeaderboardKey(project: "p", id: "set")

    /// A shard with a set of two members that expires in ten seconds.
    private func mortal() throws -> ShardHarness {
        let harness = ShardHarness(at: Examples.start)
        _ = try harness.zadd(key, "ann", 1)
        _ = try harness.zadd(key, "bob", 2)
        harness.expire(key, after: .seconds(10))
        return harness
    }

    @Test("A set disappears at its deadline, before anything is deleted")
    func visibility() throws {
        let harness = try mortal()
        let deadline = Examples.start.advanced(by: .seconds(10))
        let before = Timestamp(milliseconds: deadline.milliseconds - 1)
        let shard = harness.shard
        #expect(shard.sortedSet(key, at: before)?.deadline == deadline)
        #expect(shard.keys(of: "p", at: before) == [key])
        #expect(try shard.describe(key, now: before).entryCount == 2)
        #expect(shard.sortedSet(key, at: deadline) == nil)
        #expect(shard.keys(of: "p", at: deadline) == [])
        harness.now = deadline
        #expect(throws: Refusal.unknownLeaderboard) { try shard.describe(key, now: deadline) }
        #expect(throws: Refusal.unknownLeaderboard) { try harness.top(BoardSelector(), key) }
        #expect(harness.delete(key) == .unknownLeaderboard)
        #expect(harness.removeEntry(of: "ann", key) == .unknownLeaderboard)
        #expect(try harness.enter("ann", 5, leaderboard: "set").status == .refused(.unknownLeaderboard))
        harness.commit()
        #expect(harness.payloads.count == 3)
    }

    @Test("A write to an expired key deletes the old set first, and creates a new one without a deadline")
    func writeAfterwards() throws {
        let harness = try mortal()
        harness.now = harness.now.advanced(by: .seconds(10))
        #expect(try harness.zadd(key, "ann", 3) == .added)
        let set = try #require(harness.shard.sortedSet(key, at: harness.now))
        #expect(set.count == 1 && set.deadline == nil)
        #expect(harness.shard.keyspace.nextExpiry == nil)
        // Operation 3, leaderboard 1; operation 1, leaderboard 2.
        let payload = StoredExamples.hex(try #require(harness.payloads.last))
        #expect(payload.dropFirst(18).hasPrefix("0301" + "0102"))
        #expect(try harness.replayed().stateHash() == harness.shard.stateHash())
    }

    @Test("A leaderboard can be created in place of an expired set")
    func creation() throws {
        let harness = try mortal()
        let definition = LeaderboardDefinition(columns: [Examples.column()])
        #expect(harness.create(key, definition).refusal == .leaderboardExists)
        harness.now = harness.now.advanced(by: .seconds(10))
        #expect(harness.create(key, definition).refusal == nil)
        harness.commit()
        #expect(try harness.shard.describe(key, now: harness.now).entryCount == 0)
        #expect(try harness.replayed().stateHash() == harness.shard.stateHash())
    }

    @Test("A deadline stays when entries change, and goes when the set is deleted or the deadline is removed")
    func keeping() throws {
        let harness = try mortal()
        _ = try harness.zadd(key, "cid", 3)
        _ = harness.zrem(key, "bob")
        #expect(harness.shard.keyspace.nextExpiry == Examples.start.advanced(by: .seconds(10)))
        harness.expire(key, after: nil)
        #expect(harness.shard.keyspace.nextExpiry == nil)
        harness.expire(key, after: .seconds(20))
        for member in ["ann", "cid"] { _ = harness.zrem(key, member) }
        #expect(harness.shard.keyspace.nextExpiry == nil && !harness.shard.contains(key))
        #expect(try harness.replayed().stateHash() == harness.shard.stateHash())
    }

    @Test("Deadlines are part of a shard's state hash")
    func stateHash() throws {
        let (harness, other, none) = (try mortal(), try mortal(), try mortal())
        #expect(harness.shard.stateHash() == other.shard.stateHash())
        other.expire(key, after: .seconds(11))
        none.expire(key, after: nil)
        let hashes = Set([harness, other, none].map { $0.shard.stateHash() })
        #expect(hashes.count == 3)
    }

    @Test("A watched key changes once when it expires, and not again when it is deleted")
    func fingerprints() throws {
        let harness = try mortal()
        func fingerprint() -> SetFingerprint { harness.shard.keyspace.fingerprint(of: key, at: harness.now) }
        let alive = fingerprint()
        harness.expire(key, after: .seconds(5))
        let shortened = fingerprint()
        harness.now = harness.now.advanced(by: .seconds(5))
        let expired = fingerprint()
        #expect(alive != shortened && shortened != expired)
        #expect(harness.deleteExpired() == 1)
        #expect(fingerprint() == expired)
        _ = try harness.zadd(key, "ann", 1)
        _ = harness.zrem(key, "ann")
        #expect(fingerprint() != expired, "it existed in the meantime")
    }

    @Test("A checkpoint keeps deadlines; a set on disk is deleted through its list of pieces, without loading it")
    func storedSets() throws {
        let harness = try mortal()
        harness.checkpoint()
        try harness.restart()
        #expect(harness.shard.keyspace.nextExpiry == Examples.start.advanced(by: .seconds(10)))
        #expect(try harness.stateHash(of: harness.recovered(from: 1)) == harness.replayed().stateHash())
        harness.now = harness.now.advanced(by: .seconds(10))
        #expect(harness.shard.keys(of: "p", at: harness.now) == [])
        let (numbers, stored) = harness.shard.keyspace.expiredSets(at: harness.now, countMax: 10)
        #expect(numbers == [1] && stored.map(\.key) == [key])
        let unlisted = harness.command { shard, record in shard.keyspace.deleteExpired(numbers, into: &record) }
        #expect(try unlisted.get() == 0, "its list of pieces is needed first")
        #expect(harness.deleteExpired() == 1)
        #expect(!harness.shard.contains(key) && harness.shard.keyspace.nextExpiry == nil)
        #expect(try harness.stateHash(of: harness.recovered(from: 1)) == harness.stateHash())
        #expect(try harness.garbage() == [])
    }

    @Test("A replay deletes a set on disk through its list of pieces, too")
    func replayedDeletion() throws {
        let harness = try mortal()
        harness.checkpoint()
        try harness.restart()
        harness.now = harness.now.advanced(by: .seconds(10))
        #expect(harness.deleteExpired() == 1)
        for piece in harness.store.pieces where piece.kind != .leaderboardManifest { harness.store.remove(piece) }
        #expect(try harness.recovered(from: 1).stateHash() == harness.shard.stateHash())
        try harness.restart()
        #expect(try harness.garbage() == [])
    }

    @Test("After a change of its deadline alone, a checkpoint writes only that for a set")
    func cheapDeadlines() throws {
        let harness = try mortal()
        for number in 0..<200 { _ = try harness.zadd(key, "m\(number)", Double(number)) }
        harness.checkpoint()
        let count = harness.store.writeCount
        harness.expire(key, after: .seconds(60))
        harness.checkpoint()
        #expect(harness.store.writeCount == count + 1, "its manifest")
        #expect(try harness.stateHash(of: harness.recovered(from: 2)) == harness.stateHash())
    }

    @Test("Only a few sets are deleted at a time, and the record's time decides which have expired")
    func steps() throws {
        let harness = ShardHarness(at: Examples.start)
        let keys = (0..<10).map { LeaderboardKey(project: "p", id: "set-\($0)") }
        for (place, key) in keys.enumerated() {
            _ = try harness.zadd(key, "ann", 1)
            harness.expire(key, after: .seconds(Int64(10 - place)))
        }
        harness.now = harness.now.advanced(by: .seconds(8))
        let (numbers, _) = harness.shard.keyspace.expiredSets(at: harness.now, countMax: 3)
        #expect(numbers.count == 3 && numbers.allSatisfy { (3...10) ~= $0 })
        #expect(harness.shard.keyspace.expiredSets(at: harness.now, countMax: 100).numbers == Array(3...10))
        harness.now = harness.now.advanced(by: .seconds(-1))
        // A record with a time one second earlier only deletes what had expired then.
        let deleted = harness.command { shard, record in shard.keyspace.deleteExpired([3, 9, 10], into: &record) }
        #expect(try deleted.get() == 2)
        harness.commit()
        #expect(try harness.replayed().stateHash() == harness.shard.stateHash())
    }

    @Test("Deadlines match a dictionary through restarts and checkpoints", arguments: UInt64(0)..<6)
    func model(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = ShardHarness(at: Examples.start)
        let keys = (0..<30).map { LeaderboardKey(project: "p", id: "set-\($0)") }
        /// The existing sets and their deadlines, if any.
        var twin: [LeaderboardKey: Timestamp?] = [:]
        for _ in 0..<800 {
            let key = random.pick(keys)
            harness.now = harness.now.advanced(by: .milliseconds(random.below(400)))
            twin = twin.filter { $0.value.map { $0 > harness.now } ?? true }
            switch random.below(8) {
            case 0...2:
                let change = try harness.zadd(key, "ann", Double(random.below(3)))
                #expect((change == .added) == (twin[key] == nil))
                twin[key] = twin[key] ?? .some(nil)
            case 3, 4:
                let wait: Duration? = random.chance(5) ? nil : .milliseconds(1 + random.below(20_000))
                harness.expire(key, after: wait)
                if twin[key] != nil { twin[key] = .some(wait.map { harness.now.advanced(by: $0) }) }
            case 5: #expect(harness.zrem(key, "ann") == (twin.removeValue(forKey: key) != nil))
            case 6: _ = harness.deleteExpired()
            default:
                if random.chance(4) { harness.checkpoint() }
                if random.chance(4) { try harness.restart() }
            }
            #expect(harness.shard.keys(of: "p", at: harness.now) == twin.keys.sorted())
            let pending = harness.shard.keyspace.expiredSets(at: harness.now, countMax: .max).numbers
            if pending.isEmpty { #expect(harness.shard.keyspace.nextExpiry == twin.values.compactMap(\.self).min()) }
        }
        harness.commit()
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }
}

extension ShardHarness {
    /// Sets the deadline of a set that exists.
    func expire(_ key: LeaderboardKey, after wait: Duration?) {
        try? load(shard.missing(for: key))
        _ = command { shard, record in
            guard let set = shard.sortedSet(key, at: record.time) else { return }
            shard.keyspace.setDeadline(wait.map { record.time.advanced(by: $0) }, of: set, into: &record)
        }
        commit()
    }

    /// The regular cleanup by a node. Returns the number of deleted sets.
    func deleteExpired() -> Int {
        let (numbers, stored) = shard.keyspace.expiredSets(at: now, countMax: 256)
        let pieces = stored.compactMap { try? store.loader.pieces(of: $0) }
        defer { commit() }
        return
            (try? command { shard, record in
                shard.keyspace.deleteExpired(numbers, stored: pieces, into: &record)
            }.get()) ?? 0
    }
}
