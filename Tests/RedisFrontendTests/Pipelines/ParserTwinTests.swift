import NIOCore
import NodeCalls
import ShardEngine
import TestSupport
import Testing

@testable import NodeRuntime
@testable import RedisFrontend
@testable import RedisProtocol

/// Every direct command can also run through the full parser, with the same replies and effects.
@Suite("Direct commands compared with the full parser")
struct ParserTwinTests {
    @Test(
        "Random commands give the same replies and state either way, also in a replay", arguments: UInt64(0)..<20,
        [ProtocolVersion.v2, .v3])
    func twin(seed: UInt64, version: ProtocolVersion) throws {
        let (direct, full) = twins(seed: seed, version: version)
        let follower = TwinShard(version, isDirect: false).shard
        for payload in direct.payloads { try payload.withUnsafeBytes { try follower.apply(payload: $0) } }
        #expect(follower.stateHash() == full.shard.stateHash())
    }

    private func twins(seed: UInt64, version: ProtocolVersion) -> (TwinShard, TwinShard) {
        var random = SplitMix64(seed: seed)
        let (direct, full) = (TwinShard(version, isDirect: true), TwinShard(version, isDirect: false))
        for _ in 0..<40 {
            let commands = (0..<(1 + random.below(80))).map { _ in randomCommand(&random) }
            let replies = (direct.replies(to: commands), full.replies(to: commands))
            if replies.0 != replies.1 {
                Issue.record("seed \(seed): \(commands) answered \(replies.0), and by the full parser \(replies.1)")
                break
            }
        }
        #expect(direct.shard.stateHash() == full.shard.stateHash())
        #expect(direct.directCount > 500 && full.directCount == 0)
        return (direct, full)
    }

    private func randomCommand(_ random: inout SplitMix64) -> [String] {
        let key = random.pick(["a", "b", "c", "", "leaderboard", "sum"])
        let member = random.chance(25) ? random.pick(["", String(repeating: "m", count: 256)]) : "m\(random.below(40))"
        let score = random.pick([
            "1", "-1", "0", "-0", "0.1", "2.5", "1e3", "inf", "-inf", "+inf", "1e400", "nan", "x", "", " 1", "0x10",
            "3",
            "7", "100", "12345678901234567890", "1e-5",
        ])
        let rank = random.pick(["0", "1", "-1", "-2", "5", "100", "-100", "x", "1.5", "01", "", "9223372036854775808"])
        let other = random.pick(["0", "-1", "3", "-3", "-9223372036854775808", "9223372036854775807"])
        var command: [String] =
            switch random.below(12) {
            case 0, 1, 2: ["ZADD", key, score, member]
            case 3, 4: ["ZINCRBY", key, score, member]
            case 5: ["ZSCORE", key, member]
            case 6: ["ZRANK", key, member]
            case 7: ["ZREVRANK", key, member]
            case 8: ["ZCARD", key]
            case 9: ["ZRANGE", key, rank, other]
            case 10: ["ZREVRANGE", key, other, rank]
            default: random.pick([["ZREM", key, member], ["DEL", key], ["ZPOPMIN", key], ["EXPIRE", key, "100"]])
            }
        if command[0].hasSuffix("RANGE"), random.chance(2) {
            command.append(random.pick(["WITHSCORES", "withscores", "WithScores", "REV", "x"]))
        }
        if random.chance(30) { command.append("more") }
        if random.chance(30) { command.removeLast() }
        if random.chance(3) {
            command[0] = String(command[0].map { random.chance(2) ? Character($0.lowercased()) : $0 })
        }
        return command
    }
}
