/// Divides a capacity among owners, so that none of them can keep the others out.
///
/// There are two rules. What can't be taken back is *admitted* only while its owner holds less than a multiple of what
/// is still free: the dynamic thresholds of Choudhury and Hahne. What can be taken back, such as a cache entry or a
/// place in a queue, may fill the capacity, and the *heaviest* owner then makes room. Prefer the second rule: under the
/// first, enough owners who never release anything use up the capacity.
///
/// The same calls always give the same answers.
/// Invariant: `holdings` is a max-heap of the owners who hold something, and `places` has their indices.
@usableFromInline
package struct FairShare<Owner: Hashable & Sendable>: Sendable {
    package var capacity: Int
    /// An owner who is alone is admitted to `factor / (factor + 1)` of the capacity.
    package let factor: Int
    package private(set) var total = 0
    package private(set) var holdings: [(owner: Owner, amount: Int)] = []
    private var places: [Owner: Int] = [:]

    package init(capacity: Int, factor: Int = 1) {
        precondition(factor > 0)
        self.capacity = capacity
        self.factor = factor
    }

    /// The rule of admission, for a table that has the counts already.
    package static func admits(_ amount: Int = 1, held: Int, free: Int, factor: Int = 1) -> Bool {
        amount <= free && held / factor < free - amount + 1
    }

    /// The rule of eviction, for a few places that keep no counts: the heaviest owner's first place by `order`.
    @inlinable package static func victim(
        among places: Range<Int>, of newcomer: Owner, owner: (Int) -> Owner, order: (Int) -> UInt64
    ) -> Int {
        var victim = (place: places.lowerBound, held: 0)
        for place in places {
            let held = places.count { owner($0) == owner(place) } + (owner(place) == newcomer ? 1 : 0)
            if (held, order(victim.place)) > (victim.held, order(place)) { victim = (place, held) }
        }
        return victim.place
    }

    @usableFromInline package var free: Int { capacity - total }
    /// Among equals, the order of earlier calls decides.
    @usableFromInline package var heaviest: Owner? { holdings.first?.owner }

    package subscript(owner: Owner) -> Int { places[owner].map { holdings[$0].amount } ?? 0 }

    package func admits(_ amount: Int = 1, for owner: Owner) -> Bool {
        Self.admits(amount, held: self[owner], free: free, factor: factor)
    }

    /// Charges the amount if it is admitted.
    package mutating func take(_ amount: Int = 1, for owner: Owner) -> Bool {
        guard admits(amount, for: owner) else { return false }
        charge(amount, to: owner)
        return true
    }

    /// Who must make room for `owner`: the heaviest, unless `owner` would then hold as much.
    package func victim(of owner: Owner, taking amount: Int = 1) -> Owner? {
        holdings.first.flatMap { $0.amount > self[owner] + amount ? $0.owner : nil }
    }

    @usableFromInline package mutating func release(_ amount: Int = 1, of owner: Owner) { charge(-amount, to: owner) }

    /// Charges the amount even beyond the capacity. No owner holds less than nothing.
    @usableFromInline package mutating func charge(_ amount: Int = 1, to owner: Owner) {
        let place = places[owner] ?? holdings.count
        if place == holdings.count {
            guard amount > 0 else { return }
            places[owner] = place
            holdings.append((owner, 0))
        }
        let change = max(amount, -holdings[place].amount)
        holdings[place].amount += change
        total += change
        if holdings[place].amount == 0 {
            exchange(place, holdings.count - 1)
            places[holdings.removeLast().owner] = nil
        }
        if place < holdings.count { sift(place) }
    }

    private mutating func sift(_ start: Int) {
        var place = start
        while place > 0, holdings[(place - 1) / 2].amount < holdings[place].amount {
            exchange(place, (place - 1) / 2)
            place = (place - 1) / 2
        }
        while case var child = 2 * place + 1, child < holdings.count {
            if child + 1 < holdings.count, holdings[child + 1].amount > holdings[child].amount { child += 1 }
            guard holdings[child].amount > holdings[place].amount else { return }
            exchange(place, child)
            place = child
        }
    }

    private mutating func exchange(_ first: Int, _ second: Int) {
        holdings.swapAt(first, second)
        places[holdings[first].owner] = first
        places[holdings[second].owner] = second
    }
}
