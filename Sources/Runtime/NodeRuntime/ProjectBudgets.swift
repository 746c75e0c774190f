import ClusterTopology
import Leaderboards
import ShardEngine
package import ShardModel
internal import Synchronization

/// The plans of projects.
package protocol ProjectLimits: Sendable {
    func limits(of project: String) -> PlanLimits
    /// Differs after the limits of any project have changed.
    var revision: UInt64 { get }
}

/// The unused part of each project's plan, counted over all shards about once a second.
///
/// Between two counts, `LiveHoldings` and `LeaderboardCounts` follow the shards that the node has in memory. A project can
/// exceed its limit by what other event loops add during one step, and by what other nodes add until this one learns of it.
///
/// A count covers only the projects of shards that have changed, unless the plans have changed.
final class ProjectBudgets: Sendable {
    typealias Shares = [(project: String, holdings: Holdings)]

    /// Invariant: `sums` is the total of all `shards`.
    private struct Counts {
        var shards: [(stamp: HoldingsStamp?, shares: Shares)] = []
        var sums: [String: Holdings] = [:]
        var revision: UInt64?
        /// Shards whose owners have reported a change.
        var reported: Set<Int> = []
    }

    private let plans: (any ProjectLimits)?
    private let counts = Mutex(Counts())
    fileprivate let leaderboards = LeaderboardCounts()
    fileprivate let live = LiveHoldings()
    let shared = SharedHoldings()

    init(_ plans: (any ProjectLimits)?) { self.plans = plans }

    /// Whether there are no limits.
    var isUnlimited: Bool { plans == nil }

    /// Nil if there is no limit.
    func budget(of project: String) -> Budget? {
        guard let plans else { return nil }
        return Budget(plans.limits(of: project), used: counts.withLock { $0.sums[project] } ?? Holdings())
    }

    /// The numbers of the shards that have changed since they were counted.
    fileprivate func outdated(among stamps: [HoldingsStamp]) -> [Int] {
        counts.withLock { counts in
            counts.shards += stamps.dropFirst(counts.shards.count).map { _ in (nil, []) }
            let reported = exchange(&counts.reported, with: [])
            return stamps.indices.filter { counts.shards[$0].stamp != stamps[$0] || reported.contains($0) }
        }
    }

    func recount(_ shards: [Int]) { counts.withLock { $0.reported.formUnion(shards) } }

    /// Replaces the count of a shard, or keeps it until the next one if `shares` is nil. Returns the changed projects.
    fileprivate func update(_ shares: Shares?, ofShard number: Int, at stamp: HoldingsStamp) -> [String] {
        counts.withLock { counts in
            guard let shares else {
                counts.shards[number].stamp = nil
                return []
            }
            let old = exchange(&counts.shards[number], with: (stamp, shares)).shares
            for (project, share) in old {
                counts.sums[project, default: Holdings()] += Holdings(
                    leaderboards: -share.leaderboards, entries: -share.entries, storedBytes: -share.storedBytes)
            }
            for (project, share) in shares { counts.sums[project, default: Holdings()] += share }
            return (old + shares).map(\.project)
        }
    }

    /// Whether the plans have changed since the last call.
    fileprivate func takePlanChange() -> Bool {
        let revision = plans?.revision
        return counts.withLock { exchange(&$0.revision, with: revision) } != revision
    }

    /// Makes the next count set all budgets, because a shard couldn't take these.
    fileprivate func repeatForAll() { counts.withLock { $0.revision = nil } }
}

extension ProjectBudgets {
    /// Applies the budgets to a shard that was just loaded.
    func limit(_ shard: Shard, in table: ShardTable) {
        if isUnlimited { return }
        let counter = leaderboards.counter(for: shard.id)
        let isOutdated: @Sendable () -> Bool = { [shared, weak table] in
            table.map { shared.isOutdated(by: $0.layout) } ?? false
        }
        shard.countLeaderboards { counter($0, $1, $2) || isOutdated() }
        shard.tallies = { [live, id = shard.id] in live.tally(of: $0, in: id, isOutdated: isOutdated) }
        shard.budgets = { self.budget(of: $0) }
        shard.setBudgets { self.budget(of: $0) }
    }
}

extension Housekeeping {
    /// Counts what projects have, and tells the shards what is left of the plans.
    func countHoldings() async {
        let shards = shards
        await countHoldings(of: shards, at: shards.inspect { $0.holdingsStamp })
    }

    /// Precondition: these are all shards, in order.
    func countHoldings(of shards: [ShardActor], at stamps: [HoldingsStamp]) async {
        let budgets = environment.budgets
        guard !budgets.isUnlimited else { return }
        if budgets.shared.beginCount(in: environment.table.layout) { budgets.recount(Array(shards.indices)) }
        let numbers = budgets.outdated(among: stamps)
        let counted = await numbers.map { shards[$0] }.inspect { $0.countHoldings() }
        var changed: [String: Budget] = [:]
        for project in Set(zip(numbers, counted).flatMap { budgets.update($1, ofShard: $0, at: stamps[$0]) }) {
            changed[project] = budgets.budget(of: project)
        }
        let isForAll = budgets.takePlanChange()
        guard isForAll || !changed.isEmpty else { return }
        _ = await shards.inspect { [changed] in $0.setBudgets(changed, andOthers: isForAll) }
    }
}

/// Differs after the holdings of a shard may have changed.
struct HoldingsStamp: Equatable {
    fileprivate let memory: ObjectIdentifier
    fileprivate let record: UInt64
    fileprivate let stepCount: UInt64
    fileprivate let isLent: Bool
    fileprivate let role: ShardRole
}

extension ShardActor {
    var holdingsStamp: HoldingsStamp {
        HoldingsStamp(
            memory: ObjectIdentifier(shard), record: tail.number, stepCount: stepCount, isLent: state.isLent, role: role
        )
    }

    var holdings: ProjectBudgets.Shares { state.isLent || modulus == nil ? [] : shard.holdings }

    /// Nil while a thread applies records, unless the last count may have keys that have moved since.
    fileprivate func countHoldings() -> ProjectBudgets.Shares? {
        let shared = environment.budgets.shared
        if state.isLent, !shared.isAfterMove { return nil }
        let shares = role == .vacant ? shared.shares(ofShard: Int(id.number)) : holdings
        if environment.ownership != nil, !state.isLent {
            shared.publish(role == .owner ? shares : nil, ofShard: Int(id.number))
        }
        environment.budgets.leaderboards.replace(shares, of: id)
        environment.budgets.live.replace(shares, of: id)
        return shares
    }

    fileprivate func setBudgets(_ changed: [String: Budget], andOthers: Bool) {
        if state.isLent { return environment.budgets.repeatForAll() }
        guard andOthers else { return shard.setBudgets(of: changed) }
        shard.setBudgets { changed[$0] ?? environment.budgets.budget(of: $0) }
    }
}
