internal import Leaderboards

/// How many of several equal requests their limits admit.
package struct RateAllowance: Hashable, Sendable {
    package private(set) var count: Int
    /// The index of the claim that refused the rest, or else of the tightest one.
    package private(set) var claim = 0
    /// Nil until a claim is added.
    package private(set) var decision: RateDecision?

    package init(count: Int) { self.count = count }

    package mutating func add(claim: Int, count: Int, _ new: RateDecision) {
        self.count = min(self.count, count)
        if decision.map(new.isWorse) ?? true { (self.claim, decision) = (claim, new) }
    }
}

/// A node's side of the limits of a cluster (docs/internals/control-plane.md).
///
/// Most requests are decided here at once. The caller sends `takeReports` to the coordinators, and passes the result of
/// each report to `apply` or `reportFailed`.
package struct LimitShares: Sendable {
    private var shares: [RateIdentity: LimitShare] = [:]
    /// The shares that are due and not in flight.
    private var due: [RateIdentity] = []
    /// The shares to report at the next tick.
    private var charged: [RateIdentity] = []
    private var nextSweep = MonotonicTime(nanoseconds: 0)
    private var owners: FairShare<UInt16>

    /// - Parameter capacity: beyond its owner's part of this number, a share is kept only while it has waiters, slots or
    ///   unreported requests
    package init(capacity: Int) { owners = FairShare(capacity: capacity, factor: 8) }

    package var count: Int { shares.count }
    package var hasReports: Bool { !due.isEmpty }

    /// Charges as much of their common cost as all claims allow. Nil, without a charge, if a coordinator must be asked.
    ///
    /// - Parameter needsCredit: false for work that is already done. The result is then never nil
    package mutating func take(_ claims: Span<RateClaim>, needsCredit: Bool = true, now: MonotonicTime)
        -> RateAllowance?
    {
        let wanted = claims[0].cost
        var count = wanted
        var isCertain = true
        var refusing: UInt = 0
        for index in claims.indices {
            let rate = replica(for: claims[index])
            guard let room = needsCredit ? rate.available(wanted, now: now) : rate.state(now: now).remaining else {
                isCertain = false
                continue
            }
            if room < count { (count, refusing) = (room, 0) }
            if room == count, room < wanted { refusing |= 1 << index }
        }
        guard isCertain || count == 0 else { return nil }
        var allowance = RateAllowance(count: count)
        for index in claims.indices {
            let rate = count > 0 ? charge(count, to: claims[index], now: now) : replica(for: claims[index])
            let refuses = refusing & (1 << index) != 0
            allowance.add(claim: index, count: count, refuses ? rate.refusal(now: now) : rate.state(now: now))
        }
        return allowance
    }

    /// The decision about one request by this node's copy, without a charge.
    package func preview(_ claim: RateClaim, now: MonotonicTime) -> (decision: RateDecision, isCertain: Bool) {
        let rate = replica(for: claim)
        let decision = claim.limit.evaluate(arrival: rate.arrival, cost: 1, now: now).decision
        return (decision, rate.available(1, now: now) != nil)
    }

    /// Decides about a claim that may use only `depth` of its burst, by this node's copy. It needs no credit, since
    /// the coordinator would grant requests in their order, whatever their depths.
    package mutating func draw(_ claim: RateClaim, depth: Int, charges: Bool = true, now: MonotonicTime) -> RateDecision
    {
        let rate = replica(for: claim)
        let depth = max(0, depth - rate.unseen(now: now))
        let decision = claim.limit.evaluate(arrival: rate.arrival, cost: claim.cost, depth: depth, now: now)
        if charges, decision.isAllowed, claim.cost > 0 { charge(claim.cost, to: claim, now: now) }
        return decision
    }

    package mutating func refund(_ count: Int, to claim: RateClaim, now: MonotonicTime) {
        charge(-count, to: claim, now: now)
    }

    /// Queues a request for the coordinator. With a cost of 0, it only refreshes the copy.
    package mutating func wait(for claim: RateClaim, as waiter: UInt64) {
        let rate = replica(for: claim)
        change(claim.identity) {
            ($0.rate, $0.isDue) = (rate, true)
            $0.waiters.append((waiter, claim.cost))
        }
    }

    package mutating func waitForSlot(of identity: RateIdentity, max: Int, as waiter: UInt64) {
        change(identity) {
            ($0.slots.max, $0.isDue) = (max, true)
            $0.waiters.append((waiter, 1))
        }
    }

    package mutating func releaseSlot(of identity: RateIdentity) {
        change(identity) {
            $0.slots.held -= 1
            $0.isDue = true
        }
    }

    // MARK: Reports

    package mutating func takeReports(now: MonotonicTime) -> [LimitReport] {
        exchange(&due, with: []).compactMap { shares[$0]?.report(as: $0, now: now) }
    }

    package mutating func apply(_ grant: LimitGrant, to identity: RateIdentity, now: MonotonicTime) -> [LimitOutcome] {
        let outcomes = change(identity) { $0.apply(grant, now: now) }
        if shares[identity]?.rate?.unreported ?? 0 != 0 { charged.append(identity) }
        if !owners.admits(0, for: identity.owner), shares[identity]?.isSettled == true { remove(identity) }
        return outcomes
    }

    /// Makes the report due again, for another coordinator.
    package mutating func reportFailed(of identity: RateIdentity) { change(identity) { $0.reportFailed() } }

    /// Call this every `LimitTerms.tick`.
    package mutating func tick(now: MonotonicTime) {
        for identity in exchange(&charged, with: []) where shares[identity]?.rate?.unreported ?? 0 != 0 {
            change(identity) { $0.isDue = true }
        }
        guard nextSweep <= now else { return }
        nextSweep = now.advanced(by: LimitTerms.sweep)
        // A debt is kept as the coordinator's backup, while there is room.
        let keepsDebts = shares.count < owners.capacity / 2
        let expired = identities { share in
            guard share.isSettled, let rate = share.rate else { return share.isSettled }
            return rate.creditEnd <= now && !(keepsDebts && rate.arrival > now.nanoseconds)
        }
        for identity in expired { remove(identity) }
        report { $0.slots.held > 0 }
    }

    /// Reports all debts and slots, so that new coordinators learn them.
    package mutating func coordinatorsChanged(now: MonotonicTime) {
        report { $0.slots.held > 0 || $0.rate?.arrival ?? 0 > now.nanoseconds }
    }

    private mutating func remove(_ identity: RateIdentity) {
        if let index = shares.index(forKey: identity) { owners.release(of: shares.remove(at: index).key.owner) }
    }

    private mutating func report(where isIncluded: (LimitShare) -> Bool) {
        for identity in identities(where: isIncluded) { change(identity) { $0.isDue = true } }
    }

    /// In any order, since limits are independent of each other.
    private func identities(where isIncluded: (LimitShare) -> Bool) -> [RateIdentity] {
        shares.compactMap { isIncluded($0.value) ? $0.key : nil }
    }

    private func replica(for claim: RateClaim) -> RateReplica {
        var rate = shares[claim.identity]?.rate ?? RateReplica(claim.limit)
        rate.use(claim.limit)
        return rate
    }

    @discardableResult
    private mutating func charge(_ count: Int, to claim: RateClaim, now: MonotonicTime) -> RateReplica {
        let rate = change(claim.identity) { share in
            var rate = share.rate ?? RateReplica(claim.limit)
            rate.use(claim.limit)
            rate.charge(count, now: now)
            share.rate = rate
            if rate.isReportDue { share.isDue = true }
            return rate
        }
        if rate.unreported == count { charged.append(claim.identity) }
        return rate
    }

    /// Changes a share, and lists it in `due` if that makes it ready to report.
    private mutating func change<Result>(_ identity: RateIdentity, _ body: (inout LimitShare) -> Result) -> Result {
        func run(on share: inout LimitShare) -> (Result, Bool) {
            let wasListed = share.isDue && !share.isInFlight
            let result = body(&share)
            return (result, !wasListed && share.isDue && !share.isInFlight)
        }
        let count = shares.count
        let (result, isReady) = run(on: &shares[identity, default: LimitShare()])
        if shares.count > count { owners.charge(to: identity.owner) }
        if isReady { due.append(identity) }
        return result
    }
}
