import Cryptography
import EventHistories
import Events
import Leaderboards
import Randomness
import ShardModel
import TestSupport
import Testing

@testable import SQLDatabases

private let noon = Timestamp(rfc3339: "2026-12-30T12:00:00Z")!
private let race = LeaderboardKey(project: "p", id: "race")
private let names = ["ann", "\u{E9}", "e\u{301}", "a\t%s\\", "123e4567-e89b-12d3-a456-426614174000", "u7", "u8"]

private func example(_ record: Int, _ operation: Int, seed: Int) -> FeedEvent {
    var outcome = SubmissionOutcome(status: .accepted)
    outcome.score = Score([seed % 5 == 0 ? .decimal(Double(seed) / -7000) : .integer(.max >> (seed % 64))])
    outcome.rank = Rank(1 + seed % 1000)
    let user = seed % 11 == 0 ? names[seed % names.count] : "u\(seed % 500)"
    var run = FeedEvent.Scored(user: Array(user.utf8), submitted: outcome.score, reachedAt: noon, outcome: outcome)
    if seed % 3 == 0 { run.metadata = Array(#"{"fuel":"\#(seed)% 🏁"}"#.utf8) }
    let type: EventType = seed % 37 == 0 ? .leaderChanged : seed % 13 == 0 ? .scoreKept : .scoreChanged
    var id = EventID(
        shard: ShardID(1), record: UInt64(record), operation: operation, type: type, board: 0, chain: UInt32(seed))
    if seed % 19 == 1 { id.identity = UInt64(seed) &* 0x9E37_79B9_7F4A_7C15 }
    let key = LeaderboardKey(project: seed % 17 == 0 ? "q" : "p", id: seed % 4 == 0 ? "cup" : "race")
    return FeedEvent(id: id, at: noon.advanced(by: .seconds(record)), key: key, content: .score(run))
}

extension SQLHistory {
    static func with(_ engine: Engine, _ body: (SQLHistory) async throws -> Void) async throws {
        let place = try await engine.place()
        let history: SQLHistory
        switch place {
        case .sqlite(let directory): history = try await .sqlite(path: directory.subpath("history.sqlite"))
        case .postgres(let configuration): history = try await .postgres(configuration)
        }
        try await body(history)
        await history.close()
        withExtendedLifetime(place) {}
    }

    /// Stores the same turns of all sizes every time, in two volumes, with an erasure and an older node in between.
    func play(packs: Bool, afterEach: (_ record: Int) async throws -> Void = { _ in }) async throws {
        var random = SplitMix64(seed: 1)
        var last: ShardPoint?
        let sizes = [30, 900, 100, 100, 100, 50, 3000] + Array(repeating: 2, count: 20) + [500, 5, 300, 9]
        for (record, size) in sizes.enumerated() {
            let place = ShardPoint(position: .start, number: UInt64(record + 1), hash: .zero, epoch: 1)
            var part = FeedPart(shard: ShardID(1), after: last, place: place)
            let events = (0..<size).map { example(record, $0, seed: Int(random.next() % 1_000_000)) }
            part.reserve = events.filter { $0.type == .scoreKept && $0.id.operation % 2 == 0 }
            part.events = events.filter { $0.type != .scoreKept || $0.id.operation % 2 == 1 }
            if record == 29 {
                part.erased = names.prefix(2).map { ErasedUser(project: "p", name: Array($0.utf8)) }
                part.erased[0].at = noon.advanced(by: .seconds(4))
            }
            _ = try await take(
                [part], upTo: nil, at: noon.advanced(by: .seconds(record < 29 ? 0 : 3 * 86_400)),
                packs: packs && record != 0 && record != 3)
            last = place
            try await afterEach(record)
        }
    }

    func answers() async throws -> [EventPage] {
        var pages: [EventPage] = []
        for user in [nil] + names.map(Optional.some) {
            for filter in 0..<5 {
                var query = EventQuery(project: filter == 4 ? "q" : "p")
                (query.user, query.limit) = (user, user == nil ? 333 : 25)
                if filter == 1 { query.types = [.leaderChanged] }
                if filter == 2 { (query.types, query.leaderboard) = ([.scoreKept, .leaderChanged], "cup") }
                if filter == 3 { query.since = noon.advanced(by: .seconds(9)) }
                repeat {
                    pages.append(try await events(query))
                    query.after = pages.last!.end
                } while pages.last!.hasMore
            }
            var found = try await latest(of: "p", user: user, limit: 30)
            let before = EventPlace(turn: 7, number: 1500)
            for (_, score) in try await scoreEvents(of: user ?? "u9", on: race, at: nil, before: before, limit: 9) {
                found.append(try #require(try await scoreEvent(score.id, of: user, on: race)))
            }
            pages.append(EventPage(events: found, end: .start, hasMore: false))
        }
        let users = names + (9..<300).map { "u\($0)" }
        var scan = scanEvents(of: users, in: race)
        var found: [PlayerEvent] = []
        while !scan.isFinished { found += try await scan.next(playerCount: users.count - 1) }
        found.sort { $0.place < $1.place }
        #expect(found.count > 100 && found.allSatisfy { $0.document.user == users.dropLast()[$0.player] })
        pages.append(EventPage(events: found.map(\.document), places: found.map(\.place), end: .start, hasMore: false))
        return pages
    }

    fileprivate func rows(_ statement: String) async throws -> [SQLRow] {
        try await read { (connection) throws(SQLError) in try connection.run(statement) }
    }
}

struct ScoreBlockTests {
    @Test(arguments: Engine.allCases)
    func `Blocks answer every query as rows do`(_ engine: Engine) async throws {
        try await SQLHistory.with(engine) { plain in
            try await plain.play(packs: false)
            #expect(try await plain.rows("SELECT number FROM history_packed_volumes").isEmpty)
            let expected = try await plain.answers()
            try await SQLHistory.with(engine) { packed in
                try await packed.play(packs: true)
                #expect(try await packed.rows("SELECT block FROM history_blocks_1 WHERE project = 'p'").count > 16)
                let pages = try await packed.answers()
                let differing = zip(pages, expected).filter { $0 != $1 }.map(\.0.end)
                #expect(differing.isEmpty && pages.count == expected.count)
                if packed.database is PostgresDatabase {
                    let statement = "SELECT * FROM history_scores('p') ORDER BY turn, number"
                    let rows = try await packed.rows(statement)
                    let isSame = try await plain.rows(statement) == rows
                    #expect(isSame && rows.count > 4000)
                }
                try await packed.purge(project: "p")
                for table in ["blocks", "tails", "index"] {
                    #expect(try await packed.rows("SELECT 1 FROM history_\(table)_1 WHERE project LIKE 'p%'").isEmpty)
                }
                #expect(try await packed.events(EventQuery(project: "q")).events.count == 100)
            }
        }
    }

    @Test func `The player index finds exactly the blocks of a key in runs of every length`() async throws {
        try await SQLHistory.with(.sqlite) { history in
            let count = 4096 + 256 + 16 + 3
            let found: [[Int]] = try await history.write { (connection) throws(SQLError) in
                try connection.addBlockTables(to: 1)
                var index = try PlayerIndex(of: "p", in: 1, connection)
                for block in 0..<count { try index.append([UInt32(block % 7) << 20 | 0xABC, .max - UInt32(block)]) }
                try index.remove(0xABC, from: [0, 7])
                let runs = index.runs(covering: 0..<count)
                return [runs.map(\.count), try index.blocks(with: PlayerKeys([0xABC, UInt32.max - 1]), in: runs)]
            }
            #expect(found[0] == [4096, 256, 16, 1, 1, 1])
            #expect(found[1] == [1] + Array(stride(from: 14, to: count, by: 7)))
        }
    }

    @Test(arguments: ["", ":", ":nul", ":null0", "007.0100e-05", "1:true%2", "99999999999999999999999999999999999999"])
    func `Any details survive packing`(_ text: String) {
        #expect(PackedDetails(text).text == text)
    }

    @Test func `The stored format stays the same, and a truncated block is an error`() throws {
        let score = PackedScore(
            place: EventPlace(turn: 4, number: 2),
            id: EventID(shard: ShardID(6), record: 5, operation: 3, type: .scoreKept, board: 0, chain: 9),
            at: Timestamp(milliseconds: 300), leaderboard: Array("xp".utf8), member: PackedMember("a"),
            details: PackedDetails(#""s":7,"p":null,"r":7"#))
        var encoder = ScoreEncoder()
        encoder.append(score, lastTurn: 5)
        #expect(encoder.numbers.hexadecimal == "7f010203ac02050901150601010211052a00")
        #expect(encoder.texts == Array(#"xp"s":%,"p":%,"r":%a"#.utf8))
        #expect(score.member.key == 0x2962_30C0)
        for length in 1..<encoder.numbers.count {
            var decoder = ScoreDecoder(
                numbers: Array(encoder.numbers[..<length]), texts: encoder.texts[...], lastTurn: 5)
            #expect(throws: ScoreDecoder.damaged) { try decoder.advance() }
        }
    }
}
