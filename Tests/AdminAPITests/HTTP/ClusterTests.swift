import ClusterTopology
import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import PortConformance
import ShardModel
import StoragePorts
import Synchronization
import Testing

@testable import AdminAPI
@testable import AdminUseCases
@testable import UseCases

/// Nodes and shards, over HTTP.
@Suite struct ClusterTests {
    private func orders(_ site: AdminSite) async throws -> [String] {
        try await site.office.store.orders(of: "test").map { "\($0.id) \($0.state.rawValue)" }
    }

    @Test("Nodes are listed with the shards that each owns and follows, and those that don't answer")
    func nodes() async throws {
        let site = try await AdminSite()
        site.cluster.change { $0.sights[1].report = .failure(.unavailable("it is away", retryAfter: 1)) }
        site.cluster.change(3, shard: 0) { $0.log.quarantine = "a doubt" }
        try await site.run { client in
            let items = try await client.get("nodes").items
            #expect(items.map { $0["id"] } == ["1", "2", "3", "4"])
            #expect(items.map { $0["owned"] } == [4, .null, 0, .null])
            #expect(items.map { $0["followed"] } == [0, .null, 4, .null])
            #expect(items.map { $0["quarantined"] } == [0, .null, 1, .null])
            #expect(items.map { $0["problem"] } == [.null, "it is away", .null, .null])
            #expect(items.map { $0["state"] } == ["alive", "alive", "alive", "dead"])
            #expect(items[0]["address"] == "10.0.0.1:7947")
        }
    }

