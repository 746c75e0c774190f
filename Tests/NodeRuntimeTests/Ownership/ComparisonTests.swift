import ClusterTopology
import Leaderboards
import NodeCalls
import Routing
import Synchronization
import Testing

@testable import NodeRuntime

@Suite("Comparing replicas", .timeLimit(.minutes(20)))
struct ComparisonTests {
    @Test("A follower that another comparison has moved past the record is compared again")
    func overtaken() async throws {
        let place = ClusterPlace(shardCount: 1)
        let members = [place.member(1), place.member(2)]
        try await place.run(members[0], members[1]) {
            try await place.pass {
                let roles = [
                    await members[0].node.report(on: []).shards.first?.role,
                    await members[1].node.report(on: []).shards.first?.role,
                ]
                return Set(roles) == [.owner, .follower]
            }
            let isFirstOwner = await members[0].node.report(on: []).shards.first?.role == .owner
            let owner = members[isFirstOwner ? 0 : 1]
            _ = try await owner.node.create(.a, .points())
            try await owner.node.add("ann")
            let direct = DirectLinks(members)
            let links = InterruptedLinks(direct) { _ = try await owner.inspector(direct).compare(shard: 0) }
            let routed = RoutedService(owner.node, links: links, directory: direct)
            let found = try await ClusterInspector(owner.node, routed: routed, clusterName: "test").compare(shard: 0)
            #expect(found.followers.map(\.finding) == [.same])
            #expect(links.fingerprintCount == 2)
        }
    }
}

/// Runs something else just before the first fingerprint is asked for.
private final class InterruptedLinks: PeerLinks {
    private let links: DirectLinks
    private let interruption: @Sendable () async throws -> Void
    private let count = Mutex(0)

    var fingerprintCount: Int { count.withLock { $0 } }

    init(_ links: DirectLinks, _ interruption: @escaping @Sendable () async throws -> Void) {
        self.links = links
        self.interruption = interruption
    }

    func call(
        _ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration
    ) async throws(ServiceError) -> [UInt8] {
        if operation == .shardFingerprint {
            let isFirst = count.withLock { count in
                count += 1
                return count == 1
            }
            if isFirst { try? await interruption() }
        }
        return try await links.call(operation, request, to: node, within: time)
    }
}
