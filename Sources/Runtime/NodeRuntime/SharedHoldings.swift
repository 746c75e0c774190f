import ClusterTopology
import Leaderboards
import ShardModel
internal import Synchronization

/// What projects hold in the shards that other nodes own, and this node's changes for them. Quotas count all shards,
/// but a node of a large cluster has only a few in memory.
final class SharedHoldings: Sendable {
    /// The versions say when this node became the owner, and when the shard and each project last changed.
    private struct Owned {
        let firstVersion: UInt64
        var version: UInt64
        var projects: [String: (holdings: Holdings, version: UInt64)] = [:]
    }

    private struct State {
        var cursor = HoldingsCursor(process: .random(in: 1 ... .max))
        var owned: [Int: Owned] = [:]
        var received: [Int: [String: Holdings]] = [:]
        /// The layout at the last count, and for how many counts `received` is still ignored.
        var layout: ShardLayout?
        var ignoredCount = 0
    }

    private let state = Mutex(State())

    /// Call this before each count. Returns whether all shards must be counted again.
    ///
    /// A division moves keys, which an older report would count twice. So reports are ignored until new ones have arrived.
    func beginCount(in layout: ShardLayout) -> Bool {
        state.withLock { state in
            let wasIgnoring = state.ignoredCount > 0
            let isMoving = layout.isDividing || layout != state.layout ?? layout
            (state.layout, state.ignoredCount) = (layout, isMoving ? 4 : max(0, state.ignoredCount - 1))
            return wasIgnoring != (state.ignoredCount > 0)
        }
    }

    /// Whether keys have moved between shards within the last few counts.
    var isAfterMove: Bool { state.withLock { $0.ignoredCount > 0 } }

    /// Whether keys may have moved between shards since the last count.
    func isOutdated(by layout: ShardLayout) -> Bool {
        layout.isDividing || layout != state.withLock { $0.layout ?? layout }
    }

    /// - Parameter shares: nil if this node doesn't own the shard
    func publish(_ shares: ProjectBudgets.Shares?, ofShard number: Int) {
        state.withLock { state in
            let old = state.owned.removeValue(forKey: number)
            guard let shares else { return }
            state.cursor.version += 1
            let version = state.cursor.version
            var shard = old ?? Owned(firstVersion: version, version: version)
            var present = shard.projects.mapValues { _ in Holdings() }
            for (project, holdings) in shares { present[project] = holdings }
            for (project, holdings) in present where shard.projects[project]?.holdings != holdings {
                shard.projects[project] = (holdings, version)
                shard.version = version
            }
            state.owned[number] = shard
        }
    }

    func changes(after cursor: HoldingsCursor) -> HoldingsChanges {
        let (latest, owned) = state.withLock { ($0.cursor, $0.owned) }
        let known = cursor.process == latest.process ? cursor.version : 0
        let parts = owned.filter { $0.value.version > known }.map { number, shard in
            HoldingsChanges.Part(
                shard: number, isComplete: shard.firstVersion > known,
                projects: shard.projects.compactMapValues { $0.version > known ? $0.holdings : nil })
        }
        return HoldingsChanges(cursor: latest, parts: parts)
    }

    func apply(_ changes: HoldingsChanges) {
        state.withLock { state in
            for part in changes.parts {
                if part.isComplete { state.received[part.shard] = nil }
                state.received[part.shard, default: [:]].merge(part.projects) { $1 }
            }
        }
    }

    func shares(ofShard number: Int) -> ProjectBudgets.Shares {
        state.withLock { $0.ignoredCount > 0 ? [:] : $0.received[number] ?? [:] }.map { ($0.key, $0.value) }
    }
}

extension Node {
    /// Whether this node enforces quotas without having all shards in memory.
    package func lacksHoldings() async -> Bool {
        let roles = await environment.table.all.inspect { $0.role }
        return roles.contains(.owner) && roles.contains(.vacant)
    }

    package func holdingsChanges(after cursor: HoldingsCursor) -> HoldingsChanges {
        environment.budgets.shared.changes(after: cursor)
    }

    /// Includes another node's changes in the next count.
    package func apply(_ changes: HoldingsChanges) {
        environment.budgets.shared.apply(changes)
        environment.budgets.recount(changes.parts.map(\.shard))
    }
}
