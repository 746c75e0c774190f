internal import Leaderboards

/// The limits that one node coordinates for its cluster (docs/internals/control-plane.md).
///
/// Invariant: the credit of all nodes for a rate is at most its `creditMax`, and no slot is granted beyond its maximum.
package struct LimitLedger: Sendable {
    /// One node's credit or slots.
    private struct Holding {
        var node: UInt64
        var count: Int
        var end: MonotonicTime
    }

    private let id: UInt64
    private let rates: RateTable
    private var holdings: [RateIdentity: [Holding]] = [:]
    private var owners: FairShare<UInt16>
    private var nextSweep = MonotonicTime(nanoseconds: 0)

    /// - Parameters:
    ///   - id: differs between nodes, and between starts of a node
    ///   - rates: at most a quarter of its capacity gets credit. The nodes' connections bound the slots
    package init(id: UInt64, rates: RateTable) {
        self.id = id
        self.rates = rates
        owners = FairShare(capacity: rates.capacity / 4, factor: 8)
    }

    package mutating func answer(_ report: LimitReport, from node: UInt64, now: MonotonicTime) -> LimitGrant {
        var others = remove(report.identity)
        others.removeAll { $0.end <= now }
        let own = others.firstIndex { $0.node == node }.map { others.remove(at: $0).count } ?? 0
        let taken = others.reduce(0) { $0 + $1.count }
        defer {
            if !others.isEmpty {
                holdings[report.identity] = others
                owners.charge(to: report.identity.owner)
            }
        }
        switch report.usage {
        case .slots(let countMax, let held):
            let count = max(0, min(report.wanted, countMax - taken - held))
            if held + count > 0 {
                others.append(Holding(node: node, count: held + count, end: now.advanced(by: LimitTerms.slot)))
            }
            return LimitGrant(count: count)
        case .rate(let limit, let used, let known):
            var grant = charge(report, limit, used: used, known: known, now: now)
            guard limit.creditMax > 0, own + taken > 0 || owners.admits(for: report.identity.owner) else {
                return grant
            }
            let demand = max(1, own, 4 * (used + report.wanted), limit.creditMax / 64)
            let fairShare = max(1, limit.creditMax / (others.count + 1))
            grant.credit = max(0, min(demand, fairShare, limit.creditMax - taken))
            // The node can spend the rest of its old credit until the grant arrives.
            let reserved = max(grant.credit, own - max(0, used))
            others.append(Holding(node: node, count: reserved, end: now.advanced(by: LimitTerms.reservation)))
            return grant
        }
    }

    /// Drops expired holdings.
    package mutating func tick(now: MonotonicTime) {
        guard nextSweep <= now else { return }
        nextSweep = now.advanced(by: LimitTerms.sweep)
        // The last holding is the newest.
        let expired = holdings.compactMap { ($0.value.last?.end ?? now) <= now ? $0.key : nil }
        for identity in expired { _ = remove(identity) }
    }

    private mutating func remove(_ identity: RateIdentity) -> [Holding] {
        guard let index = holdings.index(forKey: identity) else { return [] }
        let removed = holdings.remove(at: index)
        owners.release(of: removed.key.owner)
        return removed.value
    }

    private func charge(_ report: LimitReport, _ limit: RateLimit, used: Int, known: RateDebt, now: MonotonicTime)
        -> LimitGrant
    {
        rates.withArrival(of: report.identity, now: now) { arrival in
            if known.ledger != id { arrival = max(arrival, now.nanoseconds + known.nanoseconds) }
            arrival = limit.charging(used, arrival: arrival, now: now)
            let count = min(report.wanted, limit.evaluate(arrival: arrival, cost: 0, now: now).decision.remaining)
            arrival = limit.charging(count, arrival: arrival, now: now)
            return LimitGrant(count: count, debt: RateDebt(nanoseconds: now.nanoseconds(until: arrival), ledger: id))
        }
    }
}
