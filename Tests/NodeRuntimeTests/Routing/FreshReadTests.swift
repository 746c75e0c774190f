import ClusterTopology
import Leaderboards
import NodeCalls
import NodeRuntime
import Routing
import ShardModel
import Testing

@Suite("Fresh reads at followers", .timeLimit(.minutes(20)))
struct FreshReadTests {
    /// Five nodes of which three would have the only shard, when the clients of all have read much.
    private func run(
        _ body: (ClusterPlace, _ owner: ClusterPlace.Member, _ others: [ClusterPlace.Member]) async throws -> Void
    ) async throws {
        let place = ClusterPlace(shardCount: 1)
        let members = (1...5).map { place.member($0, hotReads: 5) }
        try await place.run(members) {
            try await place.pass { await holder(of: .a, among: members) != nil }
            let owner = try #require(await holder(of: .a, among: members))
            _ = try await owner.node.create(.a, .points())
            let others = members.filter { $0.id != owner.id }
            for other in others {
                #expect(await problem { try await other.node.table() }?.isRouted == true)
                let service = place.service(of: other)
                try await place.pass {
                    try await place.passing { for _ in 0..<5 { _ = try await service.table() } }
                    return (try? await other.node.table()) != nil
                }
            }
            try await body(place, owner, others)
        }
    }

    @Test("All nodes answer for a hot shard, with writes that their log hasn't shown them yet")
    func everywhere() async throws {
        try await run { place, owner, others in
            for other in others { await other.log.fallBehind(hidesTail: true) }
            for points in 1...5 {
                try await owner.node.add("ann")
                for other in others { #expect(try await other.node.table() == "ann \(points)") }
                #expect(await owner.node.start(.enter("member \(points)"), .b).end() == nil)
                for work in others.map({ $0.node.start(.count, .b) }) {
                    #expect(await work.end() == nil && work.count == points)
                }
            }
        }
    }

    @Test("A follower that is too far behind, or gets no word from the owner, sends the reader there")
    func unconfirmed() async throws {
        try await run { place, owner, others in
            await others[0].log.fallBehind(hidesTail: true)
            for _ in 0..<40 { try await owner.node.add("ann") }
            #expect(await problem { try await others[0].node.table() } == .moved(to: owner.id.number))
            place.wires.set { operation, _, answer throws(ServiceError) in
                if operation == .tail { throw .unknownOperation }
                return answer
            }
            #expect(await others[1].node.start(.count).end() == .moved(to: owner.id.number))
            for other in others { #expect(try await place.service(of: other).table() == "ann 40") }
        }
    }

    @Test("A shard that has cooled down is left to its usual followers")
    func cooling() async throws {
        try await run { place, _, others in
            try await place.pass {
                var count = 0
                for other in others where await other.node.report(on: [0]).shards[0].role == .follower { count += 1 }
                return count == 2
            }
        }
    }
}
