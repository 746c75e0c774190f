import Leaderboards
import ShardEngine
import ShardModel
import Testing

@testable import RedisFrontend

/// What a comparison with redis-server can't show: plans, limits, leaderboards and a clock that is set.
@Suite("Strings, hashes and sets")
struct ValueCommandTests {
    @Test("A full plan refuses what would add bytes, and takes removals")
    func plan() {
        let shard = ShardOfCommands()
        let (limited, text) = (shard.shard, String(repeating: "x", count: 6000))
        #expect(shard.replies("SET a \(text)") == "+OK")
        limited.quotas.setBudgets { Budget(PlanLimits(storedBytesMax: 10_000), used: limited.usage(of: $0).holdings) }
        for command in ["SET b", "APPEND a", "HSET b f", "SADD b", "MSET c 1 b"] {
            #expect(shard.replies("\(command) \(text)").hasPrefix("-LIMIT"), "\(command)")
        }
        #expect(shard.replies("COPY a b").hasPrefix("-LIMIT"))
        #expect(shard.replies("EXISTS b c", "STRLEN a", "DEL a", "SADD b \(text)") == ":0 :6000 :1 :1")
    }

    @Test("A value ends at its time, and a new one of its name has no time")
    func expiry() {
        let shard = ShardOfCommands()
        #expect(shard.replies("SET a 1 EX 10", "HSET h f 1", "EXPIRE h 10") == "+OK :1 :1")
        shard.now = Timestamp(seconds: 1_800_000_009)
        #expect(shard.replies("TTL a", "HGET h f") == ":1 $1 1")
        shard.now = Timestamp(seconds: 1_800_000_011)
        #expect(shard.replies("GET a", "HLEN h", "HSET h g 2", "TTL h", "HKEYS h") == "$-1 :0 :1 :-1 *1 $1 g")
    }

    @Test("No value takes the place of a leaderboard", arguments: ["SET b 1", "MSET b 1", "HSET b f 1", "SADD b m"])
    func leaderboard(command: String) {
        let shard = ShardOfCommands()
        shard.create("b")
        #expect(shard.replies("ZADD b 1 ann") == ":1")
        #expect(shard.replies(command).hasPrefix("-"))
        #expect(shard.replies("TYPE b", "ZCARD b") == "+zset :1")
    }

    @Test("A small hash has its fields in the order in which they were first set")
    func order() {
        let shard = ShardOfCommands()
        #expect(shard.replies("HSET h c 1 a 2 b 3", "HSET h a 4", "HDEL h c", "HSET h c 5") == ":3 :0 :1 :1")
        #expect(shard.replies("HKEYS h") == "*3 $1 a $1 b $1 c")
    }

    @Test(
        "A reply with too many entries is refused, and nothing is removed",
        arguments: [
            "HGETALL h", "HKEYS h", "HRANDFIELD h -3", "SMEMBERS s", "SRANDMEMBER s -3", "SUNION s", "SPOP s 3",
        ])
    func longReply(command: String) {
        let shard = ShardOfCommands()
        #expect(shard.replies("HSET h a 1 b 2 c 3", "SADD s a b c") == ":3 :3")
        shard.replyByteCountMax = 2 * 64
        #expect(shard.replies(command).hasPrefix("-ERR the reply would have more than"))
        #expect(shard.replies("SCARD s") == ":3")
    }

    @Test("Reading writes no record")
    func reading() {
        let shard = ShardOfCommands()
        #expect(shard.replies("SET a 1", "HSET h f 1", "SADD s m") == "+OK :1 :1")
        _ = shard.replies("GET a", "HGETALL h", "SMEMBERS s", "SETNX a 2", "HDEL h none", "SADD s m", "GET none")
        #expect(shard.recordCount == 1)
    }
}
