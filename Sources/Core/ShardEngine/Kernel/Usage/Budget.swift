package import ShardModel

/// The limits of a project, and its known usage in all shards together.
package struct Budget: Hashable, Sendable {
    package var limits: PlanLimits
    package var used: Holdings

    package init(_ limits: PlanLimits, used: Holdings = Holdings()) {
        self.limits = limits
        self.used = used
        guard limits.isInGrace, !limits.isSoft else { return }
        // Raised rather than lifted, because a project can also get over its limit by a burst.
        if let limit = limits.entriesMax, used.entries > limit { self.limits.entriesMax = max(4 * limit, 100_000) }
        if let limit = limits.storedBytesMax, used.storedBytes > limit {
            self.limits.storedBytesMax = max(4 * limit, 100 << 20)
        }
        // Limits are raised only once.
        if self.limits != limits { self.limits.isInGrace = false }
    }
}

/// Records a project's number of leaderboards in one shard, unless its total in the node's shards would exceed `limit`.
package typealias LeaderboardCounter = @Sendable (_ project: String, _ count: Int, _ limit: Int) -> Bool

/// How much a project's holdings in one shard may grow. Not part of the shard's state: limits are checked before a
/// command becomes an operation, so a replay has the same result under any limits.
struct Allowance {
    private(set) var limits = PlanLimits()
    /// By the last count.
    private(set) var ceiling = Holdings(leaderboards: .max, entries: .max, storedBytes: .max)
    /// Why no leaderboard can be created, if a soft limit is reached.
    private(set) var excess: Refusal?
    /// Whether entries or stored bytes have a hard limit.
    private(set) var isCapped = false
    /// The project's holdings in other shards, by the last count.
    private(set) var elsewhere = Holdings()
    /// The ceiling by the running total when a step first needed it.
    private var live: (step: UInt64, ceiling: Holdings)?

    init() {}

    /// - Parameter own: the project's holdings in this shard
    init(_ budget: Budget, own: Holdings) {
        limits = budget.limits
        elsewhere = budget.used.combined(with: own) { max(0, $0 - $1) }
        ceiling.leaderboards = Self.ceiling(own.leaderboards, limits.leaderboardsMax, used: budget.used.leaderboards)
        if limits.isSoft {
            excess = Self.excess(budget)
            return
        }
        isCapped = hasSizeLimit
        ceiling = makeCeiling(own: own, used: budget.used)
    }

    /// Whether entries or stored bytes have a limit, hard or soft.
    var hasSizeLimit: Bool { limits.entriesMax != nil || limits.storedBytesMax != nil }

    mutating func lift() { (ceiling, limits.leaderboardsMax, isCapped) = (Allowance().ceiling, nil, false) }

    /// The ceiling by the running total. It stays the same during a step.
    mutating func ceiling(inStep step: UInt64, own: Holdings, _ tally: ProjectTally) -> Holdings {
        if let live, live.step == step { return live.ceiling }
        let current = makeCeiling(own: own, used: tally.total())
        live = (step, current)
        return current
    }

    private func makeCeiling(own: Holdings, used: Holdings) -> Holdings {
        Holdings(
            leaderboards: ceiling.leaderboards,
            entries: Self.ceiling(own.entries, limits.entriesMax, used: used.entries),
            storedBytes: Self.ceiling(own.storedBytes, limits.storedBytesMax, used: used.storedBytes))
    }

    private static func excess(_ budget: Budget) -> Refusal? {
        let (limits, used) = (budget.limits, budget.used)
        let all = [
            ("entries", limits.entriesMax, used.entries), ("stored bytes", limits.storedBytesMax, used.storedBytes),
            ("requests a month", limits.usedUpRequests, .max),
        ]
        for case (let what, let limit?, let count) in all where count >= limit {
            return .planLimit(what: "\(what) before new leaderboards are refused", limit: limit)
        }
        return nil
    }

    private static func ceiling(_ own: Int, _ limit: Int?, used: Int) -> Int {
        guard let limit else { return .max }
        let (sum, isBeyond) = own.addingReportingOverflow(limit - used)
        return isBeyond ? .max : sum
    }
}

extension UsageAccount {
    /// How far the holdings may grow in this step.
    @inline(__always)
    var ceiling: Holdings {
        guard allowance.isCapped, let tally else { return allowance.ceiling }
        return allowance.ceiling(inStep: residents.stepNumber, own: charged, tally)
    }

    /// The project's holdings in all shards, as far as they are known.
    var projectTotal: Holdings {
        var total = charged.combined(with: allowance.elsewhere, +)
        if let live = tally?.total() { (total.entries, total.storedBytes) = (live.entries, live.storedBytes) }
        return total
    }

    /// Whether the plan surely has room for this much more.
    @inline(__always)
    func admits(entries: Int, storedBytes: Int) -> Bool {
        let (ceiling, holdings) = (ceiling, charged)
        return holdings.entries <= ceiling.entries - entries
            && holdings.storedBytes <= ceiling.storedBytes - storedBytes
    }

    /// Older data starts to count in the middle of a step, long before the next budget arrives.
    private func beginGraceIfOver() {
        let used = charged.combined(with: allowance.elsewhere, +).combined(with: projectTotal, max)
        let budget = Budget(allowance.limits, used: used)
        if budget.limits != allowance.limits { allowance = Allowance(budget, own: charged) }
    }

    /// Throws if the plan has no room for this growth. Anything that doesn't grow is allowed, even above the limit.
    func require(_ growth: Holdings) throws(Refusal) {
        let fits = admits(entries: max(0, growth.entries), storedBytes: max(0, growth.storedBytes))
        if !fits, allowance.limits.isInGrace { beginGraceIfOver() }
        let ceiling = fits || tally?.isOutdated() != true ? ceiling : allowance.ceiling
        let (limits, holdings) = (allowance.limits, charged)
        if growth.leaderboards > 0, holdings.leaderboards > ceiling.leaderboards - growth.leaderboards {
            throw .planLimit(what: "leaderboards", limit: limits.leaderboardsMax ?? .max)
        }
        if growth.entries > 0, holdings.entries > ceiling.entries - growth.entries {
            throw .planLimit(what: "entries", limit: limits.entriesMax ?? .max)
        }
        if growth.storedBytes > 0, holdings.storedBytes > ceiling.storedBytes - growth.storedBytes {
            throw .planLimit(what: "stored bytes", limit: limits.storedBytesMax ?? .max)
        }
        try currentShare?.require(growth)
        currentShare?.requestedByteCount += max(growth.storedBytes, 0)
        if growth.leaderboards > 0, let limit = limits.leaderboardsMax,
            leaderboardCounter?(project, holdings.leaderboards + growth.leaderboards, limit) == false
        {
            throw .planLimit(what: "leaderboards", limit: limit)
        }
    }
}
