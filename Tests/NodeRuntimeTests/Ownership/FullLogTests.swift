import Leaderboards
import NodeCalls
import ShardModel
import Synchronization
import Testing

@testable import NodeRuntime

@Suite("A full shared log", .timeLimit(.minutes(20)))
struct FullLogTests {
    @Test("A checkpoint succeeds although the log refuses the lease that was open at its start")
    func checkpoint() async throws {
        let place = ClusterPlace(shardCount: 1)
        let member = place.member(1)
        try await place.run(member) {
            try await place.pass { await member.node.isOwner(of: .a) }
            _ = try await member.node.create(.a, .points())
            try await member.node.add("ann")
            member.log.isFull.withLock { $0 = true }
            #expect(try await checkpointWithLease(member.node.shards()[0]))
            member.log.isFull.withLock { $0 = false }
            await place.pass(.seconds(2))
            try await member.node.add("ann")
            #expect(try await member.node.table() == "ann 2")
        }
    }

    private func checkpointWithLease(_ shard: isolated ShardActor) async -> Bool {
        while shard.isTakingCheckpoint { await Task.yield() }
        shard.appendLease()
        return await shard.takeCheckpoint()
    }
}
