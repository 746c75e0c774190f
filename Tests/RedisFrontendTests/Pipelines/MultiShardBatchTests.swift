import Leaderboards
import NIOEmbedded
import NodeCalls
import ShardEngine
import TestSupport
import Testing

@testable import RedisFrontend

@Suite("Tours of pipelined values")
struct MultiShardBatchTests {
    /// What a shard does with its work.
    private enum Conduct: CaseIterable {
        case answers, syncs, delays, refuses, refusesLater, losesRecord

        var runs: Bool { self != .refuses && self != .refusesLater }
        var succeeds: Bool { runs && self != .losesRecord }
    }

    /// Sendable because the test and the event loop take turns.
    private final class Receiver: WorkReceiver, @unchecked Sendable {
        let shards: HandShards
        var conduct = Conduct.answers
        var rest: (() -> Void)?
        var arrivalCount = 0

        init(_ shards: HandShards) { self.shards = shards }

        func lookAhead(toValueAt scanPlace: UInt64) -> ValueLookahead? { nil }

        func arrive(_ work: any ShardWork, at place: ShardPlace) {
            arrivalCount += 1
            let result: Result<LogPosition, ServiceError> = conduct.succeeds ? .success(.start) : .failure(.noSpace)
            switch conduct {
            case .answers: shards.enqueue(work, at: place)
            case .delays: rest = { self.shards.enqueue(work, at: place) }
            case .refuses: work.finish(result)
            case .refusesLater: rest = { work.finish(result) }
            case .syncs, .losesRecord:
                var record = shards.shards[place.index].makeRecord(at: shards.now)
                work.run(ShardStep(shard: shards.shards[place.index], seed: 7, waiting: nil), into: &record)
                rest = { work.finish(result) }
            }
        }
    }

    private let keys = HandShards.keys(for: 8)

    private func connect(_ body: (TestClient, [Receiver]) async throws -> Void) async throws {
        let shards = HandShards(count: keys.count)
        let receivers = keys.map { _ in Receiver(shards) }
        defer { shards.localShards = nil }
        try await TestClient.connect(to: shards) { client in
            shards.localShards = LocalShards(receivers.map { ($0, client.channel.eventLoop) })
            try await body(client, receivers)
        }
    }

    @Test("Replies wait for every shard, and a failure affects only its own command", arguments: [false, true])
    func failures(repeatsKey: Bool) async throws {
        var random = SplitMix64(seed: 56)
        var counts = keys.map { _ in 0 }
        let order = Array(keys.indices) + (repeatsKey ? [3] : [])
        try await connect { client, receivers in
            for _ in 0..<40 {
                for receiver in receivers { receiver.conduct = random.pick(Conduct.allCases) }
                if repeatsKey { receivers[3].conduct = .answers }
                var expected = ""
                for index in order {
                    let conduct = receivers[index].conduct
                    if conduct.runs { counts[index] += 1 }
                    expected +=
                        conduct.succeeds ? ":\(counts[index])" : "-MISCONF the disk is full: only reads are possible"
                    expected += "\r\n"
                }
                try await client.send(order.map { "INCR \(keys[$0])" })
                var received = try await client.received()
                while let waiting = receivers.filter({ $0.rest != nil }).randomElement(using: &random) {
                    #expect(received.isEmpty)
                    try await client.onLoop { if let rest = waiting.rest.take() { rest() } }
                    received = try await client.received()
                }
                #expect(received == expected)
            }
            #expect(receivers[3].arrivalCount == (repeatsKey ? 0 : 40))
        }
    }

    @Test("All commands run before the first record is durable, so they can share a sync")
    func oneSync() async throws {
        try await connect { client, receivers in
            for receiver in receivers { receiver.conduct = .syncs }
            try await client.send(keys.map { "INCR \($0)" })
            #expect(try await client.received().isEmpty)
            #expect(receivers.allSatisfy { $0.arrivalCount == 1 })
            try await client.onLoop { for receiver in receivers { receiver.rest.take()?() } }
            #expect(try await client.replies() == ":1 :1 :1 :1 :1 :1 :1 :1")
        }
    }
}
