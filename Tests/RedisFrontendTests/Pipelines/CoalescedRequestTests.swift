import NIOEmbedded
import NodeCalls
import ShardEngine
import TestSupport
import Testing

@testable import RedisFrontend

@Suite("Requests to an owner that clients share", .timeLimit(.minutes(20)))
struct CoalescedRequestTests {
    private let keys = HandShards.keys(for: 2)

    /// Each client adds to a member of its own in both shards.
    private func increments(clientCount: Int, length: Int = CoalescedPipeline.commandCountMin) -> [[String]] {
        (0..<clientCount).map { client in (0..<length).map { "ZINCRBY \(keys[$0 % 2]) \(client + 1) m\(client)" } }
    }

    @Test(
        "Replies equal a standalone node's, also if a record has room for only some commands",
        arguments: UInt64(0)..<6, [[], [0], [0, 1, 2]] as [Set<Int>])
    func twin(seed: UInt64, owned: Set<Int>) async throws {
        var random = SplitMix64(seed: seed)
        // Clients have members of their own, so their order doesn't matter.
        let pipelines = (0..<24).map { client in
            (0..<random.pick([3, 130, 240, 400])).map { _ in
                let key = random.below(20) == 0 ? "leaderboard" : "set-\(random.below(seed % 2 == 0 ? 8 : 60))"
                let member = "member-of-client-\(client)-\(random.below(9))"
                if random.below(600) == 0 {
                    return random.pick([
                        "PING", "ZREM \(key) \(member)", "ZSCORE \(key) \(String(repeating: "x", count: 256))",
                    ])
                }
                let write = "\(key) \(random.pick(["7", "42", "0.5", "9007199254740993", "inf", "-inf"])) \(member)"
                return random.pick(["ZADD \(write)", "ZINCRBY \(write)", "ZSCORE \(key) \(member)"])
            }
        }
        let alone = HandShards(count: 3)
        let shards = HandShards(count: 3, records: seed < 3 ? RecordRoom() : RecordRoom(byteCountMax: 12_000))
        for shard in alone.shards + shards.shards { createLeaderboards(on: shard, at: shards.now) }
        var expected: [String] = []
        try await Crowd.connect(24, to: alone) { expected = try await $0.send(pipelines) }
        let owner = HandOwner(shards, owning: owned)
        try await Crowd.connect(24, to: owner) { crowd in
            let replies = try await crowd.send(pipelines, answering: owner)
            #expect(replies == expected)
        }
    }

    @Test("Ranks follow the writes before them")
    func ranks() async throws {
        let lines = (0..<200).flatMap { number in
            ["ZADD \(keys[number % 2]) \(number % 7) m\(number)"]
                + ["ZRANK", "ZREVRANK"].map { "\($0) \(keys[number % 2]) m\(number / 3)" }
        }
        var expected: [String] = []
        try await Crowd.connect(1, to: HandShards(count: 2)) { expected = try await $0.send([lines]) }
        let owner = HandOwner(HandShards(count: 2), owning: [0])
        try await Crowd.connect(1, to: owner) { crowd in
            let replies = try await crowd.send([lines], answering: owner)
            #expect(replies == expected)
        }
    }

    @Test("The node's own shards get joint requests too")
    func ownShards() async throws {
        let shards = HandShards(count: 2)
        try await Crowd.connect(4, to: HandOwner(shards, owning: [0, 1])) { crowd in
            let replies = try await crowd.send(increments(clientCount: 4))
            #expect(replies.map { $0.split(separator: "\r\n").last } == ["64", "128", "192", "256"])
            #expect(shards.handedOverCount == 2)
        }
    }

    @Test("Pipelines of reads or of one shard aren't combined", arguments: 0..<2)
    func uncombined(kind: Int) async throws {
        let owner = HandOwner(HandShards(count: 2))
        let lines = (0..<200).map {
            ["ZSCORE \(keys[$0 % 2]) m", "ZADD \(keys[0]) 1 m"][kind]
        }
        try await Crowd.connect(2, to: owner) { crowd in
            _ = try await crowd.send([lines, lines])
            #expect(try await crowd.answer(owner) == (kind == 1 ? 2 : 4))
        }
    }

