import ControlPlane
import NIOCore
import NIOEmbedded
import NodeCalls
import ShardEngine
import TestSupport
import Testing

@testable import RedisFrontend

@Suite("Runs that clients share", .timeLimit(.minutes(20)))
struct CoalescedBatchTests {
    @Test("Replies equal those of separate runs", arguments: UInt64(0)..<4)
    func twin(seed: UInt64) async throws {
        var results: [(replies: [[String]], workCount: Int)] = []
        for isDirect in [true, false] {
            var random = SplitMix64(seed: seed)
            let shards = HandShards()
            createLeaderboards(on: shards.shards[0], at: shards.now)
            try await Crowd.connect(12, to: shards, isDirect: isDirect) { crowd in
                var replies = [try await crowd.send([["SET text a"]])]
                for _ in 0..<25 { replies.append(try await crowd.send(Self.pipelines(12, &random))) }
                results.append((replies, shards.handedOverCount))
            }
        }
        #expect(results[0].replies == results[1].replies)
        #expect(results[0].workCount < results[1].workCount)
    }

    /// Clients write only members of their own, and nobody reads ranks meanwhile, so their order doesn't matter.
    private static func pipelines(_ count: Int, _ random: inout SplitMix64) -> [[String]] {
        let keys = random.pick([["a"], ["a", "leaderboard", "sum", "text"], (0..<30).map { "set-\($0)" }])
        let isWriting = random.below(2) == 0
        return (0..<count).map { client in
            let key = random.pick(keys)
            return (0..<random.pick([1, 1, 3, CommandCoalescer.commandCountMax, CommandCoalescer.commandCountMax + 1]))
                .map { _ in
                    let member = "m\(client)-\(random.below(4))"
                    if random.below(80) == 0 {
                        return random.pick(["PING", "ZSCORE a \(member)", "ZADD a x \(member)"])
                    }
                    let score = random.below(20) == 0 ? "0.5" : "\(random.below(1 << 30))"
                    return isWriting
                        ? "\(random.pick(["ZADD", "ZINCRBY"])) \(key) \(score) \(member)"
                        : "\(random.pick(["ZSCORE", "ZRANK", "ZREVRANK"])) \(key) \(member)"
                }
        }
    }

    @Test("Refused writes don't fail reads, and a client's later commands wait for its earlier ones")
    func failure() async throws {
        let shards = HandShards()
        try await Crowd.connect(3, to: shards) { crowd in
            shards.hold()
            #expect(try await crowd.send([["ZADD k 1 a"], ["ZSCORE k a"], ["ZADD k 2 b"]]) == ["", "", ""])
            #expect(try await crowd.send([[], ["PING"]]) == ["", "", ""])
            try await crowd.loop.executeInContext {
                shards.carryOut(failing: .noSpace)
                shards.carryOut()
            }
            let replies = try await crowd.send([])
            #expect(replies[0].hasPrefix("-MISCONF") && replies[2] == replies[0])
            #expect(replies[1] == "$-1\r\n+PONG\r\n")
        }
    }

    @Test("Replies for a durable record stand when the next one fails")
    func rounds() async throws {
        let shards = HandShards(records: RecordRoom(byteCountMax: 16 << 10))
        try await Crowd.connect(4, to: shards) { crowd in
            shards.hold()
            let padding = String(repeating: "x", count: 240)
            _ = try await crowd.send((0..<4).map { client in (0..<14).map { "ZADD k 1 \(client)-\($0)\(padding)" } })
            try await crowd.loop.executeInContext {
                shards.carryOut()
                shards.carryOut(failing: .noSpace)
            }
            shards.hold(false)
            let replies = try await crowd.send([]).joined().split(separator: "\r\n")
            let added = replies.prefix { $0 == ":1" }.count
            #expect(replies.count == 56 && 1..<56 ~= added && replies[added...].allSatisfy { $0.hasPrefix("-MISCONF") })
            #expect(try await crowd.send([["ZCARD k"]])[0] == ":\(added)\r\n")
        }
    }

    @Test("Commands that exceed the rate limit in part are charged once")
    func rateLimit() async throws {
        try await Crowd.connect(2, to: HandShards(), rate: Rate(requests: 10, seconds: 1, burst: 3)) { crowd in
            let replies = try await crowd.send([["ZADD k 1 a", "ZADD k 1 b"], ["ZADD k 1 c", "ZADD k 1 d"]])
            #expect(replies[0] == ":1\r\n:1\r\n" && replies[1].hasPrefix(":1\r\n-RATELIMIT"))
        }
    }

    @Test("Commands in a transaction are queued, and a client without a key is refused")
    func session() async throws {
        try await Crowd.connect(2, to: HandShards()) { crowd in
            try await crowd.ask("RESET", as: 1)
            _ = try await crowd.send([["MULTI"]])
            let replies = try await crowd.send([["ZADD k 1 a"], ["ZADD k 1 a"]])
            #expect(replies[0] == "+QUEUED\r\n" && replies[1].hasPrefix("-NOAUTH"))
        }
    }
}
