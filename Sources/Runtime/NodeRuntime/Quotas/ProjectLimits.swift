import ClusterTopology
import Leaderboards
import ShardEngine
package import ShardModel

/// The plans of projects.
package protocol ProjectLimits: Sendable {
    func limits(of project: String) -> PlanLimits
    /// Differs after the limits of any project have changed.
    var revision: UInt64 { get }
}

extension ShardEnvironment {
    /// Applies the plans to a shard that was just loaded.
    func limit(_ shard: Shard) {
        guard quotas.plans != nil else { return }
        let (quotas, number) = (quotas, Int(shard.id.number))
        let isOutdated: @Sendable () -> Bool = { [weak table] in
            table.map { quotas.isOutdated(by: $0.layout) } ?? false
        }
        shard.quotas.countLeaderboards {
            quotas.reserve(leaderboards: $1, of: $0, in: number, limit: $2) || isOutdated()
        }
        shard.quotas.follow(
            budgets: { quotas.budget(of: $0) }, tallies: { quotas.tally(of: $0, in: number, isOutdated: isOutdated) })
        shard.quotas.setBudgets { quotas.budget(of: $0) }
    }
}

extension Housekeeping {
    /// Counts what projects have, and tells the shards what is left of the plans. That covers only the projects of shards
    /// that have changed, unless the plans have changed.
    ///
    /// Precondition: these are all shards, in order.
    func countUsage(of shards: [ShardActor], at stamps: [UsageStamp]) async {
        let quotas = environment.quotas
        guard quotas.plans != nil else { return }
        let due = quotas.beginCount(in: environment.table.layout, at: stamps).map { shards[$0] }
        var changed: [String: Budget] = [:]
        for project in Set(await due.inspect { $0.countUsage() }.joined()) {
            changed[project] = quotas.budget(of: project)
        }
        let isForAll = quotas.takePlanChange()
        guard isForAll || !changed.isEmpty else { return }
        _ = await shards.inspect { [changed] in $0.setBudgets(changed, andOthers: isForAll) }
    }
}

/// Differs after the quota usage of a shard may have changed.
struct UsageStamp: Equatable {
    let memory: ObjectIdentifier
    let record: UInt64
    let stepCount: UInt64
    let isLent: Bool
    let role: ShardRole
}

extension ShardActor {
    var usageStamp: UsageStamp {
        UsageStamp(
            memory: ObjectIdentifier(shard), record: tail.number, stepCount: stepCount, isLent: state.isLent, role: role
        )
    }

    /// Parks a task that is about to write, while other nodes are told of the project's growth.
    func outlastAnnouncement(of project: String) async {
        while environment.quotas.isAnnouncing(project) { await withCheckedContinuation { park(.task($0)) } }
    }

    /// Returns the projects whose totals may have changed.
    fileprivate func countUsage() -> [String] {
        let (quotas, number) = (environment.quotas, Int(id.number))
        if state.isLent, quotas.postponeCount(of: number) { return [] }
        if role == .vacant { return quotas.count(quotas.received(ofShard: number), of: number, isOwned: false) }
        let shares = state.isLent || modulus == nil ? [] : shard.quotas.holdings
        return quotas.count(shares, of: number, isOwned: role == .owner && !state.isLent)
    }

    fileprivate func setBudgets(_ changed: [String: Budget], andOthers: Bool) {
        if state.isLent { return environment.quotas.repeatForAll() }
        guard andOthers else { return shard.quotas.setBudgets(of: changed) }
        shard.quotas.setBudgets { changed[$0] ?? environment.quotas.budget(of: $0) }
    }
}

extension Node {
    /// Whether this node enforces quotas without having all shards in memory.
    package func lacksHoldings() async -> Bool {
        let roles = await environment.table.all.inspect { $0.role }
        return roles.contains(.owner) && roles.contains(.vacant)
    }

    package func holdingsChanges(after cursor: HoldingsCursor) -> HoldingsChanges {
        environment.quotas.changes(after: cursor)
    }

    package func apply(_ changes: HoldingsChanges) { environment.quotas.apply(changes) }

    /// Sets how many other nodes hear announcements. With none, no write waits for one.
    package func shareQuotas(withPeers count: Int) { environment.quotas.setPeerCount(count) }

    /// Sends announcements as they become due, until it is cancelled. `send` returns the other nodes' responses.
    package func announceHoldings(_ send: (HoldingsChanges) async -> [HoldingsChanges]) async {
        let quotas = environment.quotas
        for await _ in quotas.announcementsDue.stream {
            for response in await send(quotas.beginAnnouncement()) { quotas.hear(response) }
            quotas.endAnnouncement()
            _ = await environment.table.all.inspect { $0.retryParked() }
        }
        quotas.stopAnnouncing()
    }

    package func respond(toAnnouncement changes: HoldingsChanges) -> HoldingsChanges {
        environment.quotas.hear(changes)
        return environment.quotas.ownHoldings(of: Set(changes.parts.flatMap(\.projects.keys)))
    }
}
