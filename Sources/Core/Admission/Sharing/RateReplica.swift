/// A node's copy of one rate of the cluster: the coordinator's last count, plus the node's own requests since.
///
/// The copy lacks the recent requests of other nodes. That is enough to refuse a request, but admitting one also needs
/// credit.
struct RateReplica: Sendable {
    private(set) var limit: RateLimit
    private(set) var arrival: UInt64 = 0
    private(set) var unreported = 0
    /// Requests in the report that is in flight.
    private var unconfirmed = 0
    private var confirmed: (arrival: UInt64, ledger: UInt64) = (0, 0)
    private var credit = 0
    private(set) var creditEnd = MonotonicTime(nanoseconds: 0)
    private var refusalEnd = MonotonicTime(nanoseconds: 0)
    private var reportedAt = MonotonicTime(nanoseconds: 0)

    init(_ limit: RateLimit) { self.limit = limit }

    /// Reporting at half of the credit renews it before a request has to wait.
    var isReportDue: Bool { unreported != 0 && (unreported < 0 || 2 * unreported >= credit) }

    /// Requests under a generous limit must not be charged at the price of a strict one.
    mutating func use(_ new: RateLimit) {
        if new != limit { (limit, credit, unreported, unconfirmed) = (new, 0, 0, 0) }
    }

    /// How many of these requests the limit admits; nil if only the coordinator can tell.
    func available(_ wanted: Int, now: MonotonicTime) -> Int? {
        let count = min(wanted, state(now: now).remaining)
        if count < wanted, refusalEnd <= now { return nil }
        return count == 0 || (now < creditEnd && unreported + max(0, unconfirmed) + count <= credit) ? count : nil
    }

    /// A guess at what the copy lacks: if this node has a surge that isn't confirmed yet, so have two others.
    func unseen(now: MonotonicTime) -> Int {
        let surge = min(unreported + unconfirmed, Int(now.nanoseconds(until: arrival) / limit.interval))
        return 2 * max(0, surge - limit.creditMax / 4)
    }

    /// A negative count is a refund.
    mutating func charge(_ count: Int, now: MonotonicTime) {
        arrival = limit.charging(count, arrival: arrival, now: now)
        unreported += count
    }

    func state(now: MonotonicTime) -> RateDecision { limit.evaluate(arrival: arrival, cost: 0, now: now).decision }

    func refusal(now: MonotonicTime) -> RateDecision {
        var decision = limit.evaluate(arrival: arrival, cost: 1, now: now).decision
        // A refund has made room since the coordinator refused.
        if decision.isAllowed { decision.verdict = .denied(retryAfterNanoseconds: 1) }
        return decision
    }

    mutating func report(now: MonotonicTime) -> LimitReport.Usage {
        (unconfirmed, unreported, reportedAt) = (unreported, 0, now)
        let known = RateDebt(nanoseconds: now.nanoseconds(until: confirmed.arrival), ledger: confirmed.ledger)
        return .rate(limit, used: unconfirmed, known: known)
    }

    mutating func reportFailed() { (unreported, unconfirmed) = (unreported + unconfirmed, 0) }

    mutating func apply(_ grant: LimitGrant, now: MonotonicTime) {
        confirmed = (now.nanoseconds + grant.debt.nanoseconds, grant.debt.ledger)
        arrival = limit.charging(unreported, arrival: confirmed.arrival, now: now)
        unconfirmed = 0
        credit = min(grant.credit, limit.creditMax)
        creditEnd = reportedAt.advanced(by: LimitTerms.credit)
        refusalEnd = now.advanced(by: LimitTerms.refusal)
    }
}
