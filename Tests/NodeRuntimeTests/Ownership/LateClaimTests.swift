import ClusterTopology
import Leaderboards
import NodeCalls
import Testing

@testable import NodeRuntime

@Suite("Claims that are overtaken", .timeLimit(.minutes(20)))
struct LateClaimTests {
    @Test("A follower that has applied a record since it decided to claim doesn't claim")
    func overtaken() async throws {
        let place = ClusterPlace(shardCount: 1)
        let members = [place.member(1), place.member(2)]
        try await place.run(members) {
            try await place.pass { await holder(of: .a, among: members) != nil }
            let owner = try #require(await holder(of: .a, among: members))
            let (owned, followed) = (
                try owner.node.shards()[0], try members.first { $0.id != owner.id }!.node.shards()[0]
            )
            let decided = await owned.tail.position
            _ = try await owner.node.create(.a, .points())
            try await place.pass { await followed.tail.position == owned.tail.position }
            #expect(try await followed.claim(after: decided) == false)
            #expect(await followed.role == .follower)
        }
    }
}
