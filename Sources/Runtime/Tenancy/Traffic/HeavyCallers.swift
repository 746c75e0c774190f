internal import Admission
internal import Leaderboards

/// Finds the heaviest of any number of callers in fixed memory: a variant of the Misra–Gries summary for each of 32 buckets.
///
/// A newcomer to a full bucket wears down its lightest place, and takes it once that is used up.
/// Invariant: a place counts only what its present caller has sent, so nobody is blamed for another's traffic.
struct HeavyCallers: Sendable {
    private struct Place {
        var hash: UInt64 = 0
        var credit = 0
        var counts = TrafficReport.Counts()
        var lastAt = Timestamp(milliseconds: 0)
    }

    enum Name: Sendable {
        /// Shares the storage of the caller's ID.
        case player([UInt8])
        case address(IPAddress)
    }

    private static var bucketSize: Int { 4 }
    private static var bucketCount: Int { 32 }

    /// Keeps clients from choosing their bucket.
    private let seed: UInt64
    /// Both are empty until the first caller.
    private var places: [Place] = []
    private var names: [Name?] = []

    init(seed: UInt64 = .random(in: 0 ... .max)) { self.seed = seed }

    @inline(__always)
    mutating func add(_ counts: TrafficReport.Counts, for name: Name, at now: Timestamp) {
        if places.isEmpty { allocate() }
        let (hash, weight) = (hash(of: name), counts.weight)
        let start = Int(hash % UInt64(Self.bucketCount)) * Self.bucketSize
        let taken = places.withUnsafeMutableBufferPointer { places -> Int? in
            var lightest = start
            for index in start..<start + Self.bucketSize {
                if places[index].hash == hash {
                    places[index].credit &+= weight
                    places[index].counts.add(counts)
                    places[index].lastAt = now
                    return nil
                }
                if places[index].credit < places[lightest].credit { lightest = index }
            }
            places[lightest].credit &-= weight
            guard places[lightest].credit < 0 else { return nil }
            places[lightest] = Place(hash: hash, credit: weight, counts: counts, lastAt: now)
            return lightest
        }
        if let taken { names[taken] = name }
    }

    var rows: [TrafficReport.Row] {
        zip(names, places).compactMap { name, place in
            let bytes: [UInt8]
            switch name {
            case nil: return nil
            case .player(let id): bytes = id
            case .address(let address): bytes = Array((address.description + (address.isV4 ? "" : "/48")).utf8)
            }
            return TrafficReport.Row(name: bytes, counts: place.counts, lastAt: place.lastAt)
        }
    }

    @inline(never)
    private mutating func allocate() {
        places = Array(repeating: Place(), count: Self.bucketCount * Self.bucketSize)
        names = Array(repeating: nil, count: places.count)
    }

    /// A folded multiplication for each word. `Hasher` would cost more than all the rest.
    @inline(__always)
    private func hash(of name: Name) -> UInt64 {
        let seed = seed
        func mix(_ hash: UInt64, _ word: UInt64) -> UInt64 {
            let product = (hash ^ word).multipliedFullWidth(by: seed ^ 0x9E37_79B9_7F4A_7C15)
            return product.high ^ product.low
        }
        switch name {
        case .address(let address): return mix(mix(seed, address.low), address.high)
        case .player(let id):
            return id.withUnsafeBytes { bytes in
                var (hash, offset) = (mix(seed, UInt64(bytes.count)), 0)
                while offset + 8 <= bytes.count {
                    hash = mix(hash, bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
                    offset += 8
                }
                for index in offset..<bytes.count { hash = mix(hash, UInt64(bytes[index])) }
                return hash
            }
        }
    }
}
