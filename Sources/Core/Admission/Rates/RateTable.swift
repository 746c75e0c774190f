internal import Synchronization

/// Identifies what is limited: a hash of the subject (a user of a project, an address) and of the limit. The caller
/// makes it with a secret key; otherwise clients could choose whose place they take.
package struct RateIdentity: Hashable, Sendable {
    package let high: UInt64
    package let low: UInt64
    /// A hash of the project that pays for the place, or 0. Equality ignores it, since older nodes don't send it.
    package var owner: UInt16 = 0

    package init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// - Parameter hash: 64 bits. Among a million identities, two share a place and a limit with a probability of 1 in
    ///   40 million
    package init(_ hash: UInt64) {
        // Segment and bucket come from different words.
        self.init(high: hash, low: hash &* 0x9E37_79B9_7F4A_7C15)
    }

    package static func == (left: Self, right: Self) -> Bool { left.high == right.high && left.low == right.low }

    package func hash(into hasher: inout Hasher) { hasher.combine(high ^ low) }
}

/// The rates of many identities in a fixed amount of memory: 26 bytes for each of `capacity`, without later allocations
/// or cleaning.
///
/// An identity gets one of 16 places, its *bucket*. Once the arrival time in a place has passed, the identity has its
/// full burst again, as if it were new, so the place is free. Each segment of buckets has its own lock; a decision
/// holds one of them while it examines 16 places.
///
/// **When a bucket is full** of identities in debt, the owner with the most places gives up the one with the smallest
/// debt, which would have been forgotten first. No request is refused for lack of room. The displaced identity gets its full
/// burst too early; those with the largest debts, which limits are meant for, stay. `displacedCount` counts these
/// cases: a table with twice as many places as there are identities in debt displaces about 1 in 1000, one with four
/// times as many practically none.
package final class RateTable: Sendable {
    package static let capacityAccepted = 16...(1 << 24)
    package static let segmentCountAccepted = 1...1024

    /// The number of places.
    package let capacity: Int
    private let segments: [Segment]

    /// Both numbers are rounded up to powers of two and clamped to the accepted range.
    /// - Parameter segmentCount: several times the number of threads
    package init(capacity: Int, segmentCount: Int = 64) {
        let capacity = Self.capacityAccepted.clamping(capacity).roundedUpToPowerOfTwo
        let segmentCount = min(
            Self.segmentCountAccepted.clamping(segmentCount).roundedUpToPowerOfTwo, capacity / Segment.bucketSize)
        self.capacity = capacity
        let (memory, size) = (Memory(capacity: capacity), capacity / segmentCount)
        segments = (0..<segmentCount).map { Segment($0 * size..<($0 + 1) * size, of: memory) }
    }

    /// - Parameter cost: n for a batch of n updates. 0 only asks, and is always allowed
    package func decide(
        _ identity: RateIdentity, _ limit: RateLimit, cost: Int = 1, now: MonotonicTime
    ) -> RateDecision {
        segment(of: identity).places.withLock { places in
            let index = places.index(of: identity)
            let (decision, arrival) = limit.evaluate(arrival: places.arrival(at: index.own), cost: cost, now: now)
            if decision.isAllowed, cost > 0 { places.set(identity, arrival: arrival, at: index, now: now) }
            return decision
        }
    }

    /// Returns what `decide` would return, without a change.
    package func preview(
        _ identity: RateIdentity, _ limit: RateLimit, cost: Int = 1, now: MonotonicTime
    ) -> RateDecision {
        let arrival = segment(of: identity).places.withLock { $0.arrival(at: $0.index(of: identity).own) }
        return limit.evaluate(arrival: arrival, cost: cost, now: now).decision
    }

    /// Decides about a claim that may use only `depth` of its burst.
    package func draw(_ claim: RateClaim, depth: Int, charges: Bool = true, now: MonotonicTime) -> RateDecision {
        withArrival(of: claim.identity, now: now) { arrival in
            let decision = claim.limit.evaluate(arrival: arrival, cost: claim.cost, depth: depth, now: now)
            if charges, decision.isAllowed { arrival = now.nanoseconds + decision.untilFullNanoseconds }
            return decision
        }
    }

    /// Gives back the cost of an allowed request that was not executed after all.
    package func giveBack(_ identity: RateIdentity, _ limit: RateLimit, cost: Int = 1) {
        withArrival(of: identity, now: MonotonicTime(nanoseconds: 0)) { $0 = limit.givingBack(cost, arrival: $0) }
    }

    /// Gives the identity its full burst again. For a change of limits: otherwise debts under the old limit would count
    /// under the new one.
    package func forget(_ identity: RateIdentity) {
        withArrival(of: identity, now: MonotonicTime(nanoseconds: 0)) { $0 = 0 }
    }

    /// Lets `body` read and change the identity's arrival time.
    func withArrival<Result: Sendable>(of identity: RateIdentity, now: MonotonicTime, _ body: (inout UInt64) -> Result)
        -> Result
    {
        segment(of: identity).places.withLock { places in
            let index = places.index(of: identity)
            var arrival = places.arrival(at: index.own)
            let result = body(&arrival)
            if index.own != nil || arrival > now.nanoseconds {
                places.set(identity, arrival: arrival, at: index, now: now)
            }
            return result
        }
    }

    /// How often an identity in debt has lost its place since the start.
    package var displacedCount: UInt64 { segments.reduce(0) { $0 + $1.places.withLock { $0.displacedCount } } }

    /// The number of identities in debt. Examines every place, one segment after the other: for a gauge, not for a
    /// request.
    package func liveCount(now: MonotonicTime) -> Int {
        segments.reduce(0) { $0 + $1.places.withLock { $0.all.count { $0.arrival > now.nanoseconds } } }
    }

    private func segment(of identity: RateIdentity) -> Segment {
        segments[Int(truncatingIfNeeded: identity.high) & (segments.count - 1)]
    }
}

extension ClosedRange {
    func clamping(_ value: Bound) -> Bound { Swift.min(Swift.max(value, lowerBound), upperBound) }
}

extension Int {
    fileprivate var roundedUpToPowerOfTwo: Int { self <= 1 ? 1 : 1 << (Int.bitWidth - (self - 1).leadingZeroBitCount) }
}
