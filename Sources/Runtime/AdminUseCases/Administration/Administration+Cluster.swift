package import ClusterTopology
package import ControlPlane
import Formats
package import Leaderboards
package import NodeCalls
import ShardModel
package import UseCases

// Operations on nodes and shards. Only operators may use them, not members of tenants.
extension Administration {
    package var isClustered: Bool { hooks.cluster?.clusterName != nil }

    /// The node's view of itself and its cluster.
    package func inspection(_ call: AdminCall) throws -> any ClusterInspection {
        try call.administrator.check(.operate, in: nil)
        guard let cluster = hooks.cluster else {
            throw AdminProblem(.notClustered, "This node has no information about shards.")
        }
        return cluster
    }

    private func cluster(_ call: AdminCall) throws -> (inspection: any ClusterInspection, name: String) {
        let inspection = try inspection(call)
        guard let name = inspection.clusterName else {
            throw AdminProblem(.notClustered, "This node isn't in a cluster.")
        }
        return (inspection, name)
    }

    /// - Parameter shards: the shards on which nodes report; all if it is empty
    func state(ofShards shards: [Int] = [], _ call: AdminCall) async throws -> ClusterState {
        let (_, name) = try cluster(call)
        let orders = try await reading { try await store.orders(of: name) }
        return try await state(ofShards: shards, with: orders, call)
    }

    /// Works without the control database too: an operator needs it most during an outage. Not for decisions, since it
    /// may lack the orders.
    package func visibleState(ofShards shards: [Int] = [], _ call: AdminCall) async throws -> ClusterState {
        let (_, name) = try cluster(call)
        let orders: [ClusterOrder]? = try? await store.orders(of: name)
        var visible = try await state(ofShards: shards, with: orders ?? [], call)
        visible.knowsOrders = orders != nil
        return visible
    }

    package func status(_ call: AdminCall) async throws -> ClusterStatus {
        let (inspection, _) = try cluster(call)
        let state = try await visibleState(call)
        var status = ClusterStatus(state, logGroups: await inspection.logGroups())
        // In the middle of a handover, neither node reports itself as the owner.
        let unowned = status.shards.filter { $0.condition == .unowned }.map { Int($0.id.number) }
        guard !unowned.isEmpty, state.haveAllAnswered else { return status }
        try await Task.sleep(for: .milliseconds(300))
        status.update(unowned, from: try await self.state(ofShards: unowned, with: state.orders, call))
        return status
    }

    private func state(
        ofShards shards: [Int], with orders: [ClusterOrder], _ call: AdminCall
    ) async throws -> ClusterState {
        let (inspection, name) = try cluster(call)
        return ClusterState(
            cluster: name, shardCount: inspection.shardCount, nodes: await inspection.nodes(shards: shards),
            orders: orders, division: inspection.layout.isDividing ? inspection.layout : nil,
            dedications: inspection.layout.dedications)
    }

    package func shard(_ number: Int, _ call: AdminCall) throws -> ShardID {
        guard try inspection(call).shardCount > number else {
            throw AdminProblem(.unknownShard, "There are \(try inspection(call).shardCount) shards, numbered from 0.")
        }
        return ShardID(UInt16(number))
    }

    /// The result of a decision: its orders, the moves that it causes, and whether it was carried out.
    package struct Ordered: Sendable {
        package var moves: [PlacementPlan.Move]
        package var isDone: Bool
        /// The orders as they are now or, in a dry run, as they would be.
        package var orders: [ClusterOrder]
    }

    /// Makes a decision on the state of the cluster, and commits its orders.
    package func order(
        _ call: AdminCall, dryRun: Bool = false, _ decide: (ClusterState, Signature) throws -> ClusterDecision
    ) async throws -> Ordered {
        let (inspection, _) = try cluster(call)
        let state = try await state(call)
        let now = clock()
        let decision = try decide(state, Signature(by: call.administrator.text, at: now))
        let before = await inspection.plan(state.placement)
        let moves = await inspection.plan(decision.placement(in: state)).filter { !before.contains($0) }
        if dryRun { return Ordered(moves: moves, isDone: false, orders: decision.orders) }
        let isDone = try await commit(decision, call, at: now)
        if isDone || !decision.released.isEmpty {
            await hooks.didChange()
            await inspection.ordersChanged(released: decision.released)
        }
        return Ordered(moves: moves, isDone: isDone, orders: decision.orders)
    }

    /// Returns false if there was nothing to change.
    private func commit(_ decision: ClusterDecision, _ call: AdminCall, at now: Timestamp) async throws -> Bool {
        let note = note(call, decision.action, decision.target, detail: decision.detail)
        var attempt = 1
        while true {
            let writes = try await reading {
                var writes: [ControlWrite] = []
                for var order in decision.orders {
                    let old = try await store.order(order.id)
                    guard order.isNews(beside: old) else { continue }
                    order.version = old?.version ?? 0
                    writes.append(old == nil ? .insert(.order(order)) : .replace(.order(order)))
                }
                return writes
            }
            if writes.isEmpty { return false }
            do {
                try await store.commit(writes, note, at: now)
                return true
            } catch ControlError.conflict where attempt < Self.attemptCountMax {
                attempt += 1
            } catch ControlError.exists where attempt < Self.attemptCountMax {
                attempt += 1
            } catch {
                throw AdminProblem(error, whileChanging: true)
            }
        }
    }
}

extension ClusterOrder {
    fileprivate func isNews(beside old: ClusterOrder?) -> Bool {
        guard let old else { return state != .lifted }
        if state == .lifted { return old.state != .lifted }
        // The node has put its pin in force since it was asked.
        if state == .preparing, old.state == .inForce, old.node == node { return false }
        return old.state != state || old.node != node && kind == .pin || old.reason != reason
    }
}

extension AdminProblem {
    /// The error of a node that couldn't answer.
    package init(_ error: ServiceError) {
        self.init(.notPossible, error.text + ".")
    }
}

/// Turns the error of a node into a problem document.
package func askingNode<Value>(_ body: () async throws -> Value) async throws -> Value {
    do { return try await body() } catch let error as ServiceError { throw AdminProblem(error) }
}
