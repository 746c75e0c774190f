import ShardEngine
import ShardModel
import Synchronization

/// What each project has in each shard, and in all of them together.
///
/// Shards that have changed are counted about once a second. In between, those in memory report their growth, so that a
/// burst over many shards can't multiply a quota. A node of a large cluster has few shards in memory, and takes the counts
/// of the others from their owners. Once a node has added its part of what is left of a quota, the project's writes
/// there wait until it has *announced* that to the others. So a project can exceed its limit only by what other event
/// loops, here or on other nodes, add during one step.
final class QuotaUsage: Sendable {
    typealias Shares = [(project: String, holdings: Holdings)]

    /// Entries and stored bytes right now. Shards update them without a lock.
    private final class Gauge: Sendable {
        let entries = Atomic(0)
        let bytes = Atomic(0)

        var value: Holdings {
            Holdings(entries: entries.load(ordering: .relaxed), storedBytes: bytes.load(ordering: .relaxed))
        }

        func set(_ new: Holdings) {
            entries.store(new.entries, ordering: .relaxed)
            bytes.store(new.storedBytes, ordering: .relaxed)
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
        /// What the shard's owner has announced. A replica and the received counts lag behind it.
        var floor = Holdings()
        /// For how many more counts that applies.
        var floorLifetime = 0
        /// `current` when it was last set under the lock.
        var noted = Holdings()

        var current: Holdings { live.value.combined(with: Holdings(leaderboards: leaderboards)) { max(0, $0 + $1) } }

        mutating func set(_ new: Holdings, within total: inout Amount) {
            let new = new.combined(with: floor, max)
            live.set(new, within: total.live)
            total.leaderboards += new.leaderboards - exchange(&leaderboards, with: new.leaderboards)
            noted = new
        }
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
        var announcements = Announcements()

        mutating func update<Value>(
            _ project: String, in shard: Int, _ body: (_ own: inout Amount, _ total: inout Amount) -> Value
        ) -> Value {
            body(
                &shards[shard, default: ShardUsage()].projects[project, default: Amount()],
                &totals[project, default: Amount()])
        }

        /// Changes a project's holdings in a shard. Returns true if an announcement has become due.
        mutating func change(_ project: String, in shard: Int, _ body: (inout Holdings) -> Void) -> Bool {
            let (growth, used) = update(project, in: shard) { own, total in
                let old = own.noted
                var new = own.current
                body(&new)
                own.set(new, within: &total)
                return (own.current.subtracting(old), total.current)
            }
            return announcements.note(shards[shard]?.ownedSince == nil ? Holdings() : growth, of: project, used: used)
        }
    }

    /// Nil if there are no limits.
    let plans: (any ProjectLimits)?
    private let state = Mutex(State())
    /// Copies of `announcements`, for the paths that take no lock.
    private let hasPeers = Atomic(false)
    private let isAnyAnnouncing = Atomic(false)
    let announcementsDue = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    init(_ plans: (any ProjectLimits)?) { self.plans = plans }

    /// By the last count. Nil if there is no limit.
    func budget(of project: String) -> Budget? {
        guard let plans else { return nil }
        let budget = Budget(
            plans.limits(of: project), used: state.withLock { $0.totals[project]?.counted } ?? Holdings())
        state.withLock { $0.announcements.setLimits(budget.limits, of: project) }
        return budget
    }

    // MARK: Between counts

    /// Records a project's number of leaderboards in a shard, unless its total would exceed the limit.
    func reserve(leaderboards count: Int, of project: String, in shard: Int, limit: Int) -> Bool {
        state.withLock { state in
            guard state.update(project, in: shard, { $1.leaderboards - $0.leaderboards + count <= limit }) else {
                return false
            }
            if state.change(project, in: shard, { $0.leaderboards = count }) { requestAnnouncement() }
            return true
        }
    }