    @Test("A node is drained and resumed; both are stored, and sent to all nodes")
    func drain() async throws {
        let site = try await AdminSite()
        let move = PlacementPlan.Move(shard: ShardID(1), from: NodeID(1), to: NodeID(3))
        site.cluster.change { $0.moves = [move] }
        try await site.run { client in
            let dry = try await client.post("nodes/1/drain", #"{"dry_run":true}"#)
            #expect(dry.json["done"] == .boolean(false))
            #expect(dry.json["moves"] == [["from": "1", "shard": 1, "to": "3"]])
            #expect(try await orders(site) == [])
            #expect(site.cluster.state.withLock { $0.released } == [])
            let done = try await client.post("nodes/1/drain")
            #expect(done.json["done"] == .boolean(true))
            #expect(try await orders(site) == ["test/drain/1 in_force"])
            #expect(site.cluster.state.withLock { $0.released } == [[]])
            #expect(try await client.get("nodes").items[0]["drained"] == .boolean(true))
            #expect(try await site.office.lastNote()?.action == "node.drain")
            #expect(try await site.office.lastNote()?.actor == "operator")
            // The second time there is nothing to do.
            #expect(try await client.post("nodes/1/drain").json["done"] == .boolean(false))
            #expect(try await client.post("nodes/1/resume").json["done"] == .boolean(true))
            #expect(try await orders(site) == [])
            #expect(try await client.post("nodes/1/drain").json["done"] == .boolean(true))
            // One node must be left.
            #expect(try await client.post("nodes/2/drain").status == 200)
            let last = try await client.post("nodes/3/drain")
            #expect(last.code == "not_possible")
            #expect(last.status == 409)
        }
    }

    @Test("A node can be given by number or by name, unless two present nodes share the name")
    func names() async throws {
        let site = try await AdminSite()
        site.cluster.change { state in
            for (place, name) in ["db1", "3", "db3", "db1"].enumerated() { state.sights[place].member.name = name }
        }
        try await site.run { client in
            #expect(try await client.get("nodes").items.map { $0["name"] } == ["db1", "3", "db3", "db1"])
            #expect(try await client.post("nodes/db3/drain").json["orders"]?.first?["node"] == "3")
            // Digits count as a number first.
            #expect(try await client.post("nodes/3/resume").json["orders"]?.first?["node"] == "3")
            #expect(try await client.post("shards/1/move", #"{"to":"db1"}"#).json["orders"]?.first?["node"] == "1")
            site.cluster.change { $0.sights[2].member.name = "db1" }
            let refused = try await client.post("nodes/db1/drain")
            #expect(refused.code == "not_possible" && refused.text("detail")?.contains("1, 3") == true)
            #expect(try await client.get("cluster").json["problems"]?.first == "node db1 (4) is dead")
        }
    }

    @Test("Without force, only a stopped node without shards can be removed; its pins are lifted")
    func remove() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            #expect(try await client.post("shards/2/move", #"{"to":"2"}"#).status == 200)
            #expect(try await client.post("nodes/2/remove").code == "not_possible")
            #expect(try await client.post("nodes/4/remove").status == 200)
            #expect(try await client.get("nodes").items.map { $0["id"] } == ["1", "2", "3"])
            #expect(try await orders(site) == ["test/pin/2 in_force", "test/removal/4 in_force"])
            // The node is dead, but the log still names it as the owner.
            site.cluster.change { $0.sights[1] = NodeSight(FakeCluster.node(2, member: .dead).member, nil) }
            site.cluster.change(1, shard: 0) { sight in
                sight.role = .follower
                sight.log.owner = 2
            }
            let refused = try await client.post("nodes/2/remove")
            #expect(refused.code == "not_possible")
            #expect(refused.text("detail")?.contains("owns 1 shards") == true)
            #expect(try await client.post("nodes/2/remove", #"{"force":true}"#).status == 200)
            #expect(try await orders(site) == ["test/removal/2 in_force", "test/removal/4 in_force"])
            #expect(try await client.post("nodes/4/resume").json["done"] == .boolean(true))
            #expect(try await orders(site) == ["test/removal/2 in_force"])
        }
    }

    @Test("A shard is pinned at once to a node that follows it; another node follows it first")
    func move() async throws {
        let site = try await AdminSite()
        site.cluster.change(3, shard: 1) { $0.role = .vacant }
        try await site.run { client in
            let first = try await client.post("shards/1/move", #"{"to":"3"}"#)
            #expect(first.json["orders"]?.first?["state"] == "preparing")
            #expect(try await client.get("shards/1").text("state") == "preparing")
            site.cluster.change(3, shard: 1) { $0.role = .follower }
            let second = try await client.post("shards/1/move", #"{"to":"3"}"#)
            #expect(second.json["orders"]?.first?["state"] == "in_force")
            #expect(try await orders(site) == ["test/pin/1 in_force"])
            site.cluster.change(1, shard: 1) { $0.log.target = 3 }
            #expect(try await client.get("shards/1").text("state") == "moving")
            #expect(try await client.get("shards/1").text("pinned_to") == "3")
            #expect(try await client.post("shards/2/move", #"{"to":"2"}"#).json["done"] == .boolean(true))
            #expect(try await client.post("shards/2/unpin").json["done"] == .boolean(true))
            #expect(try await client.post("shards/2/unpin").json["done"] == .boolean(false))
            let all = try await client.post("shards/rebalance", #"{"dry_run":true}"#)
            #expect(all.json["done"] == .boolean(false))
            #expect(try await client.post("shards/rebalance").json["done"] == .boolean(true))
            #expect(try await orders(site) == [])
        }
    }

    @Test("Shards are divided into a multiple, one division at a time")
    func divide() async throws {
        let site = try await AdminSite()
        try await site.run { client async throws in
            for count in [2, 6] {
                #expect(try await client.post("shards/divide", #"{"to":\#(count)}"#).code == "not_possible")
            }
            #expect(try await client.post("shards/divide", #"{"to":8192}"#).code == "invalid_fields")
            #expect(try await client.post("shards/divide", #"{"to":4}"#).json["done"] == .boolean(true))
            #expect(try await client.post("shards/divide", #"{"to":8,"dry_run":true}"#).json["to"] == 8)
            #expect(site.cluster.layout == ShardLayout(4))
            for _ in 0..<2 { #expect(try await client.post("shards/divide", #"{"to":12}"#).json["divided"] == 0) }
            #expect(site.cluster.layout == ShardLayout(from: 4, to: 12))
            #expect(try await client.post("shards/divide", #"{"to":24}"#).code == "not_possible")
        }
    }

    @Test("A tenant's move needs upgraded nodes and a pool, and excludes other changes of the layout")
    func pools() async throws {
        let site = try await AdminSite()
        try await site.run { client async throws in
            _ = try await client.post("tenants", #"{"id":"big","name":"Big"}"#)
            let (path, order) = ("tenants/big/pool", #"{"pool":"gold"}"#)
            site.cluster.change { $0.sights[2].member.pool = "gold" }
            #expect(try await client.send(.put, path, #"{"pool":"tin"}"#).code == "not_possible")
            #expect(try await client.send(.put, path, #"{"pool":""}"#).code == "invalid_fields")
            #expect(try await client.send(.put, path, #"{"pool":"gold","dry_run":true}"#).json["pool"] == "gold")
            #expect(site.cluster.layout == ShardLayout(4))
            for _ in 0..<2 { #expect(try await client.send(.put, path, order).json["shards"] == .array([4, 5, 6, 7])) }
            #expect(try await client.send(.put, path, #"{"pool":"none"}"#).code == "not_possible")
            #expect(try await client.post("shards/divide", #"{"to":8}"#).code == "not_possible")
            #expect(try await client.post("tenants/big/projects", #"{"name":"Late"}"#).code == "unavailable")
        }
    }

    @Test("Shards can only be moved to nodes that are present, take shards and answer")
    func refusals() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            #expect(try await client.post("shards/1/move", #"{"to":"4"}"#).code == "not_possible")
            #expect(try await client.post("shards/1/move", #"{"to":"9"}"#).code == "unknown_node")
            #expect(try await client.post("shards/1/move", #"{"to":"x"}"#).code == "unknown_node")
            #expect(try await client.post("shards/1/move", #"{"to":"a b"}"#).code == "invalid_fields")
            #expect(try await client.post("shards/1/move", #"{"to":"2","dry_run":1}"#).code == "invalid_fields")
            #expect(try await client.post("shards/4/move", #"{"to":"2"}"#).code == "unknown_shard")
            #expect(try await client.get("shards/x").code == "invalid_path")
            #expect(try await client.post("nodes/x/drain").code == "unknown_node")
            #expect(try await client.post("nodes/x%20y/drain").code == "invalid_path")
            #expect(try await client.post("nodes/9/drain").code == "unknown_node")
            _ = try await client.post("nodes/2/drain")
            #expect(try await client.post("shards/1/move", #"{"to":"2"}"#).code == "not_possible")
            site.cluster.change { $0.sights[2].report = .failure(.unavailable("away", retryAfter: 1)) }
            #expect(try await client.post("shards/1/move", #"{"to":"3"}"#).code == "not_possible")
            _ = try await client.post("shards/1/quarantine", #"{"reason":"a doubt"}"#)
            #expect(try await client.post("shards/1/move", #"{"to":"1"}"#).code == "not_possible")
            #expect(try await client.post("shards/1/quarantine").code == "invalid_fields")
            #expect(try await client.get("checkpoints?shard=4").code == "unknown_shard")
            #expect(try await client.get("shards/1/log?position=x").code == "invalid_parameter")
        }
    }

    @Test("A shard is quarantined with a reason, and released; both are sent to all nodes")
    func quarantine() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            _ = try await client.post("shards/2/quarantine", #"{"reason":"a doubt"}"#)
            #expect(try await orders(site) == ["test/quarantine/2 in_force"])
            let shown = try await client.get("shards/2")
            #expect(shown.text("state") == "quarantined")
            #expect(shown.text("reason") == "a doubt")
            #expect(try await client.post("shards/2/release").json["done"] == .boolean(true))
            #expect(try await orders(site) == [])
            #expect(site.cluster.state.withLock { $0.released } == [[], [ShardID(2)]])
            // A quarantine that a node has found necessary, without an order.
            site.cluster.change(1, shard: 3) { $0.log.quarantine = "the log is empty" }
            #expect(try await client.get("shards/3").text("reason") == "the log is empty")
            #expect(try await client.post("shards/3/release").status == 200)
            #expect(site.cluster.state.withLock { $0.released.last } == [ShardID(3)])
        }
    }

    @Test("Shards are listed with the lag of their followers")
    func shards() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            let items = try await client.get("shards").items
            #expect(items.count == 4)
            #expect(items[0]["owner"] == "1")
            #expect(items[0]["epoch"] == 2)
            #expect(items[0]["checkpoint"] == 5)
            #expect(
                items[0]["followers"] == [
                    ["lag": 0, "node": "2", "number": 10], ["lag": 2, "node": "3", "number": 8],
                ])
            let views = try await client.get("shards/0").json["views"]
            #expect(views?.count == 3)
        }
    }

    @Test("Replicas that differ are listed")
    func verify() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            #expect(try await client.post("shards/3/verify").json["same"] == .boolean(true))
            site.cluster.change {
                $0.comparison = .success(
                    ShardComparison(
                        shard: 3, owner: 1, number: 7, hash: .zero,
                        followers: [(2, .differs(["p/race"])), (3, .unknown("away"))]))
            }
            let answer = try await client.post("shards/3/verify")
            #expect(answer.json["same"] == .boolean(false))
            #expect(
                answer.json["followers"] == [
                    ["differences": ["p/race"], "finding": "differs", "node": "2"],
                    ["differences": ["away"], "finding": "unknown", "node": "3"],
                ])
            site.cluster.change { $0.comparison = .failure(.unavailable("no node owns shard 3", retryAfter: 1)) }
            #expect(try await client.post("shards/3/verify").code == "not_possible")
        }
    }

    @Test("A single node also shows log records and checkpoints; everything else needs a cluster")
    func alone() async throws {
        let site = try await AdminSite(cluster: FakeCluster(clusterName: nil))
        site.cluster.change { state in
            state.inspection.lines = [
                LogInspection.Line(
                    number: 1, position: LogPosition(8), epoch: 1, kind: .claim, node: .max, incarnation: 2,
                    byteCount: 96, hash: .zero)
            ]
            state.inspection.problems = ["record 1 at 8: it is odd"]
            state.inspection.next = LogPosition(9)
            var sight = CheckpointSight(shard: ShardID(3), generation: 2)
            sight.verdict = .damaged("gone")
            state.checkpoints = [
                NodeCheckpoints(1, .success([sight])),
                NodeCheckpoints(2, .failure(.unavailable("away", retryAfter: 1))),
            ]
        }
        try await site.run { client in
            let log = try await client.get("shards/3/log?position=5&limit=7")
            #expect(log.items.first?["node"] == "18446744073709551615")
            #expect(log.items.first?["kind"] == "claim")
            #expect(log.json["problems"] == ["record 1 at 8: it is odd"])
            #expect(log.json["next"] == 9)
            let checkpoints = try await client.get("checkpoints?shard=3")
            #expect(checkpoints.items.first?["problem"] == "gone")
            #expect(checkpoints.json["unanswered"] == [["node": "2", "problem": "away"]])
            #expect(try await client.post("shards/3/checkpoints/verify").items.count == 1)
            #expect(
                site.cluster.state.withLock { $0.asked } == [
                    "log 3 5 7", "checkpoints [3] false", "checkpoints [3] true",
                ])
            for path in ["cluster", "nodes", "shards", "shards/3"] {
                #expect(try await client.get(path).code == "not_clustered", "\(path)")
            }
            #expect(try await client.post("shards/3/verify").code == "not_clustered")
        }
    }

    @Test("A shard in the middle of a handover needs no attention, but one that stays without an owner does")
    func statusDuringHandOver() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            site.cluster.change { $0.sights.removeLast() }
            let settled = site.cluster.state.withLock { $0.sights }
            site.cluster.change(1, shard: 0) { $0.role = .follower }
            let stuck = try await client.get("cluster")
            #expect(stuck.json["problems"] == ["1 shard is without an owner: 0"])
            site.cluster.change { $0.nextSights = settled }
            let passing = try await client.get("cluster")
            #expect(passing.json["problems"] == [])
        }
    }

    @Test("A new shard needs an owner only once it has keys", arguments: [0, 1])
    func statusDuringDivision(dividedCount: Int) async throws {
        let site = try await AdminSite()
        try await site.run { client in
            site.cluster.change { $0.sights.removeLast() }
            site.cluster.change { $0.layout = ShardLayout(from: 2, to: 4, dividedCount: dividedCount)! }
            site.cluster.change(1, shard: 2) { $0.role = .follower }
            let status = try await client.get("cluster")
            #expect(status.json["problems"] == (dividedCount == 0 ? [] : ["1 shard is without an owner: 2"]))
        }
    }

    @Test("A cluster is healthy until something needs attention, and then lists it")
    func status() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            // Node 4 is dead.
            #expect(try await client.get("cluster").json["problems"] == ["node 4 is dead"])
            site.cluster.change { $0.sights[3].member.state = .left }
            #expect(try await client.get("cluster").json["problems"] == ["node 4 has left"])
            site.cluster.change { $0.sights[3].member.weight = 0 }
            #expect(try await client.get("cluster").json["problems"] == [])
            site.cluster.change { $0.sights[3].member.state = .dead }
            _ = try await client.post("nodes/4/remove")
            let well = try await client.get("cluster")
            #expect(well.json["healthy"] == .boolean(true))
            #expect(well.json["problems"] == [])
            #expect(well.json["shards"]?["owned"] == 4)
            site.cluster.change(1, shard: 0) { $0.role = .follower }
            site.cluster.change(1, shard: 1) { $0.log.target = 2 }
            site.cluster.change { state in
                state.sights[2].report = .failure(.unavailable("away", retryAfter: 1))
                state.logs[0].replicas[1].isCurrent = false
                state.logs[0].byteCount = 95
            }
            _ = try await client.post("shards/2/quarantine", #"{"reason":"a doubt"}"#)
            let ill = try await client.get("cluster")
            #expect(ill.json["healthy"] == .boolean(false))
            #expect(
                ill.json["problems"] == [
                    "node 3 does not answer: away", "1 shard is without an owner: 0", "1 shard is quarantined: 2",
                    "log LAUREL_test_0: 1 replica is behind or unreachable: n2",
                    "log LAUREL_test_0 is nearly full: 95 of 100 bytes",
                ])
            #expect(ill.json["moves"] == [["from": "1", "shard": 1, "state": "moving", "to": "2"]])
            #expect(ill.json["quarantines"] == [["reason": "a doubt", "shard": 2]])
        }
    }

    @Test("A refusal has the name of the node beside its number")
    func namedRefusals() async throws {
        let site = try await AdminSite()
        site.cluster.change { $0.sights[3].member.name = "db4" }
        try await site.run { client in
            let refused = try await client.post("shards/0/move", #"{"to":"db4"}"#)
            #expect(refused.json["detail"] == "Node db4 (4) is dead.")
        }
    }

    @Test("The status is shown while the database is unreachable, and says what it lacks")
    func statusWithoutDatabase() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            site.office.database.isReachable = false
            let status = try await client.get("cluster")
            #expect(status.json["healthy"] == .boolean(false))
            #expect(
                status.json["problems"] == [
                    "the control database can't be read: drains, removals, pins and other orders aren't shown",
                    "node 4 is dead",
                ])
            #expect(status.json["shards"]?["owned"] == 4)
        }
    }

    @Test("Nodes and shards are shown while the database is unreachable, and say that they lack the orders")
    func listsWithoutDatabase() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            for isReachable in [true, false] {
                site.office.database.isReachable = isReachable
                for path in ["nodes", "shards", "shards/0"] {
                    let found = try await client.get(path)
                    #expect(found.json["orders_known"] == .boolean(isReachable), "\(path)")
                }
            }
            let nodes = try await client.get("nodes").items
            #expect(nodes.count == 4)
            let consumers = try await client.get("log/consumers")
            #expect(consumers.json["unanswered"] != nil)
        }
    }

    @Test("No orders are made while the database is unreachable")
    func away() async throws {
        let site = try await AdminSite()
        try await site.run { client in
            site.office.database.isReachable = false
            let refused = try await client.post("nodes/1/drain")
            #expect(refused.code == "unavailable")
            #expect(site.cluster.state.withLock { $0.released } == [])
        }
    }
}

extension JSONValue {
    fileprivate var first: JSONValue? { if case .array(let elements) = self { elements.first } else { nil } }
    fileprivate var count: Int? { if case .array(let elements) = self { elements.count } else { nil } }
}
