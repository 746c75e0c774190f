package import ControlPlane
package import Leaderboards
import Synchronization

/// Turns the damage that a node has found into orders, so that a quarantine holds on all nodes and after restarts.
///
/// A report waits for the next `write`, or for longer while the database can't be reached. An operator may release the
/// shard meanwhile, and the report is then about a log that has changed. So it names the last release that its node
/// knew, by the version of the lifted order.
///
/// Invariant: a report becomes an order only if there was no later release. If there was one, `releases` returns it.
package final class QuarantineReports: Sendable {
    private struct Report: Equatable {
        var reason: String
        var release: Int64?
    }

    private struct State {
        var reports: [ShardID: Report] = [:]
        /// Shards that had an order, whose release hasn't been read yet.
        var ordered: Set<ShardID> = []
        var releases: [ShardID: Int64] = [:]
    }

    private let store: any ControlStore
    private let cluster: String
    private let node: UInt64
    private let state = Mutex(State())

    package init(_ store: any ControlStore, cluster: String, node: UInt64) {
        self.store = store
        self.cluster = cluster
        self.node = node
    }

    /// - Parameter release: the shard's entry in `releases` when the damage was found
    package func add(_ shard: ShardID, reason: String, after release: Int64?) {
        state.withLock { $0.reports[shard] = Report(reason: reason, release: release) }
    }

    /// Stores the waiting reports. Those that fail wait for the next call.
    package func write(at now: Timestamp) async throws(ControlError) {
        for (shard, report) in state.withLock({ $0.reports }).sorted(by: { $0.key < $1.key }) {
            do throws(ControlError) {
                try await write(report, of: shard, at: now)
            } catch .exists, .conflict {
                // Another node has changed the order in the meantime.
                continue
            }
            state.withLock { state in
                state.ordered.insert(shard)
                if state.reports[shard] == report { state.reports[shard] = nil }
            }
        }
    }

    private func write(_ report: Report, of shard: ShardID, at now: Timestamp) async throws(ControlError) {
        var order = ClusterOrder(
            .quarantine, of: cluster, shard: shard, node: node, reason: String(report.reason.prefix(500)),
            by: "node \(node)", at: now)
        let old = try await store.order(order.id)
        if let old, old.state != .lifted || old.version != report.release { return }
        order.version = old?.version ?? 0
        let note = AuditNote(
            actor: order.by, action: "shard.quarantine", target: "\(shard)", tenant: nil, detail: order.reason)
        try await store.commit([old == nil ? .insert(.order(order)) : .replace(.order(order))], note, at: now)
    }

    /// The last release of each shard that this node has reported, or has known to be quarantined.
    ///
    /// - Parameter quarantined: the shards whose orders are in force, as just read
    package func releases(whileQuarantined quarantined: Set<ShardID>) async throws(ControlError) -> [ShardID: Int64] {
        let ended = state.withLock { state in
            state.ordered.formUnion(quarantined)
            return state.ordered.subtracting(quarantined)
        }
        for shard in ended.sorted() {
            let order = try await store.order(OrderID(.quarantine, of: cluster, "\(shard)"))
            if order?.state == .inForce { continue }
            state.withLock { state in
                state.releases[shard] = order?.version
                state.ordered.remove(shard)
            }
        }
        return state.withLock { $0.releases }
    }
}
