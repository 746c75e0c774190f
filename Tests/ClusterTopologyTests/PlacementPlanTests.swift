import ClusterTopology
import Leaderboards
import Testing

@Suite("Placement plans")
struct PlacementPlanTests {
    private let nodes = (1...4).map { NodeProfile(id: NodeID(UInt64($0))) }
    private let shards = ShardSet(count: 64)

    @Test("A plan between equal tables is empty")
    func nothing() {
        let table = PlacementTable(shards, on: nodes)
        #expect(PlacementPlan(from: table, to: table.adapted(to: nodes)).moves == [])
    }

    @Test("Doubling the nodes moves half of the shards")
    func doubling() {
        let table = PlacementTable(shards, on: nodes)
        let goal = table.adapted(to: nodes + (5...8).map { NodeProfile(id: NodeID(UInt64($0))) })
        let plan = PlacementPlan(from: table, to: goal)
        #expect(plan.moves.count == 32)
    }

    @Test("The shards of a dead node are taken over before any are handed over")
    func abandoned() {
        let table = PlacementTable(shards, on: nodes)
        var remaining = Array(nodes.dropFirst())
        remaining.append(NodeProfile(id: NodeID(9), weight: 200))
        let plan = PlacementPlan(from: table, to: table.adapted(to: remaining))
        let left = table.shards(of: NodeID(1)).count
        #expect(plan.moves.prefix(left).allSatisfy { $0.from == nil })
        #expect(plan.moves.count { $0.from == nil } == left)
    }
}
