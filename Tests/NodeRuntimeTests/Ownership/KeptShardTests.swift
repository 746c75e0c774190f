import ClusterTopology
import Testing

@testable import NodeRuntime

@Suite("The next step of a shard")
struct KeptShardTests {
    private static let roles: [ShardRole] = [.owner, .follower, .vacant]

    private func shard(_ change: (inout KeptShard) -> Void = { _ in }) -> KeptShard {
        var shard = KeptShard(ShardWatch(terms: LeaseTerms(), at: .zero, spread: 0))
        change(&shard)
        return shard
    }

    private func next(
        _ shard: KeptShard, as role: ShardRole = .follower, isStopping: Bool = false, at now: Duration = .zero,
        _ step: ShardWatch.Step = .claim(after: nil)
    ) -> KeptShard.Step {
        var shard = shard
        return shard.next(as: role, isStopping: isStopping, at: now, step)
    }

    @Test("Without a hindrance, the node does what the watch says", arguments: roles)
    func unhindered(role: ShardRole) {
        #expect(next(shard(), as: role, .claim(after: nil)) == .proceed(.claim(after: nil)))
        #expect(next(shard(), as: role, .wait) == .wait)
        #expect(next(shard(), as: role, isStopping: true, .claim(after: nil)) == .wait)
    }

    @Test("A quarantined shard is vacated, and looked at again when the quarantine is lifted", arguments: roles)
    func quarantined(role: ShardRole) {
        let quarantined = shard { $0.quarantine = Quarantine(reason: "a doubt") }
        #expect(next(quarantined, as: role) == (role == .vacant ? .wait : .vacate))
        #expect(next(quarantined, as: role, isStopping: true) == .wait)
        let lifted = shard { $0.quarantine = Quarantine(reason: "a doubt", isOrdered: true, isLifted: true) }
        #expect(next(lifted, as: role) == .lookAgain)
    }

    @Test("A shard whose log only newer versions can read is vacated", arguments: roles)
    func tooNew(role: ShardRole) {
        let shard = shard { $0.isTooNew = true }
        #expect(next(shard, as: role) == (role == .vacant ? .wait : .vacate))
        #expect(next(shard, as: role, isStopping: true) == .wait)
    }

    @Test("A node forgets accepted losses before anything else, unless it is stopping")
    func loss() {
        let shard = shard {
            $0.remembersLoss = true
            $0.quarantine = Quarantine(reason: "records were given up", isOrdered: true, isLifted: true)
            $0.isTooNew = true
        }
        #expect(next(shard) == .forget)
        #expect(next(shard, isStopping: true) == .wait)
    }

    @Test("After a failed attempt to follow, only the next attempt waits")
    func followsLater() {
        let shard = shard { $0.followsFrom = .seconds(5) }
        #expect(next(shard, as: .vacant, at: .seconds(4), .follow) == .wait)
        #expect(next(shard, as: .vacant, at: .seconds(5), .follow) == .proceed(.follow))
        #expect(next(shard, at: .seconds(4), .claim(after: nil)) == .proceed(.claim(after: nil)))
    }

    @Test("A doubt about the log lasts as long as the watch repeats it")
    func doubt() {
        var shard = shard { $0.doubtedSince = .seconds(1) }
        let step = shard.next(as: .follower, isStopping: false, at: .seconds(2), .quarantine("the log is empty"))
        #expect(step == .proceed(.quarantine("the log is empty")))
        #expect(shard.doubtedSince == .seconds(1))
        _ = shard.next(as: .follower, isStopping: false, at: .seconds(3), .wait)
        #expect(shard.doubtedSince == nil)
    }
}
