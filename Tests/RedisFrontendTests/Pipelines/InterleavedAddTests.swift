import ControlPlane
import Leaderboards
import NodeCalls
import RedisProtocol
import ShardEngine
import ShardModel
import TestSupport
import Testing

@testable import RedisFrontend

@Suite("ZADDs that alternate between sets")
struct InterleavedAddTests {
    @Test("have the replies, usage and state of single commands, also at the limits", arguments: UInt64(0)..<4)
    func twin(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let twins = [true, false].map { isDirect in
            let records = seed & 1 == 0 ? RecordRoom() : RecordRoom(byteCountMax: 12_000)
            let twin = TwinShard(.v2, isDirect: isDirect, records: records)
            _ = twin.replies(to: [["SET", "text", "a"]])
            let used = twin.shard.usage(of: "p").holdings
            if seed & 2 != 0 { twin.shard.quotas.setBudgets { _ in Budget(PlanLimits(entriesMax: 1500), used: used) } }
            return twin
        }
        for _ in 0..<40 {
            let keys = (0..<random.pick([2, 3, 8, 12])).map { "set-\($0)" }
            let commands = (0...random.below(400)).map { _ in
                let key = random.below(300) == 0 ? random.pick(["leaderboard", "sum", "text"]) : random.pick(keys)
                let member = "m\(random.below(random.pick([3, 400])))"
                if random.below(300) == 0 { return random.pick([["DEL", keys[0]], ["ZRANK", key, member]]) }
                return ["ZADD", key, "\(random.below(5))", member]
            }
            try #require(twins[0].replies(to: commands) == twins[1].replies(to: commands))
            try #require(twins[0].shard.stateHash() == twins[1].shard.stateHash())
            try #require(twins[0].shard.usage(of: "p") == twins[1].shard.usage(of: "p"))
        }
        #expect(twins[0].payloads != twins[1].payloads, "no commands were reordered")
    }

    @Test("keep their order within a set whose key the cache has evicted")
    func evictedKey() {
        var keys = KeyTable()
        let indices = ["a", "b", "a"].map {
            keys.add(KeyReference(LeaderboardKey(project: "p", id: $0), at: ShardPlace(index: 0)))
        }
        #expect(indices == [0, 1, 0])
    }
}
