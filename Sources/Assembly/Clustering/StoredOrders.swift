import AdminUseCases
import ClusterTopology
package import ControlPlane
import Jobs
package import Leaderboards
package import Logging
import NodeCalls
package import NodeRuntime
import ServiceLifecycle
import Synchronization
import Tenancy

/// The orders of operators in the control database, read every second. While the database can't be reached, the last ones hold.
package final class StoredOrders: ClusterOrders, Service {
    private struct State {
        var orders = ShardOrders()
        /// Reads may overlap. They are numbered as they begin, and `orders` is of the newest one that has ended.
        var reads = (begun: 0, ended: 0)
        /// Shards that this node has come to follow, and whose pins aren't in force yet.
        var completedMoves: Set<ShardID> = []
        var isReachable = true
    }

    private let store: any ControlStore
    private let cluster: String
    private let node: UInt64
    private let logger: Logger
    private let reports: QuarantineReports
    private let state = Mutex(State())

    /// Reads the orders for the first time, unless the node starts from `copied` records.
    package init(
        _ store: any ControlStore, cluster: String, node: UInt64, copied: [ControlRecord]?, _ logger: Logger
    ) async throws(ControlError) {
        self.store = store
        self.cluster = cluster
        self.node = node
        self.logger = logger
        reports = QuarantineReports(store, cluster: cluster, node: node)
        guard let copied else {
            try await read()
            return
        }
        let orders = copied.compactMap { record -> ClusterOrder? in
            guard case .order(let order) = record, order.cluster == cluster, order.state != .lifted else { return nil }
            return order
        }
        let known = ShardOrders(orders.sorted { $0.id.text < $1.id.text })
        // Notes the quarantines, so that their release is read later. This first call needs no database.
        _ = try await reports.releases(whileQuarantined: Set(known.quarantines.keys))
        state.withLock { $0.orders = known }
    }

    package func current() -> ShardOrders { state.withLock { $0.orders } }

    package func report(_ shard: ShardID, reason: String, after release: Int64?) {
        reports.add(shard, reason: reason, after: release)
    }

    package func completeMove(of shard: ShardID) { state.withLock { _ = $0.completedMoves.insert(shard) } }

    package func refresh() async {
        do throws(ControlError) {
            try await reports.write(at: AccessClock.system.now())
            try await putPinsInForce()
            try await read()
            state.withLock { $0.isReachable = true }
        } catch {
            logger.debug("can't read drains, pins and quarantines; will retry: \(error)")
            guard state.withLock({ exchange(&$0.isReachable, with: false) }) else { return }
            logger.warning("the control database is unreachable; using the last known drains, pins and quarantines")
        }
    }

    /// Whether the last `refresh` has succeeded.
    package var isCurrent: Bool { state.withLock { $0.isReachable } }

    package func run() async {
        await PeriodicJob("reading operator orders", every: .seconds(1), state: (), logger: logger) { _ in
            await self.refresh()
        }
        .run()
    }

    private func read() async throws(ControlError) {
        let number = state.withLock { state in
            state.reads.begun += 1
            return state.reads.begun
        }
        var orders = ShardOrders(try await store.orders(of: cluster))
        orders.releases = try await reports.releases(whileQuarantined: Set(orders.quarantines.keys))
        state.withLock { [orders] state in
            if number > state.reads.ended { (state.orders, state.reads.ended) = (orders, number) }
        }
    }

    /// The second step of a move: this node follows the shard, so that its owner can hand it over. An order that was changed meanwhile
    /// stays as it is.
    private func putPinsInForce() async throws(ControlError) {
        for shard in state.withLock({ $0.completedMoves }).sorted() {
            if var pin = try await store.order(OrderID(.pin, of: cluster, "\(shard)")), pin.state == .preparing,
                pin.node == node
            {
                pin.state = .inForce
                let note = AuditNote(
                    actor: "node \(node)", action: "shard.move", target: "\(shard)", tenant: nil,
                    detail: "to node \(node), which follows it now")
                do throws(ControlError) {
                    try await store.commit([.replace(.order(pin))], note, at: AccessClock.system.now())
                } catch {
                    guard case .conflict = error else { throw error }
                }
            }
            state.withLock { _ = $0.completedMoves.remove(shard) }
        }
    }
}

extension ShardOrders {
    init(_ orders: [ClusterOrder]) {
        self.init(placement: PlacementOrders(orders))
        for order in orders {
            if order.kind == .quarantine, order.state == .inForce { quarantines[order.shard!] = order.reason }
            guard let shard = order.shard, let loss = order.loss.flatMap({ AcceptedLoss($0) }) else { continue }
            losses[shard, default: AcceptedLosses()].all.append(loss)
        }
    }
}
