/// The cost of a request under one of its limits: those of its key, project, user and address.
package struct RateClaim: Hashable, Sendable {
    /// The maximum of claims for one request.
    package static let countMax = 8

    package var identity: RateIdentity
    package var limit: RateLimit
    package var cost: Int

    package init(_ identity: RateIdentity, _ limit: RateLimit, cost: Int = 1) {
        self.identity = identity
        self.limit = limit
        self.cost = cost
    }
}

/// The decision about a request with several limits.
package struct CombinedRateDecision: Hashable, Sendable {
    /// The index of the claim to tell the client about. If the request is refused, it is the one that refuses it, and
    /// of several the one with the longest wait. Otherwise it is the tightest: the one with the least remaining, and of
    /// those the one that takes longest to be full again.
    package var claim: Int
    /// The decision of that claim, which is also the decision about the request.
    package var decision: RateDecision

    package var isAllowed: Bool { decision.isAllowed }
}

extension RateTable {
    /// Decides about several claims at once, all or nothing: if one is refused, none of the limits is charged.
    ///
    /// All claims are checked before the first one is charged, so a flood of requests that one limit refuses doesn't
    /// touch the others, not even for a moment. Only if another thread takes the last tokens in between, the charged
    /// claims are given back; a third thread may have found a little too few in the meantime.
    ///
    /// - Parameter claims: 1 to `RateClaim.countMax`. Several may have the same identity
    package func decide(_ claims: Span<RateClaim>, now: MonotonicTime) -> CombinedRateDecision {
        precondition(1...RateClaim.countMax ~= claims.count, "a request has 1 to 8 claims")
        if claims.count == 1 { return take(claims, now: now) }
        var worst: CombinedRateDecision?
        for index in claims.indices {
            let decision = preview(claims[index].identity, claims[index].limit, cost: claims[index].cost, now: now)
            if !decision.isAllowed, worst.map({ decision.isWorse(than: $0.decision) }) ?? true {
                worst = CombinedRateDecision(claim: index, decision: decision)
            }
        }
        return worst ?? take(claims, now: now)
    }

    private func take(_ claims: Span<RateClaim>, now: MonotonicTime) -> CombinedRateDecision {
        var tightest: CombinedRateDecision?
        for index in claims.indices {
            let claim = claims[index]
            let decision = decide(claim.identity, claim.limit, cost: claim.cost, now: now)
            guard decision.isAllowed else {
                for taken in 0..<index {
                    giveBack(claims[taken].identity, claims[taken].limit, cost: claims[taken].cost)
                }
                return CombinedRateDecision(claim: index, decision: decision)
            }
            if tightest.map({ decision.isTighter(than: $0.decision) }) ?? true {
                tightest = CombinedRateDecision(claim: index, decision: decision)
            }
        }
        return tightest!
    }
}

extension RateDecision {
    func isWorse(than other: RateDecision) -> Bool {
        switch (verdict, other.verdict) {
        case (.denied(let wait), .denied(let otherWait)): wait > otherWait
        case (.allowed, .allowed): isTighter(than: other)
        default: severity > other.severity
        }
    }

    private var severity: Int {
        switch verdict {
        case .allowed: 0
        case .denied: 1
        case .exceedsBurst: 2
        }
    }
}
