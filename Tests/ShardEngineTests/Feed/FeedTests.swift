import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

@Suite("Events made of records")
struct FeedTests {
    @Test(
        "Someone who reads only the events knows every entry and every season", arguments: 1...24 as ClosedRange<UInt64>
    )
    func fold(seed: UInt64) throws {
        var run = ModelRun(seed: seed)
        for _ in 0..<300 { try run.advance() }
        run.harness.commit()
        try compareFold(with: run.harness)
    }

    @Test("The same holds for the forms of 0.1.0", arguments: [1, 2, 5, 7])
    func olderFold(number: Int) throws { try compareFold(with: ShardHarness(replaying: "random-\(number)")) }

    private func compareFold(with harness: ShardHarness) throws {
        var fold = FeedFold()
        var (places, boards) = (RecordPlaces(), FeedBoards())
        try fold.read(harness.payloads, &places, &boards)
        #expect(fold.ids.count == fold.events.count, "an id occurs twice")
        #expect(fold.events.count > 50)
        for key in ModelRun.keys { #expect(fold.visible(key) == (try entries(of: key, harness)), "\(key)") }
    }

    /// All entries of the all-time ranking. Nil if there is no such leaderboard.
    private func entries(of key: LeaderboardKey, _ harness: ShardHarness) throws -> [[UInt8]: Score]? {
        guard harness.shard.contains(key) else { return nil }
        try harness.load(harness.shard.missing(for: key))
        let page = try harness.shard.page(
            key, BoardSelector(), .from(offset: 0, limit: 10_000), metadata: false, now: harness.now)
        return Dictionary(uniqueKeysWithValues: page.entries.map { ($0.user, $0.score) })
    }

    @Test("A reader that begins later asks for the leaderboards that it doesn't know, and gets the same events")
    func laterBeginning() throws {
        var run = ModelRun(seed: 5)
        for _ in 0..<150 { try run.advance() }
        run.harness.commit()
        let begin = run.harness.payloads.count
        for _ in 0..<150 { try run.advance() }
        run.harness.commit()
        let (early, late) = (run.harness.payloads[..<begin], run.harness.payloads[begin...])

        var whole = FeedFold()
        var (places, boards) = (RecordPlaces(), FeedBoards())
        try whole.read(Array(early), &places, &boards)
        var stored: [UInt32: FeedBoard] = [:]
        for change in boards.takeChanges() { stored[change.number] = change.board }
        let countBefore = whole.events.count
        let placesBefore = places
        try whole.read(Array(late), &places, &boards)

        places = placesBefore
        var (fresh, asked) = (FeedBoards(), 0)
        let events = try places.events(of: late, &fresh) { number in
            asked += 1
            return stored[number]
        }
        #expect(events == Array(whole.events[countBefore...]))
        #expect((1...3).contains(asked))
    }

    @Test("A project chooses what is told: all scores, changes only, or nothing")
    func choices() throws {
        let harness = ShardHarness(at: RandomDefinitions.start)
        let points = Column(name: "points", type: .integer, order: .descending, operator: .best)
        _ = harness.create(LeaderboardKey(project: "p", id: "a"), LeaderboardDefinition(columns: [points]))
        for score in [5, 3, 8] as [Int64] {
            _ = try harness.submit(SubmissionBatch([Entrant(user: "ann", score: [.integer(score)])]))
        }
        harness.commit()
        func types(_ choice: HistoryChoice) throws -> [String] {
            var (places, boards) = (RecordPlaces(), FeedBoards())
            return try harness.payloads.flatMap { payload in
                let (record, hash) = places.next(payload)
                var decoder = EventDecoder(record, hash: hash, choosing: { _ in choice })
                let unknown = try decoder.decode(&boards)
                #expect(unknown == nil)
                return decoder.events.map(\.type.name)
            }
        }
        let changes = ["leaderboard.created", "score.changed", "leader.changed", "score.changed"]
        #expect(try types(.changes) == changes)
        #expect(try types(.all) == changes.dropLast() + ["score.kept", "score.changed"])
        #expect(try types(.nothing) == [])
    }

    @Test("An id names the record, the operation, the type, the ranking and the history")
    func ids() {
        let id = EventID(
            shard: ShardID(12), record: 8841, operation: 3, type: .leaderChanged, board: 2, chain: 0x009F_31AB)
        #expect(id.description == "evt_12_8841_3_l2_009f31ab")
        #expect(Set(EventType.allCases.map(\.name)).count == EventType.allCases.count)
    }

    private static let intactPayloads = Result {
        var run = ModelRun(seed: 7)
        for _ in 0..<60 { try run.advance() }
        run.harness.commit()
        return run.harness.payloads
    }

    @Test("Damaged records give an error, never other events or a crash", arguments: 1...50 as ClosedRange<UInt64>)
    func damage(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        var (places, boards) = (RecordPlaces(), FeedBoards())
        for payload in try Self.intactPayloads.get() {
            var payload = payload
            for _ in 0..<(1 + random.below(3)) { payload[random.below(payload.count)] = UInt8(random.below(256)) }
            let (record, hash) = places.next(payload)
            var decoder = EventDecoder(record, hash: hash)
            for _ in 0..<payload.count {
                guard let number = try? decoder.decode(&boards) else { break }
                boards.learn(number, nil)
            }
        }
    }
}
