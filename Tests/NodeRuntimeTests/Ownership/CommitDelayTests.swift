import Leaderboards
import NodeCalls
import Synchronization
import TestSupport
import Testing

@testable import NodeRuntime

@Suite("The commit delay of bulk loads", .timeLimit(.minutes(20)))
struct CommitDelayTests {
    @Test("Records wait only if the log is congested and several shards have one", arguments: [2, 3, 50])
    func conditions(milliseconds: Int) {
        var delay = CommitDelay<Int>(appendsTaking: .milliseconds(milliseconds))
        #expect((1...3).map { delay.enter($0, at: .zero) } == [false, false, milliseconds > 3])
        for _ in 1...3 { delay.leave(at: .zero) }
        #expect([0.5, 2].map { delay.enter(1, at: .seconds($0)) } == [milliseconds > 3, false])
    }

    @Test("A batch ends when pipelines stop arriving, or at its limit", arguments: [0, 20, 1000])
    func end(lastArrival: Int) {
        var delay = CommitDelay<Int>(appendsTaking: .seconds(1))
        let members = (1...1000).filter { delay.enter($0, at: .zero) }
        #expect(members.count == CommitDelay<Int>.memberCountMax)
        var now = Duration.zero
        while true {
            delay.noteArrival(ofCommands: 1, at: min(now, .milliseconds(lastArrival)))
            switch delay.decide(at: now) {
            case .wait(let time): now += time
            case .append(let batch):
                #expect(batch == members && delay.members.isEmpty)
                #expect(now == min(.milliseconds(lastArrival) + delay.gap, CommitDelay<Int>.delayMax))
                return
            }
        }
    }

    @Test("A batch waits longer for missing commands, until the smaller load is the usual one")
    func missingCommands() {
        var delay = CommitDelay<Int>(appendsTaking: .seconds(1))
        var now = Duration.zero
        let waits = ([1000, 900] + Array(repeating: 500, count: 6)).map { count in
            let start = now
            for member in 1...3 { _ = delay.enter(member, at: now) }
            delay.noteArrival(ofCommands: count, at: now)
            while case .wait(let time) = delay.decide(at: now) { now += time }
            for _ in 1...3 { delay.leave(at: now) }
            return (now - start) / delay.gap
        }
        #expect(waits == [1, 1, 4, 4, 4, 4, 4, 1])
    }

    @Test("A steady load's batch ends sooner, and a straggler waits for the clients of the batch before it")
    func steadyLoad() {
        var delay = CommitDelay<Int>(appendsTaking: .seconds(1))
        var now = Duration.zero
        func wait() -> Double {
            let start = now
            for member in 1...3 { _ = delay.enter(member, at: now) }
            while case .wait(let time) = delay.decide(at: now) { now += time }
            return (now - start) / delay.gap
        }
        for _ in 1...3 { _ = delay.enter(0, at: now) }
        for (count, gaps) in [(1000, 1), (990, 0.25), (1005, 0.25)] {
            for _ in 1...3 { delay.leave(at: now) }
            delay.noteArrival(ofCommands: count, at: now)
            #expect(wait() == gaps)
        }
        delay.noteArrival(ofCommands: 10, at: now)
        now += delay.gap * 10
        for _ in 1...3 { delay.leave(at: now) }
        #expect(wait() == 4)
    }

    enum Interruption: CaseIterable { case neighbour, otherProtocol, read, largeRecord, handOver, stop }

    @Test("Nobody but the bulk load waits for its delay", arguments: Interruption.allCases)
    func interrupted(by interruption: Interruption) async throws {
        let place = ClusterPlace(shardCount: 1)
        let member = place.member(1)
        let (node, pipeline) = (member.node, TestWork(.enter("ann"), pipelinedCount: 10))
        try await place.run(member) {
            try await place.pass { await node.isOwner(of: .a) }
            let shard = try #require(node.environment.table.all.first)
            // A batch that has no timer, and so never ends.
            let load = try #require(node.environment.ownership?.bulkLoads.load(of: pipeline.project))
            load.delay.withLock { delay in
                delay = CommitDelay(appendsTaking: .seconds(1))
                for _ in 1...3 { _ = delay.enter(shard, at: BulkLoad.now + .seconds(3600)) }
            }
            _ = node.start(pipeline)
            try await place.pass { await shard.bulk.delay != nil }
            #expect(pipeline.endCount == 0 && load.delay.withLock { $0.members.count } == 2)
            switch interruption {
            case .neighbour:
                let work = TestWork(.enter("bob"), LeaderboardKey(project: "other", id: "a"), pipelinedCount: 10)
                #expect(await node.start(work).end() == nil)
            case .otherProtocol: #expect(await node.start(.enter("bob")).end() == nil)
            case .read: #expect(await node.start(.count).end() == nil)
            case .largeRecord: #expect(await node.start(TestWork(.enterMany(4500), pipelinedCount: 10)).end() == nil)
            case .handOver: #expect(await shard.handOver(to: nil))
            case .stop: break
            }
        }
        #expect(await pipeline.end() == nil)
    }
}

extension CommitDelay {
    /// For a log whose fastest append took a millisecond.
    fileprivate init(appendsTaking time: Duration) {
        self.init()
        for _ in 0..<200 { noteAppend(taking: time, fastest: .milliseconds(1)) }
    }
}
