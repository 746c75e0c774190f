import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Scores that wait for a verdict")
struct WaitingRunTests {
    private let project: TestProject
    private let bob = TestProject.players[1]
    private var harness: ShardHarness { project.cluster[project.board] }

    init() throws { project = try TestProject("game", in: TestCluster()) }

    /// Repeats the command as a node does.
    private func decide(_ outcome: SubmissionOutcome, _ kind: Verdict.Kind) throws -> Run.State {
        let (id, key) = (try #require(outcome.pendingRun), project.board)
        var bytes: [UInt8]?
        for _ in 0..<16 {
            do {
                let run = try harness.loading { $0.verifying.missing(toDecide: id, in: key) }.commit {
                    try $0.verifying.decide(id, Verdict(kind), attachment: bytes, in: key, into: &$1)
                }
                if let run { return run.state }
            } catch Refusal.objection(.busy) { continue }
            let found = try harness.shard.runs.attachment(of: id, in: key, now: project.now)
            bytes = try harness.store.loader.completing(found).bytes
        }
        throw ShardHarness.Lost()
    }

    private func scores(_ state: Run.State) throws -> [UInt64] {
        var (filter, found) = (RunFilter(state: state, limit: 3), [UInt64]())
        while true {
            let page = try harness.shard.runs.page(filter, in: project.board, now: project.now)
            found += page.runs.map { $0.score[0] }
            guard let next = page.next else { return found }
            filter.after = next
        }
    }

    private func expectSameReplay() throws {
        #expect(try harness.stateHash() == harness.stateHash(of: harness.replayed()))
    }

    @Test("After a restart, an accepted run reaches its level with its time and its large attachment")
    func acceptance() throws {
        try project.requireVerdicts { ($0.dimensions, $0.runDimensions) = (["clan", "car"], ["car"]) }
        let (recording, start) = ([UInt8](repeating: 7, count: EntryAttachment.byteCountMax), project.now)
        let outcome = try project.finishRun(bob, 5, attachment: recording) { $0.attributes = [("car", "red")] }
        #expect(harness.shard.inMemory(project.board)?.members.find(bob) == nil)
        harness.checkpoint()
        try harness.restart()
        #expect(harness.shard.runs.backlogs(project: "game").map(\.pendingSince) == [start])
        project.cluster.advance(by: .seconds(10))
        #expect(try decide(outcome, .accept) == .accepted)
        for selector in [BoardSelector(window: "day"), BoardSelector(dimension: "car", value: "red")] {
            let entry = try project.entry(of: bob, in: project.board, selector)
            #expect(entry?.updatedAt == start && entry?.attachmentByteCount == recording.count)
        }
        #expect(harness.shard.runs.backlogs(project: nil).isEmpty)
        try expectSameReplay()
    }

    @Test("Retries of a score and of its verdict count once, and a final verdict stays")
    func once() throws {
        try project.requireVerdicts { $0.columns[0].operator = .sum }
        let first = try project.finishRun(bob, 5) { $0.requestKey = "k" }
        try harness.restart()
        #expect(try [.review, .accept, .accept].map { try decide(first, $0) } == [.review, .accepted, .accepted])
        let retry = try project.finishRun(bob, 5) { $0.requestKey = "k" }
        #expect(retry.isReplay && retry.pendingRun == first.pendingRun)
        #expect(throws: Refusal.objection(.runDecided)) { try decide(first, .reject) }
        _ = try decide(project.finishRun(bob, 100), .reject)
        #expect(try project.entry(of: bob, in: project.board)?.score[0] == 5)
    }

    @Test("A tie with the last checked rank waits, a lower score doesn't, and one that changes nothing is only counted")
    func threshold() throws {
        try project.requireVerdicts {
            $0.contest.groups = []
            $0.contest.runs?.verification?.topCount = 1
        }
        // The prize extends the check to the second rank.
        for score: UInt8 in [70, 80] { try project.submit(project.batch([score], Int64(score))) }
        let tie = try project.finishRun(bob, 70)
        #expect(tie.pendingRun != nil && tie.rank == Rank(3))
        let lower = try project.finishRun(bob, 69)
        #expect(lower.isAccepted && lower.pendingRun == nil)
        let unchanged = try project.finishRun(bob, 1)
        #expect(try #require(harness.payloads.last).firstRange(of: bob) == nil)
        _ = try decide(tie, .reject)
        #expect(harness.shard.usage(of: "game").counters.scoresUnchanged == 2)
        try expectSameReplay()
        #expect(try harness.submit(project.batch(bob, 1), project: "game") == [unchanged])
    }

    @Test("A player's further runs replace their worst, and those without a verdict expire and are deleted")
    func replacement() throws {
        try project.requireVerdicts { $0.contest.runs?.verification?.waitSeconds = 60 }
        for score in [99] + Array(1...9) { try project.finishRun(bob, Int64(score)) }
        #expect(try scores(.pending) == [99, 3, 4, 5, 6, 7, 8, 9])
        for (wait, count) in [(Duration.seconds(60), 10), (StoredRun.retention, 0)] {
            project.cluster.advance(by: wait)
            for _ in 0..<4 { try harness.closeDueSeasons() }
            harness.commit()
            #expect(try scores(.expired).count == count)
        }
        #expect(try project.entry(of: bob, in: project.board) == nil)
        try expectSameReplay()
    }

    @Test("One player's sums can't fill the queue, and removing the player deletes their runs")
    func limit() throws {
        try project.requireVerdicts { $0.columns[0].operator = .sum }
        for _ in 0..<50 { try project.finishRun(bob, 1) }
        #expect(try project.finishRun(bob, 1).refusal == .shareUsed(what: "waiting runs of one player", limit: 50))
        try project.finishRun(TestProject.ann, 1)
        try project.change(project.board) { try $0.removeEntry(project.board, user: bob, into: &$1) }
        #expect(try scores(.pending) == [2])
        try expectSameReplay()
    }

    @Test("A hidden player, an address and a leaderboard each have a limit")
    func sharedLimits() throws {
        var settings = TestCluster.settings
        settings.flaggedCountMax = 40
        project.cluster.home = [ShardHarness(settings: settings, at: Examples.start, id: ShardID(0))]
        try project.create()
        try project.requireVerdicts { $0.columns[0].operator = .sum }
        try project.change(project.board) { try $0.setHidden(true, project.board, user: bob, into: &$1) }
        let cases: [(count: Int, what: String, limit: Int)] = [
            (4, "waiting runs of one player", 4), (16, "new waiting runs a day from one address", 16),
            (20, "waiting runs of a leaderboard", 40),
        ]
        for (index, (count, what, limit)) in cases.enumerated() {
            var refusals: [Refusal] = []
            for number in 0...count {
                var batch = project.batch(index == 0 ? bob : Array("\(index)-\(number)".utf8), 1)
                (batch.offlineSecondsMax, batch.network) = (0, index == 1 ? 7 : nil)
                refusals += try harness.submit(batch, project: "game").compactMap(\.refusal)
                harness.commit()
            }
            #expect(refusals == [.shareUsed(what: what, limit: limit)])
        }
    }

    @Test("A waiting run reserves its entries and its level's copy of the attachment")
    func reservation() throws {
        try project.requireVerdicts { ($0.dimensions, $0.runDimensions) = (["clan", "car"], ["car"]) }
        let shard = harness.shard
        shard.quotas.setBudgets { Budget(PlanLimits(entriesMax: 5), used: shard.usage(of: $0).holdings) }
        let outcome = try project.finishRun(bob, 5, attachment: [1, 2, 3]) { $0.attributes = [("car", "red")] }
        #expect(shard.inMemory(project.board).map(shard.submitter.attachmentBytes) == 6)
        #expect(try project.finishRun(TestProject.ann, 1).refusal == .planLimit(what: "entries", limit: 5))
        _ = try decide(outcome, .reject)
        #expect(try project.finishRun(TestProject.ann, 1).pendingRun != nil)
    }

    @Test("A run counts without its attachment if other writes have used up its room")
    func fullPlan() throws {
        try project.requireVerdicts { ($0.dimensions, $0.runDimensions) = (["clan", "car"], ["car"]) }
        let (shard, attachment) = (harness.shard, [UInt8](repeating: 7, count: 5000))
        let outcome = try project.finishRun(bob, 5, attachment: attachment) { $0.attributes = [("car", "red")] }
        let limit = shard.usage(of: project.name).holdings.storedBytes + 1000
        shard.quotas.setBudgets { Budget(PlanLimits(storedBytesMax: limit), used: shard.usage(of: $0).holdings) }
        #expect(try decide(outcome, .accept) == .accepted)
        #expect(shard.usage(of: project.name).holdings.storedBytes <= limit)
        let run = try shard.runs.run(#require(outcome.pendingRun), in: project.board, now: project.now)
        #expect(run.reason?.hasPrefix("It counts without its attachment") == true)
        try expectSameReplay()
    }

    @Test("Waiting and unchanged scores count towards the pace, and its review doesn't show them")
    func pace() throws {
        try project.requireVerdicts()
        try project.change(project.board) {
            try $0.setReviewRules([ReviewRule(.pace, 2, seconds: 10, .hide)], of: project.board, into: &$1)
        }
        _ = try decide(project.finishRun(bob, 5), .accept)
        #expect(try [1, 99].map { try project.finishRun(bob, $0).isHidden } == [false, true])
        let reviews = harness.shard.inMemory(project.board)?.members.notes.reviews(of: bob)
        #expect(reviews?.map(\.score) == [.integer(5)])
        try expectSameReplay()
    }

    @Test("The newest clan stays, whatever the order of the verdicts")
    func clan() throws {
        try project.requireVerdicts { $0.columns[0].operator = .sum }
        let runs = try "abcd".map { clan in try project.finishRun(bob, 1) { $0.attributes = [("clan", "\(clan)")] } }
        var clans: [UInt8] = []
        for index in [0, 2, 1, 3] {
            if index == 3 { try project.submit(project.batch(bob, 1) { $0.attributes = [("clan", "e")] }) }
            _ = try decide(runs[index], .accept)
            clans += harness.shard.inMemory(project.board)?.value(of: bob, dimension: "clan") ?? []
        }
        #expect(project.text(clans) == "acce")
    }

    @Test("A score that needs a verdict can't be atomic")
    func atomic() throws {
        try project.requireVerdicts()
        var (batch, transaction) = (project.batch(bob, 5), Transaction(startedAt: project.now, number: 1))
        batch.offlineSecondsMax = 0
        let outcomes = try project.change(project.board) {
            try $0.jointSubmitter.decide(transaction, batch, in: project.board, for: [], into: &$1)
        }
        #expect(try outcomes[0].refusal != nil && scores(.pending).isEmpty)
    }

    @Test("An accepted run that no longer fits is rejected")
    func overflow() throws {
        try project.requireVerdicts { $0.columns[0].operator = .sum }
        let outcomes = try (0..<2).map { _ in try project.finishRun(bob, .max) }
        #expect(try outcomes.map { try decide($0, .accept) } == [.accepted, .rejected])
    }

    @Test("A tournament counts the attempt when the score arrives")
    func attempt() throws {
        try project.requireVerdicts {
            $0.contest.tournament = Tournament(window: "day")
            $0.contest.tournament?.attempts = 1
        }
        let outcome = try project.finishRun(bob, 5)
        #expect(try project.finishRun(bob, 6).refusal == .objection(.noAttemptsLeft))
        #expect(try decide(outcome, .accept) == .accepted)
    }
}
