import NIOEmbedded
import NodeCalls
import ShardEngine
import TestSupport
import Testing

@testable import RedisFrontend

@Suite("Requests to an owner that clients share", .timeLimit(.minutes(20)))
struct JointRequestTests {
    private let keys = HandShards.keys(for: 2)

    /// Each client adds to a member of its own in both shards.
    private func increments(clientCount: Int, length: Int = JointRequests.pipelineCountMin) -> [[String]] {
        (0..<clientCount).map { client in (0..<length).map { "ZINCRBY \(keys[$0 % 2]) \(client + 1) m\(client)" } }
    }

    @Test("Replies equal the owner's, also if a record has room for only some commands", arguments: UInt64(0)..<4)
    func twin(seed: UInt64) async throws {
        var random = SplitMix64(seed: seed)
        // Clients have members of their own, so their order doesn't matter.
        let pipelines = (0..<24).map { client in
            (0..<random.pick([3, 130, 240, 400])).map { _ in
                let (key, member) = ("set-\(random.below(8))", "member-of-client-\(client)-\(random.below(9))")
                if random.below(600) == 0 { return random.pick(["PING", "ZREM \(key) \(member)"]) }
                let write = "\(key) \(random.below(100)) \(member)"
                return random.pick(["ZADD \(write)", "ZINCRBY \(write)", "ZSCORE \(key) \(member)"])
            }
        }
        var expected: [String] = []
        try await Crowd.connect(24, to: HandShards(count: 2)) { expected = try await $0.send(pipelines) }
        let owner = HandOwner(HandShards(count: 2, records: seed < 2 ? RecordRoom() : RecordRoom(byteCountMax: 12_000)))
        try await Crowd.connect(24, to: owner) { crowd in
            var replies = try await crowd.send(pipelines)
            while try await crowd.answer(owner) > 0 { replies = zip(replies, try await crowd.send([])).map { $0 + $1 } }
            #expect(replies == expected)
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

    @Test("If a key has moved to another region, each client's commands are sent again by themselves")
    func movedKey() async throws {
        let owner = HandOwner(HandShards(count: 2))
        try await Crowd.connect(2, to: owner) { crowd in
            _ = try await crowd.send(increments(clientCount: 2))
            #expect(try await crowd.answer(owner, failing: .homeMoved) == 2)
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
        try await loop.executeInContext { owner.answer(failing: error) }
    }
}
