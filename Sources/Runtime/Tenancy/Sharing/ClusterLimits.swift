internal import Admission
internal import Leaderboards
internal import Synchronization

/// Rate limits, stream limits and single-use tickets that hold for a whole cluster (docs/internals/control-plane.md).
///
/// `LimitShares` and `LimitLedger` decide. This class suspends the requests that wait, and carries the reports.
package final class ClusterLimits: Sendable {
    struct State {
        var shares: LimitShares
        var waiters: [UInt64: CheckedContinuation<LimitOutcome, Never>] = [:]
        var lastWaiter: UInt64 = 0
        /// Nil unless `run` is running. This node then counts alone.
        var peers: (any LimitPeers)?
        /// The candidates that haven't failed.
        var coordinators: [UInt64] = []
        /// Nodes that are unreachable or of an older release.
        var failed: Set<UInt64> = []
        /// Whether all coordinators are being checked after a failure.
        var isProbing = false
    }

    let state: Mutex<State>
    let ledger: Mutex<LimitLedger>
    let clock: AccessClock
    let wakeUps = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))

    init(rates: RateTable, clock: AccessClock) {
        state = Mutex(State(shares: LimitShares(capacity: rates.capacity / 4)))
        ledger = Mutex(LimitLedger(id: .random(in: 1 ... .max), rates: rates))
        self.clock = clock
    }

    /// Charges requests from memory. Nil if the caller must use `acquire`.
    func take(_ claims: Span<RateClaim>, needsCredit: Bool = true) -> RateAllowance? {
        update { $0.shares.take(claims, needsCredit: needsCredit, now: $1) }
    }

    /// Charges as much of their common cost as all claims allow, asking coordinators where needed.
    func acquire(_ claims: [RateClaim]) async -> RateAllowance {
        var allowance = RateAllowance(count: claims[0].cost)
        var charges: [(claim: RateClaim, count: Int)] = []
        // The smallest burst comes first, so that one player's flood doesn't drain the project's limit.
        for index in claims.indices.sorted(by: { claims[$0].limit.burst < claims[$1].limit.burst })
        where allowance.count > 0 {
            let claim = RateClaim(claims[index].identity, claims[index].limit, cost: allowance.count)
            let (count, decision) = await acquire(claim)
            if let decision { allowance.add(claim: index, count: count, decision) }
            charges.append((claim, count))
        }
        for (claim, count) in charges where count > allowance.count {
            update { $0.shares.refund(count - allowance.count, to: claim, now: $1) }
        }
        return allowance
    }

    func acquire(_ claim: RateClaim) async -> (count: Int, decision: RateDecision?) {
        let claims = [claim]
        if let allowance = take(claims.span) { return (allowance.count, allowance.decision) }
        let outcome = await wait { $0.wait(for: claim, as: $1) }
        return (outcome.count, outcome.decision)
    }

    /// The decision about one request, without a charge.
    func preview(_ identity: RateIdentity, _ limit: RateLimit) async -> RateDecision {
        let claim = RateClaim(identity, limit, cost: 0)
        let known = update { $0.shares.preview(claim, now: $1) }
        if known.isCertain { return known.decision }
        _ = await wait { $0.wait(for: claim, as: $1) }
        return update { $0.shares.preview(claim, now: $1) }.decision
    }

    /// Nil if the cluster's nodes already hold `max` slots.
    func slot(of identity: RateIdentity, max: Int) async -> LimitSlot? {
        guard await wait({ $0.waitForSlot(of: identity, max: max, as: $1) }).count > 0 else { return nil }
        return LimitSlot { self.update { state, _ in state.shares.releaseSlot(of: identity) } }
    }

    /// The wait is bounded: each failed report removes a coordinator, and the last resort is this node.
    private func wait(_ enqueue: (inout LimitShares, UInt64) -> Void) async -> LimitOutcome {
        await withCheckedContinuation { continuation in
            update { state, _ in
                state.lastWaiter += 1
                let waiter = state.lastWaiter
                state.waiters[waiter] = continuation
                enqueue(&state.shares, waiter)
            }
        }
    }

    /// Changes the state, and has the reports sent that become due.
    func update<Result: Sendable>(_ body: (inout State, MonotonicTime) -> Result) -> Result {
        let (result, wakes, isAlone) = state.withLock { state in
            let hadReports = state.shares.hasReports
            let result = body(&state, clock.uptime())
            let hasReports = state.shares.hasReports
            return (result, hasReports && !hadReports, hasReports && state.peers == nil)
        }
        if isAlone {
            let reports = state.withLock { $0.shares.takeReports(now: clock.uptime()) }
            apply(answer(LimitReports(node: 0, reports: reports)), to: reports)
        } else if wakes {
            wakeUps.continuation.yield()
        }
        return result
    }

    func apply(_ grants: [LimitGrant], to reports: [LimitReport]) {
        let resumed = update { state, now in
            zip(grants, reports).flatMap { state.shares.apply($0, to: $1.identity, now: now) }
                .map { (state.waiters.removeValue(forKey: $0.waiter), $0) }
        }
        for (waiter, outcome) in resumed { waiter?.resume(returning: outcome) }
    }

    func answer(_ message: LimitReports) -> [LimitGrant] {
        ledger.withLock { ledger in
            let now = clock.uptime()
            return message.reports.map { ledger.answer($0, from: message.node, now: now) }
        }
    }
}

/// One of a limited number of concurrent things, such as open streams. It counts as long as this object lives.
package final class LimitSlot: Sendable {
    private let release: @Sendable () -> Void

    init(release: @escaping @Sendable () -> Void) { self.release = release }

    deinit { release() }
}
