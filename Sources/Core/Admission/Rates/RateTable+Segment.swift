internal import Leaderboards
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
        var identity: (high: UInt64, low: UInt64) = (0, 0)
        /// 0 in a place that was never used, which makes it free.
        var arrival: UInt64 = 0
    }

    /// Invariant: a bucket has each identity at most once.
    struct Places {
        var all: [Place]
        var displacedCount: UInt64 = 0

        /// Beside the places, which they would pad to 32 bytes.
        private var owners: [UInt16]

        init(capacity: Int) {
            all = [Place](repeating: Place(), count: capacity)
            owners = [UInt16](repeating: 0, count: capacity)
        }

        /// The place of the identity, and the one that it would get: the place that has been free for the longest time,
        /// or else the one that will be free first.
        func index(of identity: RateIdentity) -> (own: Int?, soonest: Int) {
            let buckets = all.count / Segment.bucketSize
            let start = (Int(truncatingIfNeeded: identity.low >> 16) & (buckets - 1)) * Segment.bucketSize
            var soonest = start
            for index in start..<start + Segment.bucketSize {
                if all[index].identity == (identity.high, identity.low) { return (index, index) }
                if all[index].arrival < all[soonest].arrival { soonest = index }
            }
            return (nil, soonest)
        }

        func arrival(at index: Int?) -> UInt64 { index.map { all[$0].arrival } ?? 0 }

        mutating func set(
            _ identity: RateIdentity, arrival: UInt64, at index: (own: Int?, soonest: Int), now: MonotonicTime
        ) {
            var place = index.soonest
            if index.own == nil, all[place].arrival > now.nanoseconds {
                displacedCount += 1
                let start = place - place % Segment.bucketSize
                place = FairShare.victim(
                    among: start..<start + Segment.bucketSize, of: identity.owner, owner: { owners[$0] },
                    order: { all[$0].arrival })
            }
            all[place] = Place(identity: (identity.high, identity.low), arrival: arrival)
            owners[place] = identity.owner
        }
    }
}
