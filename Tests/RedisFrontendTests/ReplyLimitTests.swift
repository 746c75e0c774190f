import ShardEngine
import Testing

/// No reply is longer than configured.
@Suite("Reply limits")
struct ReplyLimitTests {
    private let refusal = "-ERR the reply would have more than 2 entries, the maximum: request a smaller range"

    @Test(
        "A reply with too many entries is refused, whatever the command",
        arguments: [
            "ZRANGE s 0 -1", "ZUNION 1 s", "ZINTER 1 s", "ZDIFF 1 s", "ZRANDMEMBER s 3", "ZRANDMEMBER s -3",
            "ZPOPMIN s 3", "ZMPOP 1 s MAX COUNT 3",
        ])
    func refused(command: String) {
        let shard = ShardOfCommands()
        #expect(shard.replies("ZADD s 1 a 2 b 3 c") == ":3")
        shard.replyByteCountMax = 2 * 64
        #expect(shard.replies(command, "ZCARD s") == "\(refusal) :3")
    }

    @Test("More draws than the maximum are refused, not cut short")
    func manyDraws() {
        let shard = ShardOfCommands()
        #expect(shard.replies("ZADD s 1 a", "ZRANDMEMBER s -2") == ":1 *2 $1 a $1 a")
        #expect(
            shard.replies("ZRANDMEMBER s -1048577").hasPrefix("-ERR the reply would have more than 1048576 entries"))
    }

    @Test("A DEL of more sorted sets than a record can list deletes none")
    func manySets() {
        var settings = ShardSettings()
        settings.records = RecordRoom(byteCountMax: 4096)
        let (shard, keys) = (ShardOfCommands(settings: settings), (0..<1500).map { "k\($0)" })
        for key in keys { #expect(shard.replies("ZADD \(key) 1 a") == ":1") }
        #expect(shard.replies("DEL " + keys.joined(separator: " ")).hasPrefix("-ERR one command can change at most"))
        #expect(shard.replies("DEL " + keys.prefix(600).joined(separator: " ")) == ":600")
    }

    @Test("A scan returns fewer entries at a time than the client asks for")
    func scan() {
        let shard = ShardOfCommands()
        #expect(shard.replies("ZADD s 1 a 2 b 3 c") == ":3")
        shard.replyByteCountMax = 2 * 64
        #expect(shard.replies("ZSCAN s 0 COUNT 100") == "*2 $1 2 *4 $1 a $1 1 $1 b $1 2")
        #expect(shard.replies("ZSCAN s 2 COUNT 100") == "*2 $1 0 *2 $1 c $1 3")
    }
}
