import Leaderboards
import Testing

@testable import ShardEngine
@testable import ShardModel

@Suite("Undecodable state isn't taken for absent")
struct UndecodableTests {
    private static let season = SeasonNote(window: "day", season: "2026-11-18")
    private static let keys = [
        Note.seat(of: [1]).bytes, Note.promises.bytes + [1], Note.hold(on: [1]).bytes, Note.fence.bytes,
        season.field.bytes, season.openCohort(league: 0, match: []).bytes, season.cohort(named: [1]).bytes,
        season.rewards.bytes, season.claim(of: [1]).bytes,
    ]
    private let harness = Examples.harness(
        LeaderboardDefinition(columns: [Examples.column("points", .integer, .descending, .sum)]))

    @Test("A record with an undecodable note isn't replayed", arguments: keys)
    func record(key: [UInt8]) throws {
        try harness.command { shard, record throws(Refusal) in
            let number = try shard.resident(Examples.key, at: record.time).number
            shard.begin(.note, in: &record)
            NoteOperation(leaderboard: number, key: key, value: [0xFF]).write(to: &record.writer)
        }.get()
        harness.commit()
        #expect(throws: ReplayError.self) { _ = try harness.replayed() }
    }

    @Test("A leaderboard with an undecodable note isn't loaded", arguments: keys)
    func checkpoint(key: [UInt8]) throws {
        try harness.shard.resident(Examples.key, at: harness.now).changeNotes { $0[key] = [0xFF] }
        harness.checkpoint()
        try harness.restart()
        #expect(throws: LoadError.self) { try harness.load(harness.shard.missing(for: Examples.key)) }
    }

    @Test("A page with an undecodable Redis value is refused", arguments: [ValueNote.head(of: "a"), ValueNote.totals])
    func shelf(key: [UInt8]) throws {
        var notes = Notes()
        notes[key] = [0xFF]
        let page = try #require(Array(notes.pages).first)
        let problem = page.bytes.withUnsafeBytes { NotePage.problem(in: $0, holdsValues: true) }
        #expect(problem != nil)
    }

    @Test("An undecodable outcome doesn't make its request key unknown")
    func outcome() throws {
        let (shard, key) = (harness.shard, [UInt8]("once".utf8))
        let number = try shard.resident(Examples.key, at: harness.now).number
        let name = key.withUnsafeBytes { shard.idempotencyKeys.requestName($0, project: Examples.key.project) }
        shard.idempotencyKeys.requests.remember(
            .init(fingerprint: 0, leaderboard: number, outcome: [0xFF]), for: name, at: harness.now)
        #expect(throws: Refusal.objection(.busy)) {
            try shard.idempotencyKeys.receipt(key, of: Examples.key, now: harness.now)
        }
    }
}
