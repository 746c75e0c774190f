import ClusterTopology
import Leaderboards
import Testing

@testable import NodeRuntime

@Suite("The table of a node", .timeLimit(.minutes(20)))
struct KeeperTableTests {
    private func view(of numbers: [UInt64]) -> ClusterView {
        let ids = numbers.map { NodeID($0) }
        return ClusterView(
            profiles: ids.map { NodeProfile(id: $0) },
            standings: Dictionary(uniqueKeysWithValues: ids.map { ($0, .alive) }))
    }

    /// If two nodes each took the other for the target of a new shard, neither would claim it.
    @Test("Nodes that know the same agree on shards without an owner, whatever they knew before")
    func withoutMemory() async throws {
        let place = ClusterPlace(shardCount: 8)
        let member = place.member(1)
        try await place.run(member) {
            try await place.pass { member.node.keeper != nil }
            var tables: Set<PlacementTable> = []
            for past in [[], [[1, 2]], [[1, 2, 3], [1, 2, 3, 4]], [[3], [2, 3]]] as [[[UInt64]]] {
                let environment = member.node.environment
                let keeper = ShardKeeper(member.node.cluster!, shards: environment.table.all, environment: environment)
                for nodes in past + [[1, 2, 3]] { await keeper.updateTable(view(of: nodes), .none) }
                tables.insert(await keeper.table)
            }
            #expect(tables.count == 1)
        }
    }
}
