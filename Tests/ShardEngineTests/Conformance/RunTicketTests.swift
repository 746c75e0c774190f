import Cryptography
import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

extension RunTickets: SampledComponent {
    static var samples: [any StateSample] { [TicketSample(isUsed: true), TicketSample(isUsed: false)] }
}

/// The used tickets with their signing key, or the key of the seeds. Both players see the same.
private struct TicketSample: StateSample {
    let isUsed: Bool

    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: !isUsed, erasure: .keepsAnonymously,
            selfErasure: .keepsAnonymously, purge: .removes, export: .omits(because: "it names no player"),
            payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.setRunRule(RunRule())
        try project.redeem(project.issueTicket(1))
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let notes = try project.shard(of: project.board).resident(project.board, at: project.now).members.notes
        let prefixes = isUsed ? [TicketNote.signingKey, TicketNote.allUsed] : [TicketNote.seedKey]
        let found = prefixes.flatMap { notes.values(withPrefix: $0) }
        return found.isEmpty ? nil : "\(found)"
    }
}

@Suite("Run tickets")
struct RunTicketTests {
    private let project: TestProject

    init() throws {
        project = try TestProject("game", in: TestCluster())
        try project.setRunRule(RunRule())
    }

    @Test("No operation lets a used ticket count again", arguments: LifecycleOperation.allCases)
    func once(operation: LifecycleOperation) throws {
        let (used, unused) = try (project.issueTicket(1), project.issueTicket(2))
        project.cluster.backup = project.cluster.home[0].payloads
        try project.redeem(used)
        try project.perform(operation)
        if !project.hasBoard { try project.create() }
        try project.setRunRule(RunRule())
        try project.redeem(project.issueTicket(3))
        let revoking: [LifecycleOperation] = [.deletion, .recreation, .restore, .purge]
        let expected: [Objection?] = revoking.contains(operation) ? [.runInvalid, .runInvalid] : [.runUsed, nil]
        #expect(try [used, unused].map(objection) == expected)
    }

    @Test("A ticket ages while the shard's time waits for a clock that went back")
    func clockBehind() throws {
        try project.redeem(project.issueTicket(1))
        let (shard, earlier) = try (project.shard(of: project.board), project.now.advanced(by: .seconds(-600)))
        var record = shard.makeRecord(at: earlier)
        let random = [UInt64](repeating: 2, count: RunTickets.randomCount)
        let issued = try shard.verifying.start(
            runOf: TestProject.ann, attributes: [], build: nil, in: project.board, random: random, into: &record)
        let bytes = Cryptography.bytes(ofBase64URL: issued.text) ?? []
        #expect(try Ticket.decode(bytes.dropLast(Ticket.signatureByteCount)).startedAt == earlier)
    }

    @Test("Issuing a ticket writes nothing, and no ticket reaches the log")
    func log() throws {
        try project.change(project.board) { $0.tickets.storeKeys(of: project.board, random: { 1 }, into: &$1) }
        let harness = project.cluster[project.board]
        let before = harness.payloads
        let ticket = try project.issueTicket(2)
        #expect(harness.payloads == before)
        try project.redeem(ticket)
        #expect(Array(harness.payloads.joined()).firstRange(of: Array(ticket.utf8)) == nil)
    }

    @Test("Its keys don't stop a test clock from going back")
    func clock() throws {
        try project.replaceBoard { $0.contest.runs = RunRule() }
        _ = try project.issueTicket(1)
        try project.change(project.board) {
            try $0.setClock(of: project.board, to: nil, advancedBy: .seconds(-60), into: &$1)
        }
    }

    @Test("Changing any character makes a ticket invalid")
    func altered() throws {
        let ticket = Array(try project.issueTicket(1))
        for index in ticket.indices {
            var other = ticket
            other[index] = other[index] == "f" ? "g" : "f"
            #expect(try objection(to: String(other)) == .runInvalid)
        }
    }

    @Test("A used ticket is freed only once it has expired, even from a leaderboard on disk")
    func expiry() throws {
        let ticket = try project.issueTicket(1)
        try project.redeem(ticket)
        for (seconds, expected) in [(3597, Objection.runUsed), (60, .runExpired)] {
            try project.perform(.eviction)
            project.cluster.advance(by: .seconds(seconds))
            try project.cluster[project.board].closeDueSeasons()
            let whole = try project.shard(of: project.board).resident(project.board, at: project.now)
            #expect((whole.nextTicketSweep == nil) == (expected == .runExpired))
            #expect(try objection(to: ticket) == expected)
        }
    }

    private func objection(to ticket: String) throws -> Objection? {
        do { try project.redeem(ticket) } catch Refusal.objection(let objection) { return objection }
        return nil
    }
}

extension TestProject {
    fileprivate func setRunRule(_ rule: RunRule) throws {
        var definition = try shard(of: board).describe(board, now: now).definition
        definition.contest.runs = rule
        try change(board) { try $0.update(board, definition, replacing: definition.version, into: &$1) }
    }

    fileprivate func issueTicket(_ number: UInt64) throws -> String {
        let random = [UInt64](repeating: number, count: RunTickets.randomCount)
        return try change(board) {
            try $0.verifying.start(runOf: Self.ann, attributes: [], build: nil, in: board, random: random, into: &$1)
                .text
        }
    }

    /// Sends Ann's score as another node would.
    fileprivate func redeem(_ ticket: String) throws {
        var batch = batch(Self.ann, 5)
        batch.submissions[0].ticket = batch.append(ticket.utf8)
        batch.offlineSecondsMax = 0
        try submit(SubmissionBatch.decode(batch.picking([0]).encoded))
    }
}
