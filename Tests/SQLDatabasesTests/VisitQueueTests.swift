import Cryptography
import EventHistories
import Events
import Leaderboards
import ShardModel
import TestSupport
import Testing

@testable import SQLDatabases

private let noon = Timestamp(rfc3339: "2026-12-30T12:00:00Z")!

private func name(_ number: Int) -> [UInt8] { Array("player-\(number)".utf8) }

extension SQLHistory {
    fileprivate func play(_ numbers: [Int], in project: String = "p", day: Int = 0, mayQueue: Bool = true) async throws
    {
        let (key, at) = (LeaderboardKey(project: project, id: "race"), noon.advanced(by: .seconds(86_400 * day)))
        let plays = numbers.map {
            Play(key, user: name($0), arrivedAt: at, reachedAt: at, isChange: true, isFirst: false)
        }
        var tally = PlayTally()
        tally.add(plays, at: .start) { _ in .utc }
        try await write { [tally] (connection) throws(SQLError) in
            try connection.beginTurn()
            try connection.count(tally, at: noon, keepingHoursSince: noon, mayQueue: mayQueue)
        }
    }

    /// The numbers of stored players and of queued visits.
    fileprivate func sizes() async throws -> [Int] {
        try await read { (connection) throws(SQLError) in
            var row = try connection.run(
                "SELECT (SELECT COUNT(*) FROM history_players), COALESCE(SUM(LENGTH(players)), 0) FROM history_visits")[
                    0]
            return [try row.number(), try row.number() / 16]
        }
    }
}

struct VisitQueueTests {
    /// Opens one database twice, like two nodes, or one before and after a crash.
    private func with(_ engine: Engine, _ body: (SQLHistory, SQLHistory) async throws -> Void) async throws {
        let place = try await engine.place()
        var histories: [SQLHistory] = []
        for _ in 0..<2 {
            switch place {
            case .sqlite(let directory): histories.append(try await .sqlite(path: directory.subpath("history.sqlite")))
            case .postgres(let configuration): histories.append(try await .postgres(configuration))
            }
        }
        try await body(histories[0], histories[1])
        for history in histories { await history.close() }
        withExtendedLifetime(place) {}
    }

    @Test func `A digest is the base64url of 96 bits, and sorts as that text`() {
        let digests = (0..<500).map { PlayerDigest(of: name($0), in: "p") }.sorted()
        let prefix: [UInt8] = [112, 0]
        let texts = (0..<500).map { base64URL(Array(SHA256.digest(of: prefix + name($0)).bytes.prefix(12))) }
        #expect(digests.map(\.text) == texts.sorted())
        #expect(PlayerDigest.split(PlayerDigest.joined(digests[...])) == digests)
        let buckets = digests.map(\.bucket)
        #expect(buckets == buckets.sorted() && Set(buckets) == Set(0..<16))
    }

    @Test("Visits are sorted by player, and a player's by day", arguments: [0, 1, 2, 3, 64, 1000])
    func sorting(count: Int) {
        let players = (0..<count).map { PlayerDigest(of: Array("player-\($0)".utf8), in: "game") }
        var visits = Visits()
        for day in [100, 300] { visits.groups[Visits.Group(project: "game", day: day)] = players }
        let sorted = SortedVisits(visits)
        #expect(sorted.players == players.sorted())
        let changes = sorted.changes(to: [PlayerDays?](repeating: nil, count: count)).players
        #expect(changes.map(\.group) == [Int](repeating: 0, count: count))
    }

    @Test(arguments: Engine.allCases)
    func `Queued visits count once, through erasures and purges`(_ engine: Engine) async throws {
        try await with(engine) { one, other in
            try await one.play(Array(0..<200))
            try await other.play(Array(100..<300))
            try await one.play(Array(0..<100), in: "q")
            #expect(try await one.sizes() == [0, 500])
            try await other.play(Array(250..<350), mayQueue: false)
            #expect(try await one.sizes() == [100, 500])
            try await other.write { (connection) throws(SQLError) in
                try connection.beginTurn()
                try connection.forgetPlayers([ErasedUser(project: "p", name: name(7))], returned: [])
            }
            #expect(try await one.players(of: "p").playerCount == 350)
            #expect(try await one.sizes() == [349, 100], "a report leaves other projects' visits alone")
            try await other.purge(project: "q")
            #expect(try await one.sizes() == [349, 0])
        }
    }

    @Test func `Known players are found whether they are few or many among the stored ones`() async throws {
        try await with(.sqlite) { history, _ in
            var known: Set<Int> = []
            let days: [Range<Int>] = [0..<1000, 990..<1010, 500..<2000, 2000..<2200, 0..<2200]
            for (day, players) in days.enumerated() {
                try await history.play(Array(players) + Array(players.prefix(9)), day: day, mayQueue: false)
                let (number, newCount) = (noon.day + day, players.count { known.insert($0).inserted })
                #expect(try await history.players(of: "p").days(number...number)[0].new == newCount)
                #expect(try await history.sizes() == [known.count, 0])
            }
        }
    }

    @Test(arguments: Engine.allCases)
    func `A bucket is counted when it is full, or before its days are out of reach`(_ engine: Engine) async throws {
        try await with(engine) { one, other in
            let players = (0..<5000).filter { PlayerDigest(of: name($0), in: "p").bucket == 3 }.prefix(128)
            try await one.play((0..<128).flatMap { _ in players })
            #expect(try await one.sizes() == [0, 16_384])
            try await other.play(Array(5000..<5100))
            #expect(try await one.sizes() == [128, 100])
            try await one.play([5000], day: 40)
            #expect(try await one.sizes() == [228, 0])
            #expect(try await other.players(of: "p").days(noon.day...noon.day)[0].new == 228)
        }
    }
}
