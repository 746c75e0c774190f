internal import Synchronization

extension RateTable {
    /// A part of the table with its own lock.
    final class Segment: Sendable {
        /// The places that an identity may have: 384 bytes, six cache lines.
        static let bucketSize = 16

        private let places: Mutex<Places>

        /// - Parameter capacity: a power of two, at least `bucketSize`
        init(capacity: Int) { places = Mutex(Places(capacity: capacity)) }

        func decide(_ identity: RateIdentity, _ limit: RateLimit, cost: Int, now: MonotonicTime) -> RateDecision {
            places.withLock { places in
                let index = places.index(of: identity)
                let (decision, arrival) = limit.evaluate(
                    arrival: places.arrival(at: index.own), cost: cost, now: now)
                if decision.isAllowed, cost > 0 {
                    places.set(identity, arrival: arrival, at: index, now: now)
                }
                return decision
            }
        }

        func preview(_ identity: RateIdentity, _ limit: RateLimit, cost: Int, now: MonotonicTime) -> RateDecision {
            places.withLock { places in
                let own = places.index(of: identity).own
                return limit.evaluate(arrival: places.arrival(at: own), cost: cost, now: now).decision
            }
        }

        func giveBack(_ identity: RateIdentity, _ limit: RateLimit, cost: Int) {
            places.withLock { places in
                guard let own = places.index(of: identity).own else { return }
                places.all[own].arrival = limit.givingBack(cost, arrival: places.all[own].arrival)
            }
        }

        func withArrival<Result: Sendable>(
            of identity: RateIdentity, now: MonotonicTime, _ body: (inout UInt64) -> Result
        ) -> Result {
            places.withLock { places in
                let index = places.index(of: identity)
                var arrival = places.arrival(at: index.own)
                let result = body(&arrival)
                if index.own != nil || arrival > now.nanoseconds {
                    places.set(identity, arrival: arrival, at: index, now: now)
                }
                return result
            }
        }

        func forget(_ identity: RateIdentity) {
            places.withLock { places in
                if let own = places.index(of: identity).own { places.all[own].arrival = 0 }
            }
        }

        var displacedCount: UInt64 { places.withLock { $0.displacedCount } }

        func liveCount(now: MonotonicTime) -> Int {
            places.withLock { places in places.all.count { $0.arrival > now.nanoseconds } }
        }
    }

    private struct Place {
        var identity = RateIdentity(high: 0, low: 0)
        /// 0 in a place that was never used, which makes it free.
        var arrival: UInt64 = 0
    }

    /// Invariant: a bucket has each identity at most once.
    private struct Places {
        var all: [Place]
        var displacedCount: UInt64 = 0

        init(capacity: Int) { all = [Place](repeating: Place(), count: capacity) }

        /// The place of the identity, and the one that it would get: the place that has been free for the longest time,
        /// or else the one that will be free first.
        func index(of identity: RateIdentity) -> (own: Int?, soonest: Int) {
            let buckets = all.count / Segment.bucketSize
            let start = (Int(truncatingIfNeeded: identity.low >> 16) & (buckets - 1)) * Segment.bucketSize
            var soonest = start
            for index in start..<start + Segment.bucketSize {
                if all[index].identity == identity { return (index, index) }
                if all[index].arrival < all[soonest].arrival { soonest = index }
            }
            return (nil, soonest)
        }

        func arrival(at index: Int?) -> UInt64 { index.map { all[$0].arrival } ?? 0 }

        mutating func set(
            _ identity: RateIdentity, arrival: UInt64, at index: (own: Int?, soonest: Int), now: MonotonicTime
        ) {
            if index.own == nil, all[index.soonest].arrival > now.nanoseconds { displacedCount += 1 }
            all[index.soonest] = Place(identity: identity, arrival: arrival)
        }
    }
}
