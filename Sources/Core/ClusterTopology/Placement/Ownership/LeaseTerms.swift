/// How long an owner may trust its lease, and how long other nodes wait for a silent owner.
///
/// Each node measures times with its own clock, which goes on while the machine sleeps. Clocks are never compared. The
/// only assumption is that their rates differ by less than a hundredth.
package struct LeaseTerms: Hashable, Sendable {
    /// How long the lease lasts from the sending of an accepted record, before the margin of `usable`.
    package var duration: Duration

    /// The default of version 0.1, whose nodes don't declare their leases.
    private static let undeclared = Duration.seconds(2)

    package init(duration: Duration = .seconds(2)) { self.duration = duration }

    /// How long the owner relies on the lease.
    package var usable: Duration { duration - duration / 100 - .milliseconds(50) }

    /// How often the owner of a shard in use renews the lease. Each time costs an append.
    package var renewal: Duration { max(duration / 3, min(duration / 2, .milliseconds(400))) }

    /// The lease of an owner that has declared none, at most. Also the time that a living node gets to act.
    package var grace: Duration { max(duration, Self.undeclared) }

    /// How long no new record must be seen before another node may claim the shard of a silent owner. The lease began
    /// before the last record could be seen, so it is over by then.
    ///
    /// - Parameters:
    ///   - declared: the owner's lease, if it is known
    ///   - spread: 0 to 1, different for each attempt, so that two waiting nodes don't claim together
    package func patience(for declared: Duration? = nil, spread: Double) -> Duration {
        if let declared { return declared + .milliseconds(25) + .milliseconds(50) * spread }
        return grace + grace / 4 + .milliseconds(250) + .milliseconds(300) * spread
    }
}

/// The lease of one process of a node. That never changes, so it is true however late it is heard.
package struct DeclaredLease: Hashable, Sendable, LosslessStringConvertible {
    /// As in the process's records.
    package let incarnation: UInt64
    package let duration: Duration

    package init(_ terms: LeaseTerms, incarnation: UInt64) {
        self.incarnation = incarnation
        duration = terms.duration
    }

    package init?(_ text: String) {
        let parts = text.split(separator: ":")
        guard parts.count == 2, let incarnation = UInt64(parts[0]), let milliseconds = UInt32(parts[1]) else {
            return nil
        }
        self.init(LeaseTerms(duration: .milliseconds(milliseconds)), incarnation: incarnation)
    }

    package var description: String { "\(incarnation):\(Int((duration / .milliseconds(1)).rounded(.up)))" }
}
