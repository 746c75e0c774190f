import ClusterTopology
import InMemoryPorts
import Leaderboards
import NodeCalls
import NodeRuntime
import StoragePorts
import Testing

@Suite("A silent log", .timeLimit(.minutes(20)))
struct SilentLogTests {
    @Test("Waiting clients get an unknown outcome, later ones are refused, and then all goes on by itself")
    func silence() async throws {
        let place = ClusterPlace(shardCount: 1)
        let member = place.member(1)
        try await place.run(member) {
            try await place.pass { await member.node.isOwner(of: .a) }
            _ = try await member.node.create(.a, .points())
            try await member.node.add("ann")
            member.log.cut()
            async let write = problem { try await member.node.add("bob") }
            // When the lease is over.
            await place.pass(.seconds(3))
            async let read = problem { try await member.node.table() }
            await place.pass(.seconds(9))
            guard case .outcomeUnknown? = await write, case .unavailable? = await read else {
                Issue.record("\(String(describing: await write)), \(String(describing: await read))")
                return
            }
            let silence = ServiceError.unavailable("the log can't be reached", retryAfter: 1)
            #expect(await problem { try await member.node.add("cid") } == silence)
            #expect(await problem { try await member.node.table() } == silence)

            member.log.mend()
            try await place.pass { (try? await member.node.table()) == "ann 1, bob 1" }
            try await member.node.add("cid", points: 3)
            #expect(try await member.node.table() == "cid 3, ann 1, bob 1")
        }
    }

    @Test("No node claims a shard while the log has no leader, or just after", arguments: [2200, 2800, 9000])
    func election(milliseconds: Int) async throws {
        let place = ClusterPlace(shardCount: 1)
        let members = [place.member(1), place.member(2), place.member(3)]
        place.rumours.becomeHonest()
        try await place.run(members) {
            // Until the shard is with its target, and has been quiet for longer than anybody waits.
            await place.pass(.seconds(20))
            let first = try #require(await owner(of: .a, among: members))
            await place.pass(.seconds(10))
            let others = members.filter { $0.id != first.id }
            let epoch = try await place.records.tail(of: ShardID(0))?.epoch

            for member in members { member.log.loseLeader(clock: place.clock) }
            await place.pass(.milliseconds(milliseconds))
            #expect(others.map(\.log.waitingCount) == [0, 0])
            // The owner is the last to hear from the new leader.
            for member in others { member.log.mend() }
            await place.pass(.seconds(1))
            first.log.mend()
            await place.pass(.seconds(10))
            #expect(try await place.records.tail(of: ShardID(0))?.epoch == epoch)
            #expect(await owner(of: .a, among: members)?.id == first.id)
        }
    }

    @Test("The shard of an owner that died during an election is claimed when the election ends")
    func deathDuringElection() async throws {
        let place = ClusterPlace(shardCount: 1)
        let members = [place.member(1), place.member(2), place.member(3)]
        place.rumours.becomeHonest()
        try await place.run(members) {
            await place.pass(.seconds(30))
            let first = try #require(await owner(of: .a, among: members))
            for member in members { member.log.loseLeader(clock: place.clock) }
            await place.pass(.seconds(3))
            place.rumours.set(first.id, .gone)
            await place.pass(.seconds(6))
            for member in members where member.id != first.id { member.log.mend() }
            await place.pass(.seconds(3))
            #expect(try await place.records.tail(of: ShardID(0))?.node != first.id.number)
            first.log.mend()
        }
    }

    @Test("While one log has no leader, the shards of another keep their owners, unless those die")
    func electionInAnotherLog() async throws {
        let (place, healthy) = (ClusterPlace(shardCount: 2), InMemoryCommitLog())
        let members = (1...3).map { place.member($0, and: healthy) }
        place.rumours.becomeHonest()
        try await place.run(members) {
            await place.pass(.seconds(30))
            let before = try #require(try await healthy.tail(of: ShardID(1)))
            let others = members.filter { $0.id.number != before.node }

            for member in members { member.log.loseLeader(clock: place.clock) }
            await place.pass(.seconds(15))
            for member in others { member.log.mend() }
            await place.pass(.seconds(2))
            for member in members { member.log.mend() }
            await place.pass(.seconds(10))
            #expect(try await healthy.tail(of: ShardID(1))?.epoch == before.epoch)

            for member in members { member.log.loseLeader(clock: place.clock) }
            await place.pass(.seconds(5))
            for member in members where member.id.number == before.node { place.rumours.set(member.id, .gone) }
            try await place.pass { try await healthy.tail(of: ShardID(1))?.node != before.node }
        }
    }
}

extension Node {
    func isOwner(of key: LeaderboardKey) async -> Bool {
        switch await problem({ try await self.describe(key) }) {
        case nil, .refused?: true
        default: false
        }
    }
    func owns(anyOf keys: [LeaderboardKey]) async -> Bool {
        for key in keys where await isOwner(of: key) { return true }
        return false
    }
}
