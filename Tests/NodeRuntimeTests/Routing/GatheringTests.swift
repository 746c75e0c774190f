import InMemoryPorts
import Leaderboards
import NodeCalls
import NodeRuntime
import Routing
import Synchronization
import ShardModel
import Testing

@Suite("Questions for all shards", .timeLimit(.minutes(20)))
struct GatheringTests {
    @Test("Billing and metrics make idle shards append nothing")
    func meters() async throws {
        let place = ClusterPlace()
        let member = place.member(1)
        try await place.run([member]) {
            for key in LeaderboardKey.spread(over: 4) {
                try await place.pass { await holder(of: key, among: [member]) != nil }
            }
            await place.pass(.seconds(10))
            member.log.beforeAppend.withLock { $0 = { Issue.record("a shard has appended") } }
            defer { member.log.beforeAppend.withLock { $0 = nil } }
            #expect(try await member.node.usageOfAll().value.isEmpty)
            #expect(try await ReviewQueue(member.node, legacy: nil).openCount() == 0)
        }
    }

    @Test("A list succeeds although the node's own shards take the whole routing time to renew their leases")
    func slowLeases() async throws {
        let place = ClusterPlace()
        let members = [place.member(1), place.member(2)]
        let service = RoutedService(
            members[0].node, links: place.wires.links(of: 1, members[0].node), directory: FixedDirectory())
        try await place.run(members) {
            for key in LeaderboardKey.spread(over: 4) {
                try await place.pass { await holder(of: key, among: members) != nil }
            }
            await place.pass(.seconds(10))
            let (clock, begun) = (place.clock, place.clock.uptime())
            members[0].log.beforeAppend.withLock { $0 = { clock.advance(by: .seconds(3)) } }
            defer { members[0].log.beforeAppend.withLock { $0 = nil } }
            let count = try await place.passing { try await service.keyCounts(of: "p").total }
            #expect(count == 0 && clock.uptime() - begun > RoutingLimits().timeMax)
        }
    }
}
