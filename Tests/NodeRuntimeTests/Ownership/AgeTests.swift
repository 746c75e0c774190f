import ClusterTopology
import Leaderboards
import NodeCalls
import ShardModel
import StoragePorts
import Testing

@testable import NodeRuntime

@Suite("Old answers", .timeLimit(.minutes(20)))
struct AgeTests {
    /// Two nodes, of which the first owns the only shard and the second follows it.
    private func run(
        lease: Duration = .seconds(2),
        _ body: (ClusterPlace, ClusterPlace.Member, ClusterPlace.Member) async throws -> Void
    ) async throws {
        let place = ClusterPlace(shardCount: 1, lease: lease)
        let (owner, follower) = (place.member(1), place.member(2))
        // Only the first may own it.
        owner.membership.believe(alive: [1])
        follower.membership.believe(alive: [1, 2])
        try await place.run(owner, follower) {
            try await place.pass { (await problem { try await owner.node.create(.a, .points()) }) == nil }
            try await owner.node.add("ann", points: 3)
            try await body(place, owner, follower)
        }
    }

    private func table(_ node: Node, within bound: Duration) async throws -> (rows: String, age: Duration?) {
        let answer = try await node.page(
            .a, BoardSelector(), .from(offset: 0, limit: 10), ReadOptions(ageMax: bound))
        return (answer.rows, answer.age)
    }

    @Test("A follower answers if its content isn't older than the client allows, and says how old it is")
    func follower() async throws {
        try await run { place, owner, follower in
            try await place.pass { (try? await table(follower.node, within: .seconds(1)))?.rows == "ann 3" }
            let found = try await table(follower.node, within: .seconds(1))
            #expect(found.age! <= .seconds(1))
            // A client that doesn't accept old data is sent to the owner.
            #expect(await problem { try await follower.node.table() } == .moved(to: 1))
            // So is one that asks for something the follower hasn't heard of yet.
            let unknown = await problem {
                try await follower.node.page(
                    .b, BoardSelector(), .from(offset: 0, limit: 1), ReadOptions(ageMax: .seconds(1)))
            }
            #expect(unknown == .moved(to: 1))
            let users = try await follower.node.entries(
                .a, BoardSelector(), users: [Array("ann".utf8)], ReadOptions(ageMax: .seconds(1)))
            #expect(users.value.entries[0]?.rank == Rank(1) && users.age != nil)
            // The owner's own answer is fresh.
            #expect(try await table(owner.node, within: .seconds(1)).age == nil)
        }
    }

    @Test("A follower that is cut off ages, and stops answering at the client's limit")
    func cutFollower() async throws {
        try await run { place, owner, follower in
            try await place.pass { (try? await table(follower.node, within: .seconds(1)))?.rows == "ann 3" }
            follower.log.cut()
            let before = try await table(follower.node, within: .seconds(60)).age!
            try await owner.node.add("bob", points: 5)
            await place.pass(.seconds(10))
            let after = try await table(follower.node, within: .seconds(60))
            #expect(after.rows == "ann 3")
            #expect(after.age! >= before + .seconds(10))
            #expect(await problem { try await table(follower.node, within: .seconds(5)) } == .moved(to: 1))
            follower.log.mend()
            try await place.pass { (try? await table(follower.node, within: .seconds(1)))?.rows == "bob 5, ann 3" }
        }
    }

    @Test("A follower that hears of records and can't read them keeps what it has")
    func interruptedFollower() async throws {
        try await run { place, owner, follower in
            try await place.pass { (try? await table(follower.node, within: .seconds(1)))?.rows == "ann 3" }
            await follower.log.fallBehind(hidesTail: false)
            try await owner.node.add("bob", points: 5)
            let last = try #require(await owner.node.shards()[0].lastWord())
            follower.log.cut()
            let shard = try follower.node.shards()[0]
            await #expect(throws: RecoveryError.interrupted("cut")) { try await shard.catchUp(through: last) }
            #expect(try await table(follower.node, within: .seconds(60)).rows == "ann 3")
            follower.log.mend()
            try await place.pass { (try? await table(follower.node, within: .seconds(1)))?.rows == "bob 5, ann 3" }
        }
    }

