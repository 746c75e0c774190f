import ShardEngine
import ShardModel
import Synchronization

/// What each project has in each shard, and in all of them together.
///
/// Shards that have changed are counted about once a second. In between, those in memory report their growth, so that a
/// burst over many shards can't multiply a quota. A node of a large cluster has few shards in memory, and takes the counts
/// of the others from their owners. So a project can exceed its limit by what other event loops add during one step, and
/// by what other nodes add until this one learns of it.
final class QuotaUsage: Sendable {
    typealias Shares = [(project: String, holdings: Holdings)]

    /// Entries and stored bytes right now. Shards update them without a lock.
    private final class Gauge: Sendable {
        let entries = Atomic(0)
        let bytes = Atomic(0)

        var value: Holdings {
            Holdings(entries: entries.load(ordering: .relaxed), storedBytes: bytes.load(ordering: .relaxed))
        }

        func set(_ new: Holdings, within total: Gauge) {
            total.entries.add(new.entries - entries.exchange(new.entries, ordering: .relaxed), ordering: .relaxed)
            total.bytes.add(new.storedBytes - bytes.exchange(new.storedBytes, ordering: .relaxed), ordering: .relaxed)
        }
    }

    private struct Amount {
        let live = Gauge()
        /// Includes reservations. One that isn't used lapses when its shard is counted next.
        var leaderboards = 0
        var counted = Holdings()
        /// When `counted` last changed.
        var version: UInt64 = 0
    }

    private struct ShardUsage {
        var projects: [String: Amount] = [:]
        /// The counts that its owner has sent.
        var received: [String: Holdings] = [:]
        /// Nil if it must be counted again.
        var stamp: UsageStamp?
        /// When any count last changed, and when this node became the owner.
        var version: UInt64 = 0
        var ownedSince: UInt64?
    }

    /// Invariant: `totals` is the sum of all `shards`.
    private struct State {
        var shards: [Int: ShardUsage] = [:]
        var totals: [String: Amount] = [:]
        var cursor = HoldingsCursor(process: .random(in: 1 ... .max))
        var planRevision: UInt64?
        /// The layout at the last count, and for how many counts `received` is still ignored.
        var layout: ShardLayout?
        var ignoredCount = 0

        mutating func update<Value>(
            _ project: String, in shard: Int, _ body: (_ own: inout Amount, _ total: inout Amount) -> Value
        ) -> Value {
            body(
                &shards[shard, default: ShardUsage()].projects[project, default: Amount()],
                &totals[project, default: Amount()])
        }
    }

    /// Nil if there are no limits.
    let plans: (any ProjectLimits)?
    private let state = Mutex(State())

    init(_ plans: (any ProjectLimits)?) { self.plans = plans }

    /// By the last count. Nil if there is no limit.
    func budget(of project: String) -> Budget? {
        guard let plans else { return nil }
        return Budget(plans.limits(of: project), used: state.withLock { $0.totals[project]?.counted } ?? Holdings())
    }

    // MARK: Between counts

    /// Records a project's number of leaderboards in a shard, unless its total would exceed the limit.
    func reserve(leaderboards count: Int, of project: String, in shard: Int, limit: Int) -> Bool {
        state.withLock {
            $0.update(project, in: shard) { own, total in
                let sum = total.leaderboards - own.leaderboards + count
                if sum <= limit { (own.leaderboards, total.leaderboards) = (count, sum) }
                return sum <= limit
            }
        }
    }

    func tally(of project: String, in shard: Int, isOutdated: @escaping @Sendable () -> Bool) -> ProjectTally {
        let (own, total) = state.withLock { $0.update(project, in: shard) { ($0.live, $1.live) } }
        return ProjectTally(report: { own.set($0, within: total) }, total: { total.value }, isOutdated: isOutdated)
    }

    /// Whether keys may have moved between shards since the last count.
    func isOutdated(by layout: ShardLayout) -> Bool {
        layout.isDividing || layout != state.withLock { $0.layout ?? layout }
    }

    // MARK: Counting

