internal import Synchronization

extension RateTable {
    /// A part of the table with its own lock.
    final class Segment: Sendable {
        /// The places that an identity may have: 384 bytes, six cache lines.
        static let bucketSize = 16

        let places: Mutex<Places>

        /// - Parameter capacity: a power of two, at least `bucketSize`
        init(capacity: Int) { places = Mutex(Places(capacity: capacity)) }

    }

    struct Place {
        var identity = RateIdentity(high: 0, low: 0)
        /// 0 in a place that was never used, which makes it free.
        var arrival: UInt64 = 0
    }

    /// Invariant: a bucket has each identity at most once.
    struct Places {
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
