/// The decision about a request, with the figures for the client.
package struct RateDecision: Hashable, Sendable {
    package enum Verdict: Hashable, Sendable {
        case allowed
        /// The same request will be allowed after this time, if no other one is until then.
        case denied(retryAfterNanoseconds: UInt64)
        /// The request costs more than the burst. Waiting doesn't help, but a smaller batch does.
        case exceedsBurst
    }

    package var verdict: Verdict
    /// The size of a full burst.
    package var burst: Int
    /// The rest of the burst, after this request if it is allowed.
    package var remaining: Int
    /// The time until the burst is full again, without further requests.
    package var untilFullNanoseconds: UInt64

    package var isAllowed: Bool { verdict == .allowed }

    /// Nil if the request is allowed, or never will be.
    package var retryAfter: Duration? {
        guard case .denied(let nanoseconds) = verdict else { return nil }
        return .nanoseconds(Int64(clamping: nanoseconds))
    }

    /// Whether the client should rather be told about this decision than about `other`.
    func isTighter(than other: RateDecision) -> Bool {
        if remaining != other.remaining { return remaining < other.remaining }
        return untilFullNanoseconds > other.untilFullNanoseconds
    }
}
