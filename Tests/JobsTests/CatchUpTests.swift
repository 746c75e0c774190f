import EventHistories
import Leaderboards
import Logging
import LoggingSupport
import ShardModel
import Synchronization
import Testing

@testable import Jobs
@testable import NodeCalls

@Suite("Catching up", .timeLimit(.minutes(20)))
struct CatchUpTests {
    private static let patience = Duration.seconds(600)
    private static let key = LeaderboardKey(project: "game", id: "race")

    private func makeJobs(owning shards: Set<Int> = [0, 1]) -> NodeJobs {
        NodeJobs(layout: { ShardLayout(2) }, ownership: { shards })
    }

    /// Returns one element after another, and the last for ever.
    private final class Script: Sendable {
        private let rest: Mutex<[[PendingWork]]>

        init(_ rounds: [PendingWork]...) { rest = Mutex(rounds) }

        var count: Int { rest.withLock(\.count) }

        func next() -> [PendingWork] { rest.withLock { $0.count > 1 ? $0.removeFirst() : $0[0] } }
    }

    private struct Links: PeerLinks {
        /// Nil for a node of an older version.
        let other: NodeJobs?

        func call(_ operation: PeerOperation, _ request: [UInt8], to node: UInt64, within time: Duration)
            async throws(ServiceError) -> [UInt8]
        {
            guard let answer = await other?.answer(operation, request) else { throw .unknownOperation }
            return answer
        }
    }

    private func pair(_ own: NodeJobs, _ other: NodeJobs?) -> CatchUp {
        CatchUp(own, name: "a", peers: CatchUp.Peers(Links(other: other)) { [(2, "b")] })
    }

    private func failure(of catchUp: CatchUp, _ kind: JobKind) async -> NotCaughtUp? {
        await #expect(throws: NotCaughtUp.self) { try await catchUp.run([kind], within: .milliseconds(300)) }
    }

    @Test("A round answers only those who waited before it began")
    func rounds() async throws {
        let rounds = JobRounds()
        #expect(rounds.begin() == nil)
        async let first = rounds.next(hurrying: true)
        try await rounds.pause(for: Self.patience, on: SystemClock())
        let round = try #require(rounds.begin())
        async let second = rounds.next(hurrying: true)
        try await rounds.pause(for: Self.patience, on: SystemClock())
        round.end(leaving: [PendingWork(failure: "down")])
        #expect(try await first == [PendingWork(failure: "down")])
        rounds.begin()?.end()
        #expect(try await second == [])
    }

    @Test("The operator ends a job's pause and its rest, and learns what its bulkhead has swallowed")
    func periodic() async throws {
        let log = KeptLog(.notice)
        let bulkhead = Bulkhead("counting", logger: log.logger)
        let job = PeriodicJob("counting", every: Self.patience, state: 0, logger: log.logger) { count in
            count += 1
            await bulkhead.run(for: "project game") { if count == 2 { throw FeedError.unavailable("down") } }
            if count == 3 { throw FeedError.unavailable("full") }
        }
        .resting(until: Wakeup()) { _ in Self.patience }
        let running = Task { await job.run() }
        defer { running.cancel() }
        #expect(try await job.rounds.next(hurrying: true) == [])
        #expect(try await job.rounds.next(hurrying: true) == [PendingWork("project game", "down", for: .noProject)])
        #expect(try await job.rounds.next(hurrying: true) == [PendingWork(failure: "full")])
    }

    @Test("Waiting for meters first lets every node learn of new projects")
    func meters() async throws {
        let (jobs, access) = (makeJobs(), Script([PendingWork(failure: "it is late")], [], []))
        jobs.add("reading the control database", to: .access) { _ in access.next() }
        jobs.add("metering", to: .reading) { _ in
            #expect(access.count == 1)
            return []
        }
        try await CatchUp(jobs, name: "a").run([.meters], within: Self.patience)
        #expect(access.count == 1)
    }

    @Test("A project's wait starts no round, and skips the operator's jobs")
    func passive() async throws {
        let (jobs, rounds) = (makeJobs(), JobRounds())
        jobs.add("webhooks", rounds, to: .deliveries) { $0 == "game" }
        jobs.add("mail", JobRounds(), to: .deliveries)
        let catchUp = CatchUp(jobs, name: "a")
        async let waited = catchUp.wait(for: Self.key, seconds: 600) { 7 }
        var round: JobRound?
        while round == nil {
            #expect(!rounds.isHurried)
            round = rounds.begin()
            await Task.yield()
        }
        #expect(round?.isHurried == false)
        round?.end(leaving: [PendingWork(project: "other", "slow"), PendingWork("mail", "down", for: .noProject)])
        #expect(try await waited == 7)
    }

    @Test("Each subject must be done once, and a failed round says nothing about any")
    func subjects() async throws {
        let (first, second) = (PendingWork(project: "first", "busy"), PendingWork(project: "second", "busy"))
        let script = Script([first, second], [first], [PendingWork(failure: "down")], [first], [second], [first])
        let jobs = makeJobs()
        jobs.add("webhooks", to: .placement) { _ in script.next() }
        try await CatchUp(jobs, name: "a").run([.placement], within: Self.patience)
        #expect(script.count == 1)
    }

    @Test("A queue has caught up once it has only what came after the first look at it")
    func queues() async throws {
        func work(_ queued: ClosedRange<Int64>?) -> [PendingWork] {
            let times = queued.map { Timestamp(milliseconds: $0.lowerBound)...Timestamp(milliseconds: $0.upperBound) }
            return [PendingWork("chat", "busy", for: .project("game"), queued: times)]
        }
        let script = Script(work(nil), work(1...5), work(5...8), work(nil), work(6...9), work(nil))
        let jobs = makeJobs()
        jobs.add("webhooks", to: .placement) { _ in script.next() }
        try await CatchUp(jobs, name: "a").run([.placement], within: Self.patience)
        #expect(script.count == 1)
    }

    @Test("A failure names the kind of work, the node, the job and the subject")
    func names() async {
        let other = makeJobs(owning: [1])
        other.add("the feed", to: .feed) { _ in [PendingWork(shard: ShardID(1), "it is cut")] }
        let found = await failure(of: pair(makeJobs(owning: [0]), other), .feed)
        #expect(found?.kind == .feed)
        #expect(found?.pending.first?.hasPrefix("node b: the feed: ") == true)
    }

    @Test("A shard whose owner didn't take part hasn't caught up")
    func coverage() async {
        let found = await failure(of: pair(makeJobs(owning: [0]), makeJobs(owning: [])), .dueWork)
        #expect(found?.pending == ["shard 1 has no owner that responds"])
    }

    @Test("An older node fails the operator's wait, and a project's only if it has the project's shards")
    func olderNode() async throws {
        let found = await failure(of: pair(makeJobs(), nil), .feed)
        #expect(found?.pending == ["node b runs a version that can't catch up"])
        try await pair(makeJobs(), nil).wait(for: Self.key, seconds: 600) {}
        await #expect(throws: NotCaughtUp.self) {
            try await pair(makeJobs(owning: [0]), nil).wait(for: Self.key, seconds: 1) {}
        }
    }
}