    @Test("A refusal of one shard's writes fails neither its reads nor other shards")
    func refusal() async throws {
        let shards = HandShards(count: 2)
        let reader = (0..<128).map { $0 % 2 == 0 ? "ZSCORE \(keys[0]) m" : "ZINCRBY \(keys[1]) 1 r" }
        try await Crowd.connect(2, to: HandOwner(shards, owning: [0, 1])) { crowd in
            shards.hold()
            _ = try await crowd.send([reader] + increments(clientCount: 1))
            try await crowd.loop.executeInContext {
                shards.carryOut(failing: .noSpace)
                while shards.carryOut() {}
            }
            let replies = try await crowd.send([]).map { $0.split(separator: "\r\n") }
            #expect(replies.map { $0.count { $0.hasPrefix("-") } } == [0, 64])
            #expect(replies.map(\.last) == ["64", "64"])
        }
    }

    @Test("Only long pipelines share one request for each shard", arguments: [(128, 2), (126, 8)])
    func requestCount(length: Int, expected: Int) async throws {
        let owner = HandOwner(HandShards(count: 2))
        try await Crowd.connect(4, to: owner) { crowd in
            _ = try await crowd.send(increments(clientCount: 4, length: length))
            #expect(try await crowd.answer(owner) == expected)
        }
    }

    @Test("Projects don't share a request")
    func projects() async throws {
        let owner = HandOwner(HandShards(count: 2))
        try await Crowd.connect(2, to: owner) { crowd in
            try await crowd.ask("AUTH \(Crowd.otherProjectsKey)", as: 1)
            let lines = (0..<128).map { "ZADD set-\($0) 1 ann" }
            _ = try await crowd.send([lines, lines])
            #expect(try await crowd.answer(owner) == 4)
            #expect(try await crowd.send([]).allSatisfy { $0 == String(repeating: ":1\r\n", count: 128) })
        }
    }

    @Test(
        "After a moved key or an older owner, each client's commands are sent again by themselves",
        arguments: [ServiceError.homeMoved, .unknownOperation])
    func sentAgain(error: ServiceError) async throws {
        let owner = HandOwner(HandShards(count: 2))
        try await Crowd.connect(2, to: owner) { crowd in
            _ = try await crowd.send(increments(clientCount: 2))
            #expect(try await crowd.answer(owner, failing: error) == 2)
            #expect(try await crowd.answer(owner) == 4)
            #expect(try await crowd.send([]).map { $0.split(separator: "\r\n").last } == ["64", "128"])
        }
    }

    @Test("An unknown outcome reaches every client, and nothing is sent again")
    func unknownOutcome() async throws {
        let owner = HandOwner(HandShards(count: 2))
        try await Crowd.connect(2, to: owner) { crowd in
            _ = try await crowd.send(increments(clientCount: 2))
            #expect(try await crowd.answer(owner, failing: .outcomeUnknown("no response")) == 2)
            for client in 0..<2 {
                let replies = try await crowd.reply(to: client).split(separator: "\r\n")
                #expect(replies.count == 128 && replies.allSatisfy { $0.hasPrefix("-ERR") })
            }
            #expect(try await crowd.answer(owner) == 0)
        }
    }
}

extension Crowd {
    fileprivate func answer(_ owner: HandOwner, failing error: ServiceError? = nil) async throws -> Int {
        try await loop.executeInContext { owner.answer(on: loop, failing: error) }
    }

    fileprivate func send(_ pipelines: [[String]], answering owner: HandOwner) async throws -> [String] {
        var replies = try await send(pipelines)
        while try await answer(owner) > 0 { replies = zip(replies, try await send([])).map { $0 + $1 } }
        return replies
    }
}
