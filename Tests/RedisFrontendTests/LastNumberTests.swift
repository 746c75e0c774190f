import Testing

@testable import ShardEngine

@Suite("A shard that has given out all its numbers")
struct LastNumberTests {
    @Test("It refuses to create or rename a sorted set, and serves those that it has")
    func refusals() {
        let shard = ShardOfCommands()
        let many = (0..<2000).map { "\($0) player-\($0)" }.joined(separator: " ")
        #expect(shard.replies("ZADD large \(many)", "SET word a") == ":2000 +OK")
        shard.shard.nextNumber = .max - (1 << 20) - 1
        #expect(shard.replies("ZADD small 1 ann") == ":1")

        let refusal = "-ERR limit of 4293918719 reached: keys that a shard ever had"
        let lines = [
            "ZADD new 1 ann", "RENAME large new", "RENAME small new", "COPY small new", "ZUNIONSTORE new 1 large",
        ]
        for line in lines { #expect(shard.replies(line) == refusal, "\(line)") }
        #expect(shard.replies("ZADD small 2 bob", "ZCARD large", "EXISTS new") == ":1 :2000 :0")
        #expect(shard.replies("RENAME word other", "DEL large") == "+OK :1")
    }
}
