package import Leaderboards

/// The last record of a shard's log, which says who owns the shard.
package struct LastWord: Hashable, Sendable {
    package var position: LogPosition
    package var epoch: UInt64
    package var number: UInt64
    /// The node that wrote it.
    package var node: NodeID
    package var incarnation: UInt64
    /// Whether the record is a release, so that no node owns the shard.
    package var isRelease: Bool
    /// The node that the release names, if any.
    package var heir: NodeID?

    package init(
        position: LogPosition, epoch: UInt64, number: UInt64, node: NodeID, incarnation: UInt64,
        isRelease: Bool = false,
        heir: NodeID? = nil
    ) {
        self.position = position
        self.epoch = epoch
        self.number = number
        self.node = node
        self.incarnation = incarnation
        self.isRelease = isRelease
        self.heir = heir
    }
}

/// The state of a node according to gossip. It is a hint: it decides when a node tries to become owner, but not whether
/// it succeeds.
package enum Standing: Hashable, Sendable {
    case alive
    /// It may be dead.
    case suspect
    /// Dead, gone, or never heard of.
    case gone
}

/// One node's view of one shard's owner, from which it decides its next step.
///
/// The log decides about ownership: it accepts one claim after each record. This type only decides when a claim is
/// worth trying. An early claim would be safe for writes, but not for reads, which the owner answers within its lease
/// without asking anyone. Hence the patience.
///
/// Invariant: a claim follows the last record seen. Unless that was a release or this node's own, it was seen at least
/// `LeaseTerms.patience` ago.
package struct ShardWatch: Sendable {
    package private(set) var last: LastWord?
    /// Since when the log has been readable without anything new, by this node's clock.
    private var quietSince: Duration
    private var seenAt: Duration
    private var spread: Double
    /// Whether the log was unreadable after its last record was seen.
    private var hasLostSight = false
    /// The last heir that didn't take the shard, so that another node had to, when that was seen, and its backoff.
    private var declined: (by: NodeID, at: Duration, delay: Duration)?
    /// The lease of the process that wrote the last record. Gossip forgets it when the node restarts.
    private var writerLease: DeclaredLease?
    private let terms: LeaseTerms

    package init(terms: LeaseTerms, at now: Duration, spread: Double) {
        self.terms = terms
        (quietSince, seenAt) = (now, now)
        self.spread = spread
    }

    /// The log was read up to its end, as far as that can be seen.
    package mutating func saw(_ word: LastWord, at now: Duration, spread: Double) {
        guard last.map({ $0.position < word.position }) ?? true else { return }
        if let heir = last?.heir, !word.isRelease {
            // The first time, the heir may only have been busy.
            let delay = declined.map { min($0.delay * 2, terms.grace * Self.declinedLeases) } ?? terms.grace
            declined = heir == word.node ? nil : (by: heir, at: now, delay: delay)
        }
        if word.incarnation != last?.incarnation { writerLease = nil }
        last = word
        (quietSince, seenAt) = (now, now)
        self.spread = spread
        hasLostSight = false
    }

    /// Takes the leases that the nodes currently declare.
    package mutating func hear(_ leases: [NodeID: DeclaredLease]) {
        guard let last, let lease = leases[last.node], lease.incarnation == last.incarnation else { return }
        writerLease = lease
    }

    /// The log couldn't be read. When it can again, the owner gets time to renew its lease first.
    package mutating func lostSight(at now: Duration, spread: Double) {
        quietSince = now
        self.spread = spread
        hasLostSight = true
    }

    /// Takes back the time that `lostSight` gave the owner. If it renews its lease after all, the log refuses the claim.
    package mutating func ownerHasFailed() { (quietSince, hasLostSight) = (seenAt, false) }

    /// This node, and what it knows about the others.
    package struct Surroundings {
        package var me: NodeID
        package var incarnation: UInt64
        /// The living node that should own the shard.
        package var target: NodeID?
        /// Whether this node should follow the shard.
        package var follows: Bool
        /// Whether this node follows the shard and hasn't applied every record seen.
        package var isBehind: Bool
        package var standing: (NodeID) -> Standing
        /// The newest record of the shard that any node knows.
        package var knownNumber: UInt64
        /// The lease that the writer of the last record has declared. Nil while it says that it can't reach the log.
        package var lease: DeclaredLease?
        /// Whether an answer of the log's leader is overdue. Then a silent owner may only be waiting for it, too.
        package var awaitsLog: Bool
        /// Since when this node has taken the owner for suspect or gone, if it does.
        package var suspectedAt: Duration

        package init(
            me: NodeID, incarnation: UInt64, target: NodeID?, follows: Bool, isBehind: Bool = false,
            knownNumber: UInt64 = 0, lease: DeclaredLease? = nil, awaitsLog: Bool = false,
            suspectedAt: Duration = .zero,
            standing: @escaping (NodeID) -> Standing
        ) {
            self.me = me
            self.incarnation = incarnation
            self.target = target
            self.follows = follows
            self.isBehind = isBehind
            self.knownNumber = knownNumber
            self.lease = lease
            self.awaitsLog = awaitsLog
            self.suspectedAt = suspectedAt
            self.standing = standing
        }
    }

    package enum Step: Hashable, Sendable {
        case wait
        /// Load the shard and apply its records.
        case follow
        /// Apply the records that the log has since.
        case catchUp
        /// Append a claim after this record, and after no later one: the lease of its writer hasn't been waited for.
        case claim(after: LogPosition?)
        /// Hand the shard to another node when that has nearly everything (`HeirWatch`).
        case handOver(to: NodeID)
        /// Stop following the shard and free its memory.
        case vacate
        /// The log ends before a record that some node has seen. No node may go on from there.
        case quarantine(String)

        package var isClaim: Bool { if case .claim = self { true } else { false } }
    }

    /// The next step of this node.
    package func step(as role: ShardRole, among surroundings: Surroundings, at now: Duration) -> Step {
        let me = surroundings.me
        let shouldOwn = surroundings.target == me
        // A node that has released the shard keeps it in memory, in case the heir doesn't claim it.
        let isKept = shouldOwn || surroundings.follows || (last?.heir != nil && last?.node == me)
        switch role {
        case .owner:
            guard let target = surroundings.target, target != me, surroundings.standing(target) == .alive else {
                return .wait
            }
            // The target may not be able to take it. Handing it over again at once would leave the shard without an
            // owner most of the time.
            if let declined, declined.by == target, now - declined.at < declined.delay { return .wait }
            return .handOver(to: target)
        case .vacant:
            return shouldOwn || surroundings.follows ? .follow : .wait
        case .follower where surroundings.isBehind:
            return isKept ? .catchUp : .vacate
        case .follower:
            guard let reason = reasonToClaim(surroundings, at: now) else { return isKept ? .wait : .vacate }
            let number = last?.number ?? 0
            if number < surroundings.knownNumber {
                // Records may come into sight late. One that never does is lost.
                guard isQuietLongEnough(at: now) else { return .wait }
                let end = last == nil ? "is empty" : "ends with record \(number)"
                return .quarantine("the log \(end), and record \(surroundings.knownNumber) was seen")
            }
            if reason == .whenQuiet {
                // A claim stays on its way through an election. That is right if the owner has died with the leader,
                // but it might overtake the next record of one that has only lost the log.
                if surroundings.awaitsLog, surroundings.lease == nil { return .wait }
                guard isQuietLongEnough(for: surroundings.lease, at: now) else { return .wait }
            }
            return .claim(after: last?.position)
        }
    }

    /// For how many leases a node that hasn't taken a shard isn't handed it again, at most.
    private static let declinedLeases = 15
    /// The target's lead over other followers. Without it, all of them would claim every idle shard of a dead node.
    private static let headStart = Duration.milliseconds(250)

    private enum Reason { case now, whenQuiet }

    private func reasonToClaim(_ surroundings: Surroundings, at now: Duration) -> Reason? {
        let me = surroundings.me
        guard let last else { return surroundings.target == me ? .now : nil }
        if last.isRelease {
            guard let heir = last.heir else { return surroundings.target == me || isOverdue(at: now) ? .now : nil }
            // Clients wait for the heir no longer than for a dead owner.
            if heir == me || now - quietSince >= (hasLostSight ? terms.grace : terms.duration) { return .now }
            return surroundings.target == me && surroundings.standing(heir) != .alive ? .now : nil
        }
        // An earlier process of this node had it. That one is gone, since this one has its data directory.
        if last.node == me { return last.incarnation != surroundings.incarnation ? .now : .whenQuiet }
        // A node that has restarted looks alive, but has yet to load the shard.
        if hasRestarted(declaring: surroundings.lease) { return .whenQuiet }
        switch surroundings.standing(last.node) {
        case .alive: return nil
        case .suspect, .gone:
            if surroundings.target == me { return .whenQuiet }
            guard now - surroundings.suspectedAt >= Self.headStart else { return nil }
            return isOverdue(for: surroundings.lease, at: now) ? .whenQuiet : nil
        }
    }

    private func hasRestarted(declaring lease: DeclaredLease?) -> Bool {
        lease != nil && writerLease != nil && lease != writerLease
    }

    /// Whether the node that should have claimed has had its time. It may be loading the shard, or see another target.
    private func isOverdue(for lease: DeclaredLease? = nil, at now: Duration) -> Bool {
        let patience = patience(for: lease)
        return now - quietSince >= patience + (lease == nil ? patience : terms.duration / 3)
    }

    private func isQuietLongEnough(for lease: DeclaredLease? = nil, at now: Duration) -> Bool {
        now - quietSince >= patience(for: lease)
    }

    private func patience(for lease: DeclaredLease?) -> Duration {
        let lease = hasRestarted(declaring: lease) ? writerLease : lease
        let declared = lease?.incarnation == last?.incarnation ? lease?.duration : nil
        let patience = terms.patience(for: declared, spread: spread)
        return hasLostSight ? max(patience, terms.patience(spread: spread)) + terms.grace : patience
    }
}
