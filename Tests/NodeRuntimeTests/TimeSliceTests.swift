import Leaderboards
import NIOCore
import NodeCalls
import ShardEngine
import ShardModel
import StoragePorts
import Synchronization
import Testing

@testable import NodeRuntime

/// Slices of no length end at each look at the clock, so these tests count work.
@Suite("Bulk work in time slices", .timeLimit(.minutes(20)))
struct TimeSliceTests {
    /// Enters ten members, one in each slice.
    private final class Bulk: ShardWork {
        let count = Counter()
        /// Gets the result.
        let outcome = TestWork(.count)
        private let name: String
        private let afterSlice: @Sendable (Int) -> Void

        init(name: String = "member", afterSlice: @escaping @Sendable (Int) -> Void = { _ in }) {
            (self.name, self.afterSlice) = (name, afterSlice)
        }

        var project: String { outcome.project }
        var cost: Int { 10 }
        var isBulk: Bool { true }
        var isChanging: Bool { true }

        func missing(in shard: Shard) -> [MissingPiece] { [] }
        func finish(_ result: Result<LogPosition, ServiceError>) { outcome.finish(result) }

        func run(_ step: ShardStep, into record: inout RecordBuilder) {
            repeat {
                count.value += 1
                TestWork(.enter("\(name) \(count.value)")).run(step, into: &record)
            } while count.value < 10 && step.slice?.pause(after: TimeSlice.costMin) != true
            afterSlice(count.value)
        }
    }

    private func withNode(_ body: (NodePlace, Node, ShardActor) async throws -> Void) async throws {
        let place = NodePlace()
        place.configuration.timeSlice = .zero
        try await place.run { node async throws in
            #expect(await node.start(.enter("ann")).end() == nil)
            try await body(place, node, node.shards()[0])
        }
    }

    @Test("A lone writer needs one record, and other tasks run between its slices")
    func alone() async throws {
        try await withNode { _, node, shard in
            let (before, others) = (await shard.tail.number, Counter())
            let bulk = Bulk { count in
                shard.eventLoop.execute { others.value += 1 }
                #expect(others.value == count - 1)
            }
            node.enqueue(bulk, at: ShardPlace(index: 0))
            #expect(await bulk.outcome.end() == nil)
            #expect(bulk.count.value == 10)
            #expect(await shard.tail.number == before + 1)
        }
    }

    @Test("Another request for the shard ends the record, and the work with it", arguments: [true, false])
    func neighbour(writes: Bool) async throws {
        try await withNode { _, node, shard in
            let other = TestWork(writes ? .enter("bob") : .count, LeaderboardKey(project: "other", id: "a"))
            let bulk = Bulk { if $0 == 3 { shard.eventLoop.execute { _ = node.start(other) } } }
            node.enqueue(bulk, at: ShardPlace(index: 0))
            #expect(await other.end() == nil)
            #expect(await bulk.outcome.end() == nil)
            #expect(bulk.count.value == 3)
        }
    }

    @Test("All slices fail together")
    func failure() async throws {
        try await withNode { place, node, _ in
            let bulk = Bulk()
            place.log.step()
            node.enqueue(bulk, at: ShardPlace(index: 0))
            await place.log.arrival()
            place.log.decide(.noSpace)
            place.log.run()
            #expect(await bulk.outcome.end() == .noSpace)
            let count = node.start(.count)
            #expect(await count.end() == nil)
            #expect([bulk.count.value, count.count] == [10, 1])
        }
    }

    @Test("Other tasks run between the writes of a backlog")
    func backlog() async throws {
        let place = NodePlace()
        (place.configuration.timeSlice, place.configuration.pendingBytesMax) = (.zero, 1000)
        try await place.run { node async throws in
            #expect(await node.start(.enter("ann")).end() == nil)
            place.log.step()
            _ = node.start(.enter("bob"))
            await place.log.arrival()
            _ = node.start(.enterMany(100))
            let (shard, pending) = (try node.shards()[0], Counter())
            let writes = (0..<3).map { number in
                Bulk(name: "member \(number)") { count in
                    guard count == 1 else { return }
                    #expect(pending.value == 0)
                    pending.value += 1
                    shard.eventLoop.execute { pending.value -= 1 }
                }
            }
            for write in writes { node.enqueue(write, at: ShardPlace(index: 0)) }
            try await node.catchUp()
            #expect(writes.allSatisfy { $0.count.value == 0 })
            place.log.run()
            for write in writes { #expect(await write.outcome.end() == nil) }
        }
    }

    @Test("An upload counts each line once", arguments: [Durability.durable, .relaxed])
    func upload(durability: Durability) async throws {
        let place = NodePlace()
        (place.configuration.timeSlice, place.configuration.durability) = (.zero, durability)
        try await place.run { node async throws in
            _ = try await node.create(.a, .points())
            var batch = SubmissionBatch()
            for line in 1...10 * TimeSlice.costMin {
                var submission = Submission()
                submission.leaderboard = batch.append(LeaderboardKey.a.id.utf8)
                submission.user = batch.append("player \(line)".utf8)
                submission.score.append(.integer(1))
                submission.line = UInt64(line)
                batch.submissions.append(submission)
            }
            let shard = try node.shards()[0]
            let before = await shard.stepCount
            let first = try await node.submit(batch, project: LeaderboardKey.a.project, upload: "u")
            #expect(await shard.stepCount == before + 10)
            #expect(try first.count { try $0.outcome.get().isAccepted } == batch.count)
            let second = try await node.submit(batch, project: LeaderboardKey.a.project, upload: "u")
            #expect(try second.count { try $0.outcome.get().status == .refused(.alreadyUploaded) } == batch.count)
        }
    }

    @Test("Projects take turns, however much each has queued")
    func turns() async throws {
        try await withNode { _, _, shard in
            let order = Mutex("")
            try await shard.eventLoop.submit {
                for name in ["a", "a", "a", "a", "b", "b"] {
                    shard.bulkQueue.add(for: name) { order.withLock { $0 += name } }
                }
            }.get()
            await until { order.withLock { $0.count == 6 } }
            let served = order.withLock { $0 }
            // A newcomer has a quantum left, besides that of its first turn.
            #expect(served == "aabbaa")
        }
    }

    @Test("Short pieces of work use up a slice together, and a gap restores it")
    func accounting() {
        let clock = ManualClock()
        let slice = TimeSlice(of: .milliseconds(2), by: clock)
        for isUsedUp in [false, true] {
            slice.begin()
            clock.advance(by: .milliseconds(1))
            #expect(!slice.pause(after: TimeSlice.costMin))
            slice.end()
            #expect(slice.isUsedUp == isUsedUp)
        }
        clock.advance(by: .milliseconds(1))
        #expect(!slice.isUsedUp)
    }
}
