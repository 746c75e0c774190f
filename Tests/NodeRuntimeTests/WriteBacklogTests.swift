import InMemoryPorts
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import StoragePorts
import TestSupport
import Testing

@testable import NodeRuntime

@Suite("Writes that fill a record", .timeLimit(.minutes(20)))
struct WriteBacklogTests {
    /// Holds one record in the log, and fills the next one.
    private func withFullRecord(members: Int = 100, _ body: (NodePlace, Node) async throws -> Void) async throws {
        let place = NodePlace()
        place.configuration.pendingBytesMax = 1000
        try await place.run { node async throws in
            #expect(await node.start(.enter("ann")).end() == nil)
            place.log.step()
            _ = node.start(.enter("bob"))
            await place.log.arrival()
            _ = node.start(.enterMany(members))
            try await body(place, node)
        }
    }

    @Test("wait for later records, up to a limit")
    func waiting() async throws {
        try await withFullRecord { place, node in
            let pipelines = (0...WriteBacklog.bounds.countMax / 2).map {
                node.start(TestWork(.enter("player \($0)"), pipelinedCount: 1))
            }
            #expect(await pipelines.last?.end() == .overloaded(retryAfter: 1))
            #expect(pipelines.allSatisfy { $0.runCount == 0 })
            place.log.run()
            for work in pipelines.dropLast() { #expect(await work.end() == nil) }
            #expect(pipelines.dropLast().allSatisfy { $0.runCount == 1 })
        }
    }

    @Test("are refused without running if the disk fills up in the meantime")
    func failure() async throws {
        try await withFullRecord { place, node in
            let pipeline = node.start(TestWork(.enter("cid"), pipelinedCount: 1))
            try await node.catchUp()
            place.log.decide(.noSpace)
            place.log.run()
            #expect(await pipeline.end() == .noSpace)
            #expect(pipeline.runCount == 0)
        }
    }

    @Test("leave room for cheap writes")
    func room() async throws {
        try await withFullRecord(members: 30) { place, node in
            let long = node.start(TestWork(.enter("cid"), cost: 100, pipelinedCount: 100))
            let short = node.start(TestWork(.enter("dan"), pipelinedCount: 1))
            try await node.catchUp()
            #expect(long.runCount == 0 && short.runCount == 1)
            place.log.run()
            #expect(await long.end() == nil)
        }
    }

    @Test("get only their own project refused")
    func neighbours() async throws {
        try await withFullRecord { place, node in
            let other = LeaderboardKey(project: "other", id: "a")
            let flood = (0...WriteBacklog.countMin).map { _ in node.start(TestWork(.enterMany(100), cost: 100)) }
            #expect(await flood.last?.end() == .overloaded(retryAfter: 1))
            let called = node.start(.enter("ann"), other)
            async let awaited = node.create(LeaderboardKey(project: "other", id: "b"), .points())
            try await node.catchUp(other)
            place.log.run()
            _ = try await awaited
            for work in [called] + flood.dropLast() { #expect(await work.end() == nil) }
        }
    }

    @Test("take turns with those of other projects")
    func fairness() {
        var backlog = WriteBacklog(byteCountMax: 1000)
        for project in Array(repeating: "bulk", count: 1000) + ["other"] {
            let work = TestWork(.enter("ann"), LeaderboardKey(project: project, id: "a"))
            _ = backlog.add(.work(work, ShardPlace(index: 0)), of: project, .init(cost: 100))
        }
        var order: [String] = []
        while case .work(let work, _)? = backlog.next() { order.append(work.project) }
        // A new project starts with a quantum, and gets another in its turn.
        #expect(order.count == 1001 && order.firstIndex(of: "other") == 2 * WriteBacklog.bounds.quantum / 100)
    }
}
