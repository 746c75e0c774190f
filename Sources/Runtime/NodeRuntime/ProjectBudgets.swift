import ShardEngine
package import ShardModel
internal import Synchronization

/// The plans of projects. Asked about once a second for each project, and when a project begins.
package protocol ProjectLimits: Sendable {
    func limits(of project: String) -> PlanLimits
}

/// The unused part of each project's plan, counted over all shards about once a second.
///
/// Between two counts each shard knows what was left, and what it has used of that itself. So a project that writes to
/// several shards at once can exceed its limit by what it creates within about a second, and never by more than what
/// was left, once for each further shard. After the next count it can create nothing more.
final class ProjectBudgets: Sendable {
    private let plans: (any ProjectLimits)?
    private let budgets = Mutex<[String: Budget]>([:])

    init(_ plans: (any ProjectLimits)?) { self.plans = plans }

    /// Whether there are no limits.
    var isUnlimited: Bool { plans == nil }

    /// Nil if there is no limit.
    func budget(of project: String) -> Budget? {
        guard let plans else { return nil }
        return budgets.withLock { $0[project] } ?? Budget(plans.limits(of: project))
    }

    /// Stores new counts. Returns the budgets that follow from them.
    func update(_ holdings: [String: Holdings]) -> [String: Budget] {
        guard let plans else { return [:] }
        var updated: [String: Budget] = [:]
        for (project, used) in holdings { updated[project] = Budget(plans.limits(of: project), used: used) }
        budgets.withLock { [updated] in $0 = updated }
        return updated
    }
}

extension ProjectBudgets {
    /// Applies the budgets to a shard that was just loaded.
    func limit(_ shard: Shard) {
        if isUnlimited { return }
        shard.budgets = { self.budget(of: $0) }
        shard.setBudgets { self.budget(of: $0) }
    }
}

extension Housekeeping {
    /// Counts what projects have, and tells the shards what is left of the plans.
    func countHoldings() async {
        guard !environment.budgets.isUnlimited else { return }
        var sums: [String: Holdings] = [:]
        for shard in shards {
            for (project, holdings) in await shard.holdings { sums[project, default: Holdings()] += holdings }
        }
        let budgets = environment.budgets.update(sums)
        for shard in shards { await shard.setBudgets(budgets) }
    }
}

extension ShardActor {
    var holdings: [(project: String, holdings: Holdings)] { state.isLent || modulus == nil ? [] : shard.holdings }

    func setBudgets(_ budgets: [String: Budget]) {
        if state.isLent { return }
        shard.setBudgets { project in budgets[project] ?? environment.budgets.budget(of: project) }
    }
}
