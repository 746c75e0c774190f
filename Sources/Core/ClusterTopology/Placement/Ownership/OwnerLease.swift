/// Whether a node may answer reads of a shard from memory, and how old such an answer can be.
///
/// A record that the log accepts proves that no other node owned the shard when the record was sent. The owner's lease
/// runs from that moment, and ends before any other node may claim the shard (`LeaseTerms`). Without a lease, a read
/// waits for the next record.
///
/// All times are the node's own uptime. Invariant: the lease ends `LeaseTerms.usable` after the last accepted record
/// was sent, or earlier.
package struct OwnerLease: Hashable, Sendable {
    private let terms: LeaseTerms
    /// Nil if the node doesn't own the shard.
    private var end: Duration?
    /// When the record under way was first sent; nil if there is none.
    package private(set) var appendingSince: Duration?
    /// Whether anything was read since the last renewal.
    private var isInUse = false
    /// When a follower last had every acknowledged record.
    private var completeAt: Duration?
    /// The node that has claimed the shard according to gossip, as long as the owner hasn't seen the claim in the log.
    package var successor: NodeID?

    /// How long commands wait for an append without an outcome: as long as an election in the log may take.
    package static let silenceMax: Duration = .seconds(10)

    package init(terms: LeaseTerms) { self.terms = terms }

    // MARK: Appending

    /// A record is sent to the log for the first time.
    package mutating func beginAppend(at now: Duration) { appendingSince = now }

    /// The outcome of an append is known. However many attempts it took, the lease runs from the first: no other node
    /// counts from an earlier moment.
    package mutating func endAppend(isAccepted: Bool) {
        if isAccepted, let appendingSince { end = appendingSince + terms.usable }
        appendingSince = nil
    }

    /// Whether the append under way has had no outcome for `silenceMax`.
    package func isLogSilent(at now: Duration) -> Bool {
        appendingSince.map { now - $0 >= Self.silenceMax } ?? false
    }

    // MARK: The lease

    package func isValid(at now: Duration) -> Bool { end.map { now < $0 } ?? false }

    /// Whether the owner may answer a read from memory. The lease is then renewed when it is due.
    package mutating func use(at now: Duration) -> Bool {
        isInUse = true
        return isValid(at: now)
    }

    /// A read that found no lease appends a record itself. After a long rest it is probably alone, as when a list asks
    /// every shard, so that record's lease isn't renewed unless it is used again.
    package mutating func noteRenewalByRead(at now: Duration) {
        if let end, now >= end + terms.duration { isInUse = false }
    }

    /// Whether the owner should append a record now to renew the lease. True once for each use.
    package mutating func takeRenewal(at now: Duration) -> Bool {
        guard isInUse, end.map({ now >= $0 - terms.usable + terms.renewal }) ?? true else { return false }
        isInUse = false
        return true
    }

    /// The owner is about to append a release. The next owner may write as soon as the log has it, so memory is known
    /// to be complete up to now only, and not for the rest of the lease.
    package mutating func release(at now: Duration) {
        if let end { noteComplete(at: min(now, end)) }
        end = nil
    }

    /// The node doesn't own the shard any more.
    package mutating func revoke() { end = nil }

    // MARK: Age

    /// A follower had every record that was acknowledged before `time`.
    package mutating func noteComplete(at time: Duration) { completeAt = max(completeAt ?? time, time) }

    /// The node's memory of the shard is dropped or replaced.
    package mutating func forgetComplete() { completeAt = nil }

    /// How long ago the node's memory had every acknowledged record, at most. Nil if that isn't known.
    package func age(at now: Duration) -> Duration? {
        (end ?? completeAt).map { max(now - $0, .zero) }
    }
}
