import Leaderboards
import ShardEngine
import ShardModel
import Synchronization
import Testing

@testable import RedisFrontend

/// A full plan refuses writes with an error in Redis's style.
@Suite("Plan limits over the Redis protocol")
struct BudgetTests {
    private let refusal = "-LIMIT the project's plan allows at most 3 entries: delete some, or get a larger plan"

    /// A set with two members, and room for one more entry.
    private func nearlyFull() -> ShardOfCommands {
        let shard = ShardOfCommands()
        #expect(shard.replies("ZADD s 1 a 2 b") == ":2")
        let limited = shard.shard
        limited.quotas.setBudgets { Budget(PlanLimits(entriesMax: 3), used: limited.usage(of: $0).holdings) }
        return shard
    }

    @Test("A full plan refuses new members, while existing ones can change or be removed")
    func members() {
        let shard = nearlyFull()
        #expect(shard.replies("ZADD s 3 c", "ZADD s 4 d") == ":1 \(refusal)")
        #expect(shard.replies("ZADD s 5 a", "ZADD s CH 6 a 7 b", "ZINCRBY s 1 a") == ":0 :2 $1 7")
        #expect(shard.replies("ZADD t 1 a") == refusal)
        #expect(shard.replies("EXISTS t", "ZREM s b", "ZADD t 1 a") == ":0 :1 :1")
    }

    @Test("A command with several members is refused as a whole")
    func several() {
        let shard = nearlyFull()
        #expect(shard.replies("ZADD s 9 a 9 c 9 d", "ZSCORE s a", "ZCARD s") == "\(refusal) $1 1 :2")
        #expect(shard.replies("ZADD s XX 9 a 9 c 9 d", "ZSCORE s a") == ":0 $1 9")
        #expect(shard.replies("ZADD s 9 c 8 c", "ZCARD s") == ":1 :3")
        #expect(shard.replies("ZADD u 9 a 9 b", "EXISTS u") == "\(refusal) :0")
    }

    @Test("A command that was admitted ends although other shards fill the plan meanwhile", arguments: [false, true])
    func overtaken(isMoving: Bool) {
        let shard = ShardOfCommands()
        let total = Mutex(Holdings())
        shard.shard.quotas.follow { _ in
            Budget(PlanLimits(entriesMax: 5))
        } tallies: { _ in
            ProjectTally(
                report: { _ in total.withLock { $0.entries = 5 } }, total: { total.withLock { $0 } },
                isOutdated: { isMoving })
        }
        #expect(shard.replies("ZADD s 1 a 2 b 3 c") == ":3")
        shard.shard.beginStep()
        #expect(shard.replies("ZADD s 4 d").hasPrefix(isMoving ? ":1" : "-LIMIT"))
        #expect(shard.replies("ZADD s 4 a") == ":0")
    }

    @Test("A command that replaces a key is checked before it deletes anything, and RENAME is free")
    func replacing() {
        let shard = nearlyFull()
        #expect(shard.replies("COPY s t", "EXISTS t") == "\(refusal) :0")
        #expect(shard.replies("ZRANGESTORE t s 0 0", "ZCARD t") == ":1 :1")
        #expect(shard.replies("ZUNIONSTORE t 1 s", "ZCARD t", "ZCARD s") == "\(refusal) :1 :2")
        #expect(shard.replies("RENAME s u", "ZCARD u", "EXISTS s") == "+OK :2 :0")
        #expect(shard.replies("ZADD u 9 z") == refusal)
        #expect(shard.replies("DEL t", "ZADD u 9 z") == ":1 :1")
    }
}
