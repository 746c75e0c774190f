import Leaderboards

/// Decides which addresses have access. Addresses on the deny list don't; if the allow list isn't empty, only those on
/// it do. An address on both lists is denied.
package struct AddressList: Sendable {
    package enum Verdict: Hashable, Sendable {
        case admitted
        /// On the deny list.
        case denied
        /// Not on the allow list, which isn't empty.
        case notAllowed
    }

    /// The maximum of ranges in each list.
    package static let rangeCountMax = 10_000

    private let allowed: AddressSet
    private let denied: AddressSet

    package init(allow: [AddressRange] = [], deny: [AddressRange] = []) throws(AddressListProblem) {
        guard max(allow.count, deny.count) <= Self.rangeCountMax else { throw .tooManyRanges }
        allowed = AddressSet(allow)
        denied = AddressSet(deny)
    }

    /// Access for every address.
    package static let everybody = try! AddressList()

    package func verdict(for address: IPAddress) -> Verdict {
        if denied.contains(address) { return .denied }
        return allowed.isEmpty || allowed.contains(address) ? .admitted : .notAllowed
    }
}

package enum AddressListProblem: Error, Hashable, Sendable, CustomStringConvertible {
    case tooManyRanges

    package var description: String { "a list has at most \(AddressList.rangeCountMax) ranges" }
}

/// Addresses as sorted intervals, for a binary search: 14 steps in 10,000 ranges.
///
/// Invariant: the intervals of a version are disjoint and sorted, so only the last one that begins at or before an
/// address can contain it. Overlapping ranges are merged.
struct AddressSet: Sendable {
    private var v4: [Interval]
    private var v6: [Interval]

    private struct Interval {
        var first: IPAddress
        var last: IPAddress
    }

    init(_ ranges: [AddressRange]) {
        v4 = Self.joined(ranges.filter { $0.first.isV4 })
        v6 = Self.joined(ranges.filter { !$0.first.isV4 })
    }

    var isEmpty: Bool { v4.isEmpty && v6.isEmpty }

    func contains(_ address: IPAddress) -> Bool {
        let intervals = address.isV4 ? v4 : v6
        var low = 0
        var high = intervals.count
        while low < high {
            let middle = (low + high) / 2
            if intervals[middle].first <= address { low = middle + 1 } else { high = middle }
        }
        return low > 0 && address <= intervals[low - 1].last
    }

    private static func joined(_ ranges: [AddressRange]) -> [Interval] {
        var intervals: [Interval] = []
        for range in ranges.sorted(by: { $0.first < $1.first }) {
            if let last = intervals.last?.last, range.first <= last {
                intervals[intervals.count - 1].last = max(last, range.last)
            } else {
                intervals.append(Interval(first: range.first, last: range.last))
            }
        }
        return intervals
    }
}
