import ClusterTopology
import EventHistories
import Events
import Foundation
import InMemoryPorts
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import StoragePorts
import Synchronization
import TestSupport
import Testing

@testable import NodeRuntime

/// Never takes shard 0, so the feed asks for places in every round: after noting the ends, and before reading.
private final class InterruptingReader: FeedReader {
    let history = InMemoryHistory()
    let interruption = Mutex<(@Sendable () async throws -> Void)?>(nil)
    let roundCount = Counter()

    func places() async throws(FeedError) -> FeedPlaces {
        do { try await interruption.withLock { $0 }?() } catch { throw .unavailable("\(error)") }
        return try await history.places()
    }

    func backlogs() -> [FeedBacklog] { [] }
    func backlogNotes(of shard: ShardID) -> [BacklogNote] { [] }

    func board(_ number: UInt32, of shard: ShardID) async throws(FeedError) -> FeedBoard? {
        try await history.board(number, of: shard)
    }

    func take(_ parts: [FeedPart], upTo end: LogPosition?, at now: Timestamp) async throws(FeedError) -> Set<ShardID> {
        roundCount.value += 1
        return try await history.take(parts.filter { $0.shard.number != 0 }, upTo: end, at: now)
    }
}

/// Can't read the leaderboards of shard 0 until it is mended.
private struct DamagedReader: FeedReader {
    let history = InMemoryHistory()
    let isMended = Flag()

    func places() async throws(FeedError) -> FeedPlaces { try await history.places() }

    func backlogs() -> [FeedBacklog] { [] }
    func backlogNotes(of shard: ShardID) -> [BacklogNote] { [] }

    func board(_ number: UInt32, of shard: ShardID) async throws(FeedError) -> FeedBoard? {
        if shard.number == 0, !isMended.isRaised { throw .failed("damaged") }
        return try await history.board(number, of: shard)
    }

    func take(_ parts: [FeedPart], upTo end: LogPosition?, at now: Timestamp) async throws(FeedError) -> Set<ShardID> {
        try await history.take(parts, upTo: end, at: now)
    }
}

/// How the events of a cluster reach the history that its nodes share. Runs 6 seeds, or as many as `LAUREL_SEEDS` says.
@Suite("Feed of a cluster", .timeLimit(.minutes(20)))
struct SharedFeedTests {
    private static let seeds = UInt64(ProcessInfo.processInfo.environment["LAUREL_SEEDS"] ?? "") ?? 6

    /// What somebody finds who decodes the whole log.
    private func expected(_ place: ClusterPlace) async throws -> [ShardID: [String]] {
        var boards: [ShardID: FeedBoards] = [:]
        var ids: [ShardID: [String]] = [:]
        for entry in try await place.entries() {
            var decoder = EventDecoder(entry.record, hash: entry.hash, choosing: { _ in .changes })
            #expect(try decoder.decode(&boards[entry.record.shard, default: FeedBoards()]) == nil)
            ids[entry.record.shard, default: []] += decoder.events.map(\.id.description)
        }
        return ids.filter { !$0.value.isEmpty }
    }

    private func told(_ history: InMemoryHistory) -> [ShardID: [String]] {
        Dictionary(grouping: history.all.map(\.id)) { ShardID(UInt16($0.split(separator: "_")[1])!) }
    }

    @Test(
        "Whichever owners fail, and with two owners at once, every event is told once and in order",
        arguments: 1...seeds)
    func failures(seed: UInt64) async throws {
        var random = SplitMix64(seed: seed)
        let history = InMemoryHistory()
        let place = ClusterPlace(shardCount: 3)
        var feed = NodeFeed(reader: history)
        // Defers most scores.
        if seed.isMultiple(of: 2) { feed.roundScoreCountMax = 1 }
        let members = (1...3).map { place.member($0, feed: feed) }
        let keys = LeaderboardKey.spread(over: 3)
        try await place.run(members) {
            for key in keys {
                try await place.pass { await holder(of: key, among: members) != nil }
                _ = try await holder(of: key, among: members)!.node.create(key, .points())
            }
            for _ in 0..<8 {
                for _ in 0..<random.below(12) {
                    let key = random.pick(keys)
                    // Some are refused or in doubt. The log knows.
                    _ = try? await holder(of: key, among: members)?.node.add("u\(random.below(5))", to: key)
                    await place.pass(.milliseconds(100 * random.below(4)))
                }
                let victim = random.pick(members)
                switch random.below(3) {
                case 0: victim.log.cut()
                case 1: history.fail(with: .unavailable("away"))
                default: break
                }
                // A node that is wrongly thought dead goes on reading for a while.
                place.rumours.set(victim.id, .gone)
                await place.pass(.milliseconds(500 + random.below(5000)))
                victim.log.mend()
                history.fail(with: nil)
                place.rumours.set(victim.id, .alive)
            }
            try await place.pass { try await told(history) == expected(place) }
        }
        #expect(try await history.gaps() == [])
    }

