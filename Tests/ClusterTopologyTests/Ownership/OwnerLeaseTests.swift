import ClusterTopology
import Testing

@Suite("The owner's lease")
struct OwnerLeaseTests {
    private let terms = LeaseTerms(duration: .seconds(10))
    /// The end of the lease that a record sent at 1 s gives.
    private var end: Duration { .seconds(1) + terms.usable }

    private func owned() -> OwnerLease {
        var lease = OwnerLease(terms: terms)
        lease.beginAppend(at: .seconds(1))
        lease.endAppend(isAccepted: true)
        return lease
    }

    @Test("A lease runs from when the record was first sent, not from when it was accepted")
    func runs() {
        let lease = owned()
        #expect(lease.isValid(at: end - .nanoseconds(1)))
        #expect(!lease.isValid(at: end))
        #expect(end < .seconds(1) + terms.patience(spread: 0))
    }

    @Test("Only an accepted record gives a lease or extends one")
    func refused() {
        var lease = OwnerLease(terms: terms)
        lease.beginAppend(at: .seconds(1))
        #expect(!lease.isValid(at: .seconds(1)))
        lease.endAppend(isAccepted: false)
        #expect(!lease.isValid(at: .seconds(1)))
        lease = owned()
        lease.beginAppend(at: .seconds(5))
        lease.endAppend(isAccepted: false)
        #expect(!lease.isValid(at: end))
    }

    @Test("A lease is renewed after a third of its duration if it was used")
    func renewal() {
        var lease = owned()
        let due = Duration.seconds(1) + terms.renewal
        let unused = lease.takeRenewal(at: due)
        let mayRead = lease.use(at: .seconds(2))
        let early = lease.takeRenewal(at: due - .nanoseconds(1))
        let first = lease.takeRenewal(at: due)
        let second = lease.takeRenewal(at: due)
        #expect(mayRead)
        #expect([unused, early, first, second] == [false, false, true, false])
    }

    @Test("A lone read after a long rest costs one append", arguments: [1, 60])
    func loneRead(restSeconds: Int) {
        var lease = owned()
        let now = end + .seconds(restSeconds)
        let mayRead = lease.use(at: now)
        lease.noteRenewalByRead(at: now)
        lease.beginAppend(at: now)
        lease.endAppend(isAccepted: true)
        let renews = lease.takeRenewal(at: now + terms.renewal)
        #expect(!mayRead && renews == (restSeconds == 1))
    }

    @Test("An owner's content is current while the lease lasts, and ages from its end")
    func ageOfOwner() {
        let lease = owned()
        #expect(lease.age(at: .seconds(5)) == .zero)
        #expect(lease.age(at: end + .seconds(3)) == .seconds(3))
        #expect(OwnerLease(terms: terms).age(at: .seconds(5)) == nil)
    }

    @Test("An owner that hands a shard over has everything up to that moment, not up to the end of the lease")
    func release() {
        var lease = owned()
        lease.release(at: .seconds(4))
        #expect(!lease.isValid(at: .seconds(4)))
        #expect(lease.age(at: .seconds(6)) == .seconds(2))
        // After the lease it had everything up to the lease's end only.
        lease = owned()
        lease.release(at: end + .seconds(5))
        #expect(lease.age(at: end + .seconds(6)) == .seconds(6))
    }

    @Test("The release itself gives no lease")
    func releaseAccepted() {
        var lease = owned()
        lease.release(at: .seconds(4))
        lease.beginAppend(at: .seconds(4))
        lease.endAppend(isAccepted: true)
        lease.revoke()
        #expect(!lease.isValid(at: .seconds(4)))
        #expect(lease.age(at: .seconds(6)) == .seconds(2))
    }

    @Test("A follower's age counts from the last time at which it had everything; an earlier time changes nothing")
    func ageOfFollower() {
        var lease = OwnerLease(terms: terms)
        lease.noteComplete(at: .seconds(7))
        lease.noteComplete(at: .seconds(5))
        #expect(lease.age(at: .seconds(9)) == .seconds(2))
        #expect(!lease.isValid(at: .zero))
        lease.forgetComplete()
        #expect(lease.age(at: .seconds(9)) == nil)
    }

    @Test("A log is silent when an append has had no outcome for ten seconds")
    func silence() {
        var lease = owned()
        #expect(!lease.isLogSilent(at: .seconds(60)))
        lease.beginAppend(at: .seconds(60))
        #expect(!lease.isLogSilent(at: .seconds(70) - .nanoseconds(1)))
        #expect(lease.isLogSilent(at: .seconds(70)))
        lease.endAppend(isAccepted: false)
        #expect(!lease.isLogSilent(at: .seconds(70)))
    }
}
