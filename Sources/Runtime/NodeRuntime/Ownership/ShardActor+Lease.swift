internal import ClusterTopology
import NodeCalls
internal import ShardModel
internal import Synchronization

// An owner answers reads from memory while its lease lasts (`OwnerLease`). After that, an answer depends on the next
// record: if the log accepts it, nobody else has become owner.
extension ShardActor {
    /// Whether a read may be answered from memory now. If so, the lease is renewed when it is due.
    func useLease() -> Bool { lease?.use(at: environment.clock.uptime()) ?? true }

    /// The record that must be durable before a client gets an answer that was found just now.
    ///
    /// - Parameter record: the newest record that the answer shows
    func fresh(_ record: UInt64) -> UInt64 {
        if useLease() { return record }
        // A record on its way already doesn't help: the log may have accepted it before the question came.
        appendLease()
        lease?.noteRenewalByRead(at: environment.clock.uptime())
        return max(record, commits.open)
    }

    /// Renews the lease if it was used and is about to end.
    func renewLease() {
        guard role == .owner, state.isServing, lease?.takeRenewal(at: environment.clock.uptime()) == true else {
            return
        }
        appendLease()
    }

    /// Whether the room that is left in the log is kept for claims, leases and releases.
    var isLogFull: Bool { environment.ownership.map { $0.exchange.pressure(on: id) == .full } ?? false }

    /// Error for commands and questions that reach a node which isn't the owner.
    var moved: ServiceError { .moved(to: ownerNumber) }

    func noteOwner() {
        let number = role == .owner || ownerNumber == environment.configuration.node ? 0 : ownerNumber ?? 0
        otherOwner.store(number, ordering: .relaxed)
    }

    /// The owner, if it is another node and known. Faster than asking the shard, which says the same.
    nonisolated var ownerElsewhere: UInt64? {
        let number = otherOwner.load(ordering: .relaxed)
        return number == 0 ? nil : number
    }
}