    /// Returns the shards that must be counted or postponed.
    ///
    /// A division moves keys, which an older report would count twice. So reports are ignored until new ones have arrived.
    func beginCount(in layout: ShardLayout, at stamps: [UsageStamp]) -> [Int] {
        state.withLock { state in
            let wasIgnoring = state.ignoredCount > 0
            let isMoving = layout.isDividing || layout != state.layout ?? layout
            (state.layout, state.ignoredCount) = (layout, isMoving ? 4 : max(0, state.ignoredCount - 1))
            let isForAll = wasIgnoring != (state.ignoredCount > 0)
            let due = stamps.indices.filter { isForAll || state.shards[$0]?.stamp != stamps[$0] }
            for shard in due { state.shards[shard, default: ShardUsage()].stamp = stamps[shard] }
            return due
        }
    }

    /// Keeps a shard's count until the next one. Returns false if it may have keys that have moved since.
    func postponeCount(of shard: Int) -> Bool {
        state.withLock { state in
            if state.ignoredCount == 0 { state.shards[shard]?.stamp = nil }
            return state.ignoredCount == 0
        }
    }

    /// Returns the projects that the shard has or had. Precondition: called between its steps.
    @discardableResult
    func count(_ shares: Shares, of shard: Int, isOwned: Bool) -> [String] {
        var counts = Dictionary(shares.lazy.map { ($0.project, $0.holdings) }) { $1 }
        return state.withLock { state in
            state.cursor.version += 1
            let version = state.cursor.version
            let ownedSince = isOwned ? state.shards[shard]?.ownedSince ?? version : nil
            state.shards[shard, default: ShardUsage()].ownedSince = ownedSince
            for project in state.shards[shard]!.projects.keys where counts[project] == nil {
                counts[project] = Holdings()
            }
            for (project, new) in counts {
                let hasChanged = state.update(project, in: shard) { own, total in
                    let old = exchange(&own.counted, with: new)
                    own.live.set(new, within: total.live)
                    total.leaderboards += new.leaderboards - exchange(&own.leaderboards, with: new.leaderboards)
                    total.counted += Holdings(
                        leaderboards: new.leaderboards - old.leaderboards, entries: new.entries - old.entries,
                        storedBytes: new.storedBytes - old.storedBytes)
                    if new != old { own.version = version }
                    return new != old
                }
                if hasChanged { state.shards[shard]?.version = version }
            }
            return Array(counts.keys)
        }
    }

    /// Whether the plans have changed since the last call.
    func takePlanChange() -> Bool {
        let revision = plans?.revision
        return state.withLock { exchange(&$0.planRevision, with: revision) } != revision
    }

    /// Makes the next count set all budgets, because a shard couldn't take these.
    func repeatForAll() { state.withLock { $0.planRevision = nil } }

    // MARK: Other nodes

    func changes(after cursor: HoldingsCursor) -> HoldingsChanges {
        let (latest, shards) = state.withLock { ($0.cursor, $0.shards) }
        let known = cursor.process == latest.process ? cursor.version : 0
        let parts = shards.compactMap { number, shard -> HoldingsChanges.Part? in
            guard let since = shard.ownedSince, max(since, shard.version) > known else { return nil }
            return HoldingsChanges.Part(
                shard: number, isComplete: since > known,
                projects: shard.projects.compactMapValues { max(since, $0.version) > known ? $0.counted : nil })
        }
        return HoldingsChanges(cursor: latest, parts: parts)
    }

    /// Includes another node's changes in the next count.
    func apply(_ changes: HoldingsChanges) {
        state.withLock { state in
            for part in changes.parts {
                state.shards[part.shard, default: ShardUsage()].stamp = nil
                if part.isComplete { state.shards[part.shard]?.received = [:] }
                state.shards[part.shard]?.received.merge(part.projects) { $1 }
            }
        }
    }

    func received(ofShard shard: Int) -> Shares {
        state.withLock { $0.ignoredCount > 0 ? [:] : $0.shards[shard]?.received ?? [:] }.map { ($0.key, $0.value) }
    }
}
