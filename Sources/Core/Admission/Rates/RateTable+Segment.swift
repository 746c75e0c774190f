internal import CIntrinsics
internal import Leaderboards
internal import Synchronization

extension RateTable {
    /// A part of the table with its own lock.
    final class Segment: Sendable {
        /// The places that an identity may have: 384 bytes, six cache lines.
        static let bucketSize = 16

        let places: Mutex<Places>

        /// - Parameter range: its part of the memory: a power of two, at least `bucketSize`
        init(_ range: Range<Int>, of memory: Memory) { places = Mutex(Places(range, of: memory)) }
    }

    /// All places, as one block of zeros. The system provides its pages when they are first written, so a node with
    /// few callers neither fills nor holds the whole table.
    ///
    /// Sendable because each segment uses only its own part, under its lock.
    final class Memory: @unchecked Sendable {
        let places: UnsafeMutableBufferPointer<Place>
        let owners: UnsafeMutableBufferPointer<UInt16>

        init(capacity: Int) {
            let placeBytes = capacity * MemoryLayout<Place>.stride
            guard let start = intrinsic_allocate_zeros(placeBytes + 2 * capacity) else { fatalError("out of memory") }
            places = .init(start: start.bindMemory(to: Place.self, capacity: capacity), count: capacity)
            owners = .init(start: (start + placeBytes).bindMemory(to: UInt16.self, capacity: capacity), count: capacity)
        }

        deinit { intrinsic_free_zeros(places.baseAddress) }
    }

    struct Place {
        var identity: (high: UInt64, low: UInt64) = (0, 0)
        /// 0 in a place that was never used, which makes it free.
        var arrival: UInt64 = 0
    }

    /// Invariant: a bucket has each identity at most once.
    ///
    /// Sendable because only its segment's lock reaches it.
    struct Places: @unchecked Sendable {
        let all: UnsafeMutableBufferPointer<Place>
        var displacedCount: UInt64 = 0

        /// Beside the places, which they would pad to 32 bytes.
        private let owners: UnsafeMutableBufferPointer<UInt16>
        private let memory: Memory

        init(_ range: Range<Int>, of memory: Memory) {
            all = .init(rebasing: memory.places[range])
            owners = .init(rebasing: memory.owners[range])
            self.memory = memory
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
