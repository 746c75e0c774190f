/// Allows `requests` in each `period` in the long run, and up to `burst` at once.
///
/// The algorithm is GCRA, the generic cell rate algorithm of ATM networks (ITU-T I.371). Each identity has one number,
/// its *theoretical arrival time*. It is in the past for an idle identity, and each unit of cost moves it ahead by
/// `interval`. Requests are allowed while it stays within `tolerance` of now. That equals a token bucket of `burst`
/// tokens that fills continuously, but takes one word and no work between requests.
package struct RateLimit: Hashable, Sendable {
    package let requests: Int
    package let period: Duration
    package let burst: Int
    /// Nanoseconds between two units of cost at full rate. Rounded up, so the limit is never exceeded, and less than
    /// 0.1 % below it.
    package let interval: UInt64
    /// How far ahead of now the arrival time may be, in nanoseconds: `burst` intervals.
    let tolerance: UInt64

    package static let requestsAccepted = 1...1_000_000_000
    package static let periodAccepted = Duration.seconds(1)...Duration.seconds(31 * 86400)
    package static let burstAccepted = 1...1_000_000
    /// The smallest interval. With a smaller one, rounding to nanoseconds would matter.
    package static let intervalNanosecondsMin: UInt64 = 1000
    /// The longest time until an empty bucket is full again, and so the longest time that an identity is remembered.
    package static let toleranceMax = Duration.seconds(31 * 86400)

    /// - Parameter burst: `requests` if nil
    package init(requests: Int, per period: Duration, burst: Int? = nil) throws(RateLimitProblem) {
        let burst = burst ?? min(requests, Self.burstAccepted.upperBound)
        guard Self.requestsAccepted.contains(requests) else { throw .requests }
        guard Self.periodAccepted.contains(period) else { throw .period }
        guard Self.burstAccepted.contains(burst) else { throw .burst }
        let (quotient, remainder) = period.wholeNanoseconds.quotientAndRemainder(dividingBy: UInt64(requests))
        interval = quotient + (remainder == 0 ? 0 : 1)
        guard quotient >= Self.intervalNanosecondsMin else { throw .tooFast }
        let (tolerance, overflow) = interval.multipliedReportingOverflow(by: UInt64(burst))
        guard !overflow, tolerance <= Self.toleranceMax.wholeNanoseconds + UInt64(burst) else {
            throw .burstLastsTooLong
        }
        self.tolerance = tolerance
        self.requests = requests
        self.period = period
        self.burst = burst
    }
}

/// Why a limit is invalid.
package enum RateLimitProblem: Error, Hashable, Sendable {
    case requests, period, burst, tooFast, burstLastsTooLong
}

extension RateLimit {
    /// Decides about a request of an identity with the theoretical arrival time `arrival`, and returns the next one.
    /// Only an allowed request changes it: a refused one costs nothing.
    ///
    /// This is exact: after a refusal the same request is allowed `retryAfter` later if no other one was, and not a
    /// nanosecond earlier.
    func evaluate(arrival: UInt64, cost: Int, now: MonotonicTime) -> (decision: RateDecision, arrival: UInt64) {
        precondition(cost >= 0, "the cost of a request can't be negative")
        let now = now.nanoseconds
        let base = max(arrival, now)
        guard cost <= burst else {
            return (decision(.exceedsBurst, debt: base - now), arrival)
        }
        let next = base + UInt64(cost) * interval
        let debt = next - now
        guard debt <= tolerance || cost == 0 else {
            return (decision(.denied(retryAfterNanoseconds: debt - tolerance), debt: base - now), arrival)
        }
        return (decision(.allowed, debt: debt), cost == 0 ? arrival : next)
    }

    private func decision(_ verdict: RateDecision.Verdict, debt: UInt64) -> RateDecision {
        // The debt exceeds the tolerance only if it is from a more generous limit.
        let left = debt < tolerance ? tolerance - debt : 0
        return RateDecision(
            verdict: verdict, burst: burst, remaining: Int(left / interval), untilFullNanoseconds: debt)
    }

    /// Decides as if the burst were only `depth`.
    func evaluate(arrival: UInt64, cost: Int, depth: Int, now: MonotonicTime) -> RateDecision {
        let debt = now.nanoseconds(until: arrival)
        let next = debt + UInt64(min(cost, burst)) * interval
        let allowed = UInt64(min(depth, burst)) * interval
        return next <= allowed
            ? decision(.allowed, debt: next) : decision(.denied(retryAfterNanoseconds: next - allowed), debt: debt)
    }

    /// Gives back the cost of an allowed request.
    func givingBack(_ cost: Int, arrival: UInt64) -> UInt64 {
        let taken = UInt64(cost) * interval
        return arrival > taken ? arrival - taken : 0
    }
}