    @Test("Writes that never pause cause no duplicate and no gap")
    func constantWrites() async throws {
        let reader = InterruptingReader()
        let place = ClusterPlace(shardCount: 2, lease: .seconds(600))
        let member = place.member(1, feed: NodeFeed(reader: reader))
        let (keys, id) = (LeaderboardKey.spread(over: 2), ShardID(1))
        try await place.run(member) {
            for key in keys { try await place.pass { await holder(of: key, among: [member]) != nil } }
            _ = try await member.node.create(keys[1], .points())
            try await place.pass { !reader.history.all.isEmpty }
            reader.interruption.withLock {
                $0 = {
                    // Not on the feed's `DedicatedThread`.
                    _ = try await Task { try await member.node.add("ann", to: keys[1]) }.value
                    // The node does the same, but maybe a moment later.
                    let entries = try await place.entries().filter { $0.record.shard == id }
                    member.node.feed?.inbox.put(entries, of: id)
                }
            }
            // At least 15 s.
            let last = reader.roundCount.value + 60
            try await place.pass { reader.roundCount.value >= last }
            reader.interruption.withLock { $0 = nil }
            try #require(try await reader.history.gaps() == [])
            try await place.pass { try await told(reader.history) == expected(place) }
            #expect(reader.history.all.count >= 60)
        }
    }

    @Test("A shard whose events can't be read holds up no other, and loses none")
    func damagedShard() async throws {
        let reader = DamagedReader()
        let place = ClusterPlace(shardCount: 2, lease: .seconds(600))
        let member = place.member(1, feed: NodeFeed(reader: reader))
        let keys = LeaderboardKey.spread(over: 2)
        try await place.run(member) {
            for key in keys {
                try await place.pass { await holder(of: key, among: [member]) != nil }
                _ = try await member.node.create(key, .points())
            }
            try await place.pass { reader.history.all.count == 2 }
            // After an outage the feed asks for the leaderboards again.
            reader.history.fail(with: .unavailable("away"))
            try await member.node.add("ann", to: keys[0])
            try await place.pass { await member.node.feedStatus()?.problem == "away" }
            reader.history.fail(with: nil)
            try await place.pass {
                await member.node.feedStatus()?.problem == "the events of shard 0 can't be read: damaged"
            }
            try await member.node.add("bob", to: keys[1])
            try await place.pass { reader.history.all.last?.user == "bob" }
            reader.isMended.raise()
            try await place.pass { try await told(reader.history) == expected(place) }
            try await place.pass { await member.node.feedStatus()?.problem == nil }
        }
    }

    @Test("A new cluster's history knows where every shard begins before any has an owner")
    func startingPoints() async throws {
        let history = InMemoryHistory()
        let place = ClusterPlace(shardCount: 4)
        let member = place.member(1, feed: NodeFeed(reader: history))
        try await place.run(member) {
            try await place.pass { member.node.keeper != nil }
            #expect(try await history.places().shards.count == 4)
        }
    }

    @Test("The log is kept for a history that is away, until there is no room for it")
    func hold() async throws {
        let history = InMemoryHistory()
        let place = ClusterPlace(shardCount: 1, keep: .zero, checkpointAge: .seconds(2))
        let member = place.member(1, feed: NodeFeed(reader: history))
        try await place.run(member) {
            try await place.pass { await holder(of: .a, among: [member]) != nil }
            _ = try await member.node.create(.a, .points())
            try await place.pass { !history.all.isEmpty }
            history.fail(with: .unavailable("away"))
            // What it has taken may go, and nothing else.
            for _ in 0..<30 {
                try await member.node.add("ann")
                await place.pass(.seconds(1))
            }
            #expect(await member.node.feedStatus()?.problem == "away")
            let kept = try #require(place.records.firstPosition(of: ShardID(0)))
            #expect(kept.value < 10)
            place.records.limit(byteCount: try await place.records.fill().byteCount * 100 / 88)
            try await place.pass {
                // Refused while the log has no room.
                _ = try? await member.node.add("bob")
                return place.records.firstPosition(of: ShardID(0))! > LogPosition(30)
            }
            history.fail(with: nil)
            try await place.pass { try await history.gaps().map(\.gap.reason) == [.cut] }
            place.records.limit(byteCount: nil)
            // The node notices the room at its next look.
            try await place.pass { (try? await member.node.add("cid")) != nil }
            try await place.pass { history.all.last?.user == "cid" }
            try await place.pass { await member.node.feedStatus()?.waitingRecords == 0 }
        }
    }
}
