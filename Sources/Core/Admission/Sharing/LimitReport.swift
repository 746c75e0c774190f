/// A node's message to the coordinator of a limit: what it has used, and what its waiting requests need.
package struct LimitReport: Hashable, Sendable {
    package enum Usage: Hashable, Sendable {
        /// `used` counts the requests admitted on credit since the last report, minus refunds. `known` lets a new
        /// coordinator continue where the last one stopped.
        case rate(RateLimit, used: Int, known: RateDebt)
        /// A limit on open streams. `held` replaces the node's earlier count.
        case slots(max: Int, held: Int)
    }

    package var identity: RateIdentity
    package var usage: Usage
    package var wanted: Int

    package init(_ identity: RateIdentity, _ usage: Usage, wanted: Int) {
        self.identity = identity
        self.usage = usage
        self.wanted = wanted
    }
}

/// The coordinator's response to a report.
package struct LimitGrant: Hashable, Sendable {
    /// How many of the wanted requests or slots are admitted.
    package var count: Int
    /// How many unreported requests the node may have from now on.
    package var credit: Int
    package var debt: RateDebt

    package init(count: Int, credit: Int = 0, debt: RateDebt = RateDebt()) {
        self.count = count
        self.credit = credit
        self.debt = debt
    }
}

/// The time until a burst is full again. As a duration, it needs no synchronized clocks.
package struct RateDebt: Hashable, Sendable {
    package var nanoseconds: UInt64
    /// The `LimitLedger` that computed it.
    package var ledger: UInt64

    package init(nanoseconds: UInt64 = 0, ledger: UInt64 = 0) {
        self.nanoseconds = nanoseconds
        self.ledger = ledger
    }
}

/// The times that nodes and coordinators agree on.
package enum LimitTerms {
    /// The longest delay of a report.
    package static let tick = Duration.milliseconds(100)
    static let credit = Duration.seconds(30)
    /// The coordinator reserves credit until the last report about it has arrived.
    static let reservation = credit + .seconds(2)
    /// How long a node refuses requests without asking again. Refunds may have made room.
    static let refusal = Duration.seconds(1)
    /// How often nodes renew their slots and drop what has expired.
    static let sweep = Duration.seconds(3)
    static let slot = Duration.seconds(10)
}

extension RateIdentity {
    /// The node that counts this limit. With rendezvous hashing, a node that joins or leaves moves only its own part.
    package func coordinator(among nodes: some Sequence<UInt64>) -> UInt64? {
        nodes.lazy.map { (weight(of: $0), $0) }.max { $0 < $1 }?.1
    }

    private func weight(of node: UInt64) -> UInt64 {
        let product = (node ^ high).multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
        return (product.high ^ product.low ^ low) &* 0xBF58_476D_1CE4_E5B9
    }
}

extension RateLimit {
    /// The credit of all nodes together, and so the most by which a cluster exceeds the limit: at most 20 % of a burst.
    var creditMax: Int { (burst + 1) / 6 }

    /// Charges requests that were already admitted, even beyond the burst. A negative count is a refund.
    func charging(_ count: Int, arrival: UInt64, now: MonotonicTime) -> UInt64 {
        let cost = Int(min(count.magnitude, UInt(burst)))
        return count > 0 ? max(arrival, now.nanoseconds) + UInt64(cost) * interval : givingBack(cost, arrival: arrival)
    }
}

extension MonotonicTime {
    func nanoseconds(until arrival: UInt64) -> UInt64 { max(arrival, nanoseconds) - nanoseconds }
}
