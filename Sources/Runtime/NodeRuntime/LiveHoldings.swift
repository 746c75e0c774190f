import Leaderboards
import ShardEngine
import ShardModel
internal import Synchronization

/// The entries and stored bytes that each project has in the node's shards right now, so that a burst over many shards
/// can't multiply its quota. Shards update it without a lock.
final class LiveHoldings: Sendable {
    private final class Counter: Sendable {
        let entries = Atomic(0)
        let storedBytes = Atomic(0)
    }

    /// Invariant: `sum` is the total of `own` over the project's shares.
    private struct Share {
        let own = Counter()
        let sum: Counter

        var total: Holdings {
            Holdings(
                entries: sum.entries.load(ordering: .relaxed), storedBytes: sum.storedBytes.load(ordering: .relaxed))
        }

        func report(_ holdings: Holdings) {
            let (entries, bytes) = (holdings.entries, holdings.storedBytes)
            sum.entries.add(entries - own.entries.exchange(entries, ordering: .relaxed), ordering: .relaxed)
            sum.storedBytes.add(bytes - own.storedBytes.exchange(bytes, ordering: .relaxed), ordering: .relaxed)
        }
    }

    private struct State {
        var shards: [ShardID: [String: Share]] = [:]
        var sums: [String: Counter] = [:]

        mutating func share(of project: String, in shard: ShardID) -> Share {
            if let share = shards[shard]?[project] { return share }
            let share = Share(sum: sums[project] ?? Counter())
            sums[project] = share.sum
            shards[shard, default: [:]][project] = share
            return share
        }
    }

    private let state = Mutex(State())

    func tally(of project: String, in shard: ShardID, isOutdated: @escaping @Sendable () -> Bool) -> ProjectTally {
        let share = state.withLock { $0.share(of: project, in: shard) }
        return ProjectTally(report: share.report, total: { share.total }, isOutdated: isOutdated)
    }

    /// Precondition: called between the shard's steps.
    func replace(_ shares: ProjectBudgets.Shares, of shard: ShardID) {
        let present = Set(shares.map(\.project))
        state.withLock { state in
            for (project, share) in state.shards[shard] ?? [:] where !present.contains(project) {
                share.report(Holdings())
            }
            for (project, holdings) in shares { state.share(of: project, in: shard).report(holdings) }
        }
    }
}
