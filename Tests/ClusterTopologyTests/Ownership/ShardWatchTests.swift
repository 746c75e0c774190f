import ClusterTopology
import Leaderboards
import Testing

@Suite("The next owner of a shard")
struct ShardWatchTests {
    private let me = NodeID(1)
    private let heir = NodeID(2)
    private var surroundings: ShardWatch.Surroundings {
        ShardWatch.Surroundings(me: me, incarnation: 1, target: heir, follows: true) { _ in .alive }
    }

    private func word(_ number: UInt64, of node: NodeID, releasedTo heir: NodeID? = nil) -> LastWord {
        LastWord(
            position: LogPosition(number), epoch: number, number: number, node: node, incarnation: node.number,
            isRelease: heir != nil, heir: heir)
    }

    @Test("A node that didn't take a shard isn't handed it again at once, but after a while")
    func declined() {
        var watch = ShardWatch(terms: LeaseTerms(), at: .zero, spread: 0)
        watch.saw(word(1, of: me), at: .zero, spread: 0)
        #expect(watch.step(as: .owner, among: surroundings, at: .zero) == .handOver(to: heir))
        watch.saw(word(2, of: me, releasedTo: heir), at: .zero, spread: 0)
        watch.saw(word(3, of: me), at: .seconds(7), spread: 0)
        watch.saw(word(4, of: me), at: .seconds(8), spread: 0)
        #expect(watch.step(as: .owner, among: surroundings, at: .seconds(8)) == .wait)
        #expect(watch.step(as: .owner, among: surroundings, at: .seconds(9)) == .handOver(to: heir))
        watch.saw(word(5, of: me, releasedTo: heir), at: .seconds(9), spread: 0)
        watch.saw(word(6, of: me), at: .seconds(11), spread: 0)
        #expect(watch.step(as: .owner, among: surroundings, at: .seconds(14)) == .wait)
        #expect(watch.step(as: .owner, among: surroundings, at: .seconds(15)) == .handOver(to: heir))
        // Other nodes may have it.
        var others = surroundings
        others.target = NodeID(3)
        #expect(watch.step(as: .owner, among: others, at: .seconds(12)) == .handOver(to: NodeID(3)))
    }

    private let short = LeaseTerms(duration: .milliseconds(800))

    @Test("A node takes a shard back if its heir hasn't claimed it within a lease")
    func slowHeir() {
        var watch = ShardWatch(terms: short, at: .zero, spread: 0)
        watch.saw(word(1, of: me, releasedTo: heir), at: .zero, spread: 0)
        var others = surroundings
        others.follows = false
        #expect(watch.step(as: .follower, among: others, at: .milliseconds(799)) == .wait)
        #expect(watch.step(as: .follower, among: others, at: .milliseconds(800)).isClaim)
        watch.saw(word(2, of: heir), at: .seconds(1), spread: 0)
        #expect(watch.step(as: .follower, among: others, at: .seconds(1)) == .vacate)
    }

    @Test("A follower takes over from a node that has restarted, after the lease of its previous process")
    func restartedOwner() {
        var watch = ShardWatch(terms: short, at: .zero, spread: 0)
        watch.saw(word(1, of: heir), at: .zero, spread: 0)
        var others = surroundings
        let lease = DeclaredLease(LeaseTerms(duration: .milliseconds(500)), incarnation: 99)
        others.lease = lease
        // This could be old gossip about an earlier process.
        watch.hear([heir: lease])
        #expect(watch.step(as: .follower, among: others, at: .seconds(60)) == .wait)
        watch.hear([heir: DeclaredLease(short, incarnation: heir.number)])
        watch.hear([heir: lease])
        #expect(watch.step(as: .follower, among: others, at: .milliseconds(800)) == .wait)
        #expect(watch.step(as: .follower, among: others, at: .milliseconds(900)).isClaim)
    }

    @Test("Any follower claims a dead owner's shard soon after the target should have")
    func slowTarget() {
        var watch = ShardWatch(terms: short, at: .zero, spread: 0)
        watch.saw(word(1, of: NodeID(3)), at: .zero, spread: 0)
        var others = surroundings
        others.lease = DeclaredLease(short, incarnation: 3)
        others.standing = { $0 == NodeID(3) ? .suspect : .alive }
        #expect(watch.step(as: .follower, among: others, at: .seconds(1)) == .wait)
        #expect(watch.step(as: .follower, among: others, at: .milliseconds(1100)).isClaim)
    }

    @Test("An idle shard is left to its target at first, although its lease is long over")
    func idleShard() {
        var watch = ShardWatch(terms: short, at: .zero, spread: 0)
        watch.saw(word(1, of: NodeID(3)), at: .zero, spread: 0)
        var others = surroundings
        others.standing = { $0 == NodeID(3) ? .suspect : .alive }
        others.suspectedAt = .seconds(60)
        #expect(watch.step(as: .follower, among: others, at: .milliseconds(60_249)) == .wait)
        #expect(watch.step(as: .follower, among: others, at: .milliseconds(60_250)).isClaim)
        others.target = me
        #expect(watch.step(as: .follower, among: others, at: .seconds(60)).isClaim)
    }

    @Test("While the log is late, the shard of a dead owner is claimed, and not that of one that has lost the log")
    func lateLog() {
        let terms = LeaseTerms(duration: .milliseconds(800))
        var watch = ShardWatch(terms: terms, at: .zero, spread: 0)
        watch.saw(word(1, of: heir), at: .zero, spread: 0)
        var others = ShardWatch.Surroundings(me: me, incarnation: 1, target: me, follows: true) { _ in .suspect }
        let claim = ShardWatch.Step.claim(after: LogPosition(1))
        #expect(watch.step(as: .follower, among: others, at: .seconds(60)) == claim)
        others.awaitsLog = true
        #expect(watch.step(as: .follower, among: others, at: .seconds(60)) == .wait)
        others.lease = DeclaredLease(terms, incarnation: heir.number)
        #expect(watch.step(as: .follower, among: others, at: .seconds(60)) == claim)
    }

    @Test("A node that has taken a shard is handed it again whenever it is due")
    func taken() {
        var watch = ShardWatch(terms: LeaseTerms(), at: .zero, spread: 0)
        watch.saw(word(1, of: me, releasedTo: heir), at: .zero, spread: 0)
        watch.saw(word(2, of: heir), at: .seconds(1), spread: 0)
        watch.saw(word(3, of: heir, releasedTo: me), at: .seconds(2), spread: 0)
        watch.saw(word(4, of: me), at: .seconds(3), spread: 0)
        #expect(watch.step(as: .owner, among: surroundings, at: .seconds(3)) == .handOver(to: heir))
    }
}
