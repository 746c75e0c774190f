/// The result for a request that waited for a coordinator.
package struct LimitOutcome: Hashable, Sendable {
    package var waiter: UInt64
    /// How many requests or slots were admitted.
    package var count: Int
    /// Nil for slots. A refusal unless all requests were admitted.
    package var decision: RateDecision?
}

/// A node's part in one limit, with the requests that wait for it.
///
/// Invariant: at most one report is in flight, so the coordinator sees them in order.
struct LimitShare: Sendable {
    /// Nil for a limit on slots.
    var rate: RateReplica?
    var slots = (max: 0, held: 0)
    var waiters: [(id: UInt64, wanted: Int)] = []
    /// Whether another report is needed, after any that is in flight.
    var isDue = false
    /// How many waiters the report in flight asks for.
    private var askedCount: Int?

    var isInFlight: Bool { askedCount != nil }
    /// Whether the coordinator knows everything that this share does.
    var isSettled: Bool { !isDue && !isInFlight && slots.held == 0 && rate?.unreported ?? 0 == 0 }

    mutating func report(as identity: RateIdentity, now: MonotonicTime) -> LimitReport {
        (isDue, askedCount) = (false, waiters.count)
        let usage = rate?.report(now: now) ?? .slots(max: slots.max, held: slots.held)
        return LimitReport(identity, usage, wanted: waiters.reduce(0) { $0 + $1.wanted })
    }

    mutating func reportFailed() {
        (isDue, askedCount) = (true, nil)
        rate?.reportFailed()
    }

    mutating func apply(_ grant: LimitGrant, now: MonotonicTime) -> [LimitOutcome] {
        let asked = askedCount.take() ?? 0
        if rate == nil { slots.held += grant.count } else { rate?.apply(grant, now: now) }
        var left = grant.count
        var outcomes: [LimitOutcome] = []
        for (index, waiter) in waiters.enumerated() {
            // Those that came after the report may fit into the new credit.
            guard let count = index < asked ? min(left, waiter.wanted) : rate?.available(waiter.wanted, now: now)
            else { break }
            if index < asked { left -= count } else { rate?.charge(count, now: now) }
            let decision = count < waiter.wanted ? rate?.refusal(now: now) : rate?.state(now: now)
            outcomes.append(LimitOutcome(waiter: waiter.id, count: count, decision: decision))
        }
        waiters.removeFirst(outcomes.count)
        if let rate { isDue = !waiters.isEmpty || rate.isReportDue }
        return outcomes
    }
}