    func tally(of project: String, in shard: Int, isOutdated: @escaping @Sendable () -> Bool) -> ProjectTally {
        let (own, total) = state.withLock { $0.update(project, in: shard) { ($0.live, $1.live) } }
        // In a cluster, growth up to here is too small to be worth the lock.
        let mark = Gauge()
        let report: @Sendable (Holdings) -> Void = { [self] new in
            if !hasPeers.load(ordering: .relaxed) || (own.value.fits(in: new) && new.fits(in: mark.value)) {
                return own.set(new, within: total)
            }
            state.withLock { state in
                let isDue = state.change(project, in: shard) {
                    ($0.entries, $0.storedBytes) = (new.entries, new.storedBytes)
                }
                if isDue { requestAnnouncement() }
                let left = state.announcements.limit(of: project).subtracting(
                    total.value.combined(with: Holdings(), max))
                mark.set(new.combined(with: left) { $0 + $1 / 4096 })
            }
        }
        return ProjectTally(report: report, total: { total.value }, isOutdated: isOutdated)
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
            let keepsFloors = !isOwned && state.ignoredCount == 0
            var hasFloors = false
            for (project, new) in counts {
                let hasChanged = state.update(project, in: shard) { own, total in
                    let old = exchange(&own.counted, with: new)
                    if keepsFloors, own.floorLifetime > 0, new.combined(with: own.floor, max) != new {
                        own.floorLifetime -= 1
                        hasFloors = true
                    } else {
                        own.floor = Holdings()
                    }
                    own.set(new, within: &total)
                    total.counted += new.subtracting(old)
                    if new != old { own.version = version }
                    return new != old
                }
                if hasChanged { state.shards[shard]?.version = version }
            }
            if hasFloors { state.shards[shard]?.stamp = nil }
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

// MARK: Announcements

extension QuotaUsage {
    func setPeerCount(_ count: Int) {
        state.withLock { $0.announcements.peerCount = count }
        hasPeers.store(count > 0, ordering: .relaxed)
    }

    /// Whether the project's writes must wait.
    @inline(__always)
    func isAnnouncing(_ project: @autoclosure () -> String) -> Bool {
        isAnyAnnouncing.load(ordering: .relaxed) && state.withLock { $0.announcements.holdsBack(project()) }
    }

    func beginAnnouncement() -> HoldingsChanges { ownHoldings(of: state.withLock { $0.announcements.begin() }) }

    func endAnnouncement() {
        state.withLock { isAnyAnnouncing.store($0.announcements.end(), ordering: .relaxed) }
    }

    func stopAnnouncing() {
        state.withLock { $0.announcements = Announcements() }
    }

    /// Takes in another node's announcement, or its response to one.
    func hear(_ changes: HoldingsChanges) {
        state.withLock { state in
            for part in changes.parts where state.ignoredCount == 0 && state.shards[part.shard]?.ownedSince == nil {
                for (project, holdings) in part.projects {
                    // The owner's count takes up to three seconds to arrive and be counted.
                    state.update(project, in: part.shard) { own, _ in (own.floor, own.floorLifetime) = (holdings, 3) }
                    if state.change(project, in: part.shard, { _ in }) { requestAnnouncement() }
                }
                state.shards[part.shard]?.stamp = nil
            }
        }
    }

    /// What the projects have in this node's own shards right now.
    func ownHoldings(of projects: Set<String>) -> HoldingsChanges {
        state.withLock { state in
            var changes = HoldingsChanges(cursor: .start)
            for (number, shard) in state.shards where shard.ownedSince != nil {
                var part = HoldingsChanges.Part(shard: number, isComplete: false)
                for project in projects { part.projects[project] = shard.projects[project]?.current }
                if !part.projects.isEmpty { changes.parts.append(part) }
            }
            return changes
        }
    }

    /// Precondition: called under the lock.
    private func requestAnnouncement() {
        isAnyAnnouncing.store(true, ordering: .relaxed)
        announcementsDue.continuation.yield()
    }
}

extension Holdings {
    fileprivate func fits(in other: Holdings) -> Bool { entries <= other.entries && storedBytes <= other.storedBytes }
}