    @Test("An owner without lease and log answers with the age of its content")
    func cutOwner() async throws {
        try await run { place, owner, follower in
            _ = try await owner.node.create(.b, .points())
            try await owner.node.add("eve", to: .b)
            owner.log.cut()
            follower.log.cut()
            await place.pass(.seconds(10))
            let found = try await table(owner.node, within: .seconds(60))
            #expect(found.rows == "ann 3")
            #expect(found.age! >= .seconds(7) && found.age! <= .seconds(10))
            // Too old, and there is no newer answer.
            let late = ReadOptions(ageMax: .seconds(1), ageMaxOnError: .seconds(60))
            async let fallback = owner.node.page(.a, BoardSelector(), .from(offset: 0, limit: 10), late)
            await place.pass(.seconds(3))
            #expect(try await fallback.rows == "ann 3")
            // What isn't durable isn't shown to any client.
            async let write = owner.node.add("cid", to: .b)
            await place.pass(.seconds(1))
            async let unsafe = problem {
                try await owner.node.page(.b, BoardSelector(), .from(offset: 0, limit: 10), late)
            }
            await place.pass(.seconds(3))
            #expect(await unsafe == .unavailable("the log can't be reached", retryAfter: 1))
            owner.log.mend()
            follower.log.mend()
            _ = try await write
            #expect(try await owner.node.table(.b) == "eve 1, cid 1")
        }
    }

    @Test("A node that hands a shard over while the log is silent gives old answers until the new owner is known")
    func handingOver() async throws {
        try await run { place, owner, _ in
            await place.pass(.seconds(20))
            try await owner.node.add("bob", points: 5)
            owner.log.cut()
            let shard = try owner.node.shards()[0]
            async let isGiven = shard.handOver(to: NodeID(2))
            // It doesn't own the shard any more, and no other node does yet.
            try await place.pass { await shard.role == .follower && owner.log.waitingCount > 0 }
            #expect(await problem { try await owner.node.table() } == .moved(to: 2))
            await place.pass(.seconds(10))
            let found = try await table(owner.node, within: .seconds(15))
            #expect(found.rows == "bob 5, ann 3")
            #expect(found.age! >= .seconds(10))
            owner.log.mend()
            #expect(await isGiven)
        }
    }

    @Test("A reader has everything as of the time when the last end that it reached was asked for")
    func completeness() {
        var log = LogCompleteness()
        #expect(log.time == nil)
        log.ended(at: nil, as: .seconds(1))
        #expect(log.time == .seconds(1))
        log.ended(at: LogPosition(5), as: .seconds(2))
        log.ended(at: LogPosition(9), as: .seconds(3))
        #expect(log.time == .seconds(1))
        log.read(upTo: LogPosition(5))
        #expect(log.time == .seconds(1))
        log.read(upTo: LogPosition(6))
        #expect(log.time == .seconds(2))
        log.read(upTo: LogPosition(20))
        #expect(log.time == .seconds(3))
        // A late or repeated answer changes nothing.
        log.ended(at: LogPosition(9), as: .seconds(1))
        #expect(log.time == .seconds(3))
        log.ended(at: LogPosition(19), as: .seconds(4))
        #expect(log.time == .seconds(4))
    }

    @Test("Few ends are remembered for a reader far behind, and the first that it reaches counts")
    func farBehind() {
        var log = LogCompleteness()
        for number in 1...1000 { log.ended(at: LogPosition(UInt64(number)), as: .seconds(number)) }
        log.read(upTo: LogPosition(2))
        #expect(log.time == .seconds(1))
        log.read(upTo: LogPosition(500))
        #expect(log.time == .seconds(LogCompleteness.endCountMax - 1))
        log.read(upTo: LogPosition(1001))
        #expect(log.time == .seconds(1000))
    }
}

extension Positioned<Page> {
    var rows: String {
        value.entries.map { entry in
            guard case .integer(let points) = entry.score.value(0) else { return "?" }
            return "\(String(decoding: entry.user, as: UTF8.self)) \(points)"
        }.joined(separator: ", ")
    }
}
