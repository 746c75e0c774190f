import Admission

extension RateTable {
    func decide(_ claims: [RateClaim], now: MonotonicTime) -> CombinedRateDecision { decide(claims.span, now: now) }
}
