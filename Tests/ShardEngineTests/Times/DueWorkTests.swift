import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Due work")
struct DueWorkTests {
    private static let day = Duration.seconds(86_400)
    private var daily: LeaderboardDefinition {
        LeaderboardDefinition(
            columns: [Examples.column()], windows: [WindowDefinition(name: "daily", schedule: .every(.daily))])
    }

    @Test("A project's few leaderboards don't wait for another's many")
    func turns() {
        var queue = DueQueue(["many": Array(1...1000), "few": [1001]], at: Examples.start, nextDue: .never)
        var order: [UInt32] = []
        while let next = queue.nextStep.first {
            order.append(next)
            queue.removeFirst()
        }
        #expect(order.firstIndex(of: 1001) == DueQueue.stepCountMax)
        #expect(order.sorted() == Array(1...1001))
    }

    @Test("A long queue is searched again only if something else has become due")
    func search() {
        let (soon, later) = (Examples.start.advanced(by: .seconds(1)), Examples.start.advanced(by: .seconds(5)))
        var queue = DueQueue(["p": [1, 2]], at: Examples.start, nextDue: .never)
        queue.note(Examples.start)
        #expect(!queue.needsSearch(at: later))
        queue.note(soon)
        #expect(!queue.needsSearch(at: soon))
        #expect(queue.needsSearch(at: later))
    }

    @Test("A large leaderboard is searched for idle players in pieces")
    func idlePlayers() throws {
        var definition = daily
        definition.expiry = Expiry(idleDays: 1)
        let harness = Examples.harness(definition)
        let count = Leaderboard.ExpiryScan.stepCountMax + 10
        for players in [0..<count, 1..<count - 1] {
            for first in stride(from: players.lowerBound, to: players.upperBound, by: 500) {
                let scores = players[first...].prefix(500).map { Entrant(user: "m\($0)", score: [.integer(1)]) }
                _ = try harness.submit(SubmissionBatch(scores))
                harness.commit()
            }
            harness.now = harness.now.advanced(by: Self.day)
        }
        var removed: [Int] = []
        for _ in 0..<5 where harness.shard.hasDueWork(at: harness.now) {
            try harness.closeDueSeasons()
            harness.commit()
            removed.append(count - (try harness.shard.describe(Examples.key, now: harness.now).entryCount))
        }
        #expect(removed.first == 1)
        #expect(removed.last == 2)
        #expect(!harness.shard.hasDueWork(at: harness.now))
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("Dropping many pages of notes leaves exactly the others", arguments: [0, 1, 2] as [UInt8])
    func notes(prefix: UInt8) {
        var (all, others) = (Notes(), Notes())
        let value = [UInt8](repeating: 7, count: 500)
        for number in 0..<6000 {
            let key = [UInt8(number % 3), UInt8(number / 256), UInt8(number % 256)]
            all[key] = value
            if key[0] != prefix { others[key] = value }
        }
        all.removeAll(withPrefix: [prefix])
        #expect(all.content == others.content)
        #expect(all.byteCount == others.byteCount)
        #expect(all.pages.flatMap { $0.bytes } == others.pages.flatMap { $0.bytes })
        #expect(all.pageCount == all.serials.count)
    }
}
