internal import Admission
internal import Synchronization

/// Counts the requests of a key or a project in the current interval.
final class TrafficCounter: Sendable {
    private let requests = Atomic<UInt64>(0)
    private let errors = Atomic<UInt64>(0)
    /// A bit for each possible country code. A known country takes a single read.
    private let words = InlineArray<15, Atomic<UInt64>> { _ in Atomic(0) }

    init() { precondition((CountryCode.indexCount + 63) / 64 == words.count) }

    /// Two relaxed additions. It doesn't matter which interval they fall into.
    func count(_ requests: Int, refused: Int) {
        self.requests.add(UInt64(requests), ordering: .relaxed)
        if refused > 0 { count(errors: refused) }
    }

    /// Counts errors of requests that were counted before.
    func count(errors: Int) { self.errors.add(UInt64(errors), ordering: .relaxed) }

    func take() -> IntervalCounts {
        IntervalCounts(
            requests: requests.exchange(0, ordering: .relaxed), errors: errors.exchange(0, ordering: .relaxed),
            countries: takeCountries())
    }

    func note(_ country: CountryCode) {
        let bit: UInt64 = 1 << UInt64(country.index % 64)
        let word = country.index / 64
        if words[word].load(ordering: .relaxed) & bit == 0 { words[word].bitwiseOr(bit, ordering: .relaxed) }
    }

    private func takeCountries() -> [CountryCode] {
        var found: [CountryCode] = []
        for word in words.indices where words[word].load(ordering: .relaxed) != 0 {
            var bits = words[word].exchange(0, ordering: .relaxed)
            while bits != 0 {
                found.append(CountryCode(index: word * 64 + bits.trailingZeroBitCount))
                bits &= bits - 1
            }
        }
        return found
    }
}

extension Subjects {
    /// Counts requests and those of them that were refused, for the project and the key.
    func count(_ requests: Int, refused: Int) {
        project.state.traffic.count(requests, refused: refused)
        key?.use.traffic.count(requests, refused: refused)
    }

    func note(_ country: CountryCode) {
        project.state.traffic.note(country)
        key?.use.traffic.note(country)
    }
}
