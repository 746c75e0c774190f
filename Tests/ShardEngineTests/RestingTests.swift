import Leaderboards
import ShardModel
import TestSupport
import Testing

@testable import ShardEngine

/// Small leaderboards are folded while nobody uses them, which must not change any result.
@Suite("Idle leaderboards")
struct RestingTests {
    private static let weekly = WindowDefinition(name: "weekly", schedule: .every(.weekly))
    private static let definition = LeaderboardDefinition(columns: [Examples.column()], windows: [weekly])

    private func key(_ number: Int) -> LeaderboardKey { LeaderboardKey(project: "p", id: "board-\(number)") }

    /// Folds every leaderboard that may be folded.
    private func settle(_ harness: ShardHarness) { harness.shard.settleDown(at: harness.now.advanced(by: .seconds(5))) }

    @Test(
        "Every result and ranking matches the simple model, whenever leaderboards are folded",
        arguments: 400...431 as ClosedRange<UInt64>)
    func model(seed: UInt64) throws {
        var run = ModelRun(seed: seed)
        for _ in 0..<5 {
            for _ in 0..<60 {
                try run.advance()
                if run.random.chance(3) { settle(run.harness) }
            }
            run.harness.beginCheckpoint()
            for _ in 0..<run.random.below(20) {
                _ = run.harness.storeSlice()
                try run.advance()
                settle(run.harness)
            }
            if run.random.chance(3) { run.harness.abandonCheckpoint() } else { run.harness.finishCheckpoint() }
            if run.random.chance(3) { _ = run.harness.shard.evict(byteCount: run.random.chance(2) ? .max : 1) }
            if run.random.chance(4) { try run.harness.restart() }
            settle(run.harness)
            try run.compareEverything()
            settle(run.harness)
            run.harness.commit()
            #expect(try run.harness.stateHash() == run.harness.stateHash(of: run.harness.replayed()), "seed \(seed)")
        }
    }

    @Test(
        "Many leaderboards that are used in turn keep their entries, in memory and in checkpoints",
        arguments: 1...6 as ClosedRange<UInt64>)
    func many(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = ShardHarness(at: Examples.start)
        for number in 0..<50 { _ = harness.create(key(number), Self.definition) }
        var twin = [[String: Int64]](repeating: [:], count: 50)
        for step in 0..<2000 {
            let (number, user) = (random.below(50), "m\(random.below(step % 7 == 0 ? 90 : 6))")
            if random.chance(5), twin[number].removeValue(forKey: user) != nil {
                #expect(harness.removeEntry(of: user, key(number)) == nil)
            } else {
                let score = Int64(random.below(1000))
                try harness.enter(user, score, leaderboard: key(number).id)
                twin[number][user] = max(twin[number][user] ?? 0, score)
            }
            if step % 500 == 499 { harness.checkpoint() }
        }
        #expect(harness.shard.quotas.usageProblems().isEmpty)
        let recovered = try harness.recovered(from: harness.generation)
        #expect(try harness.stateHash(of: recovered) == harness.stateHash())
        for number in 0..<50 {
            for selector in [BoardSelector(), BoardSelector(window: "weekly")] {
                let page = try harness.shard.page(
                    key(number), selector, .from(offset: 0, limit: 100), metadata: false, now: harness.now)
                let found = Dictionary(
                    uniqueKeysWithValues: page.entries.map {
                        (String(decoding: $0.user, as: UTF8.self), Int64(bitPattern: $0.score[0]))
                    })
                #expect(found == twin[number], "board \(number)")
            }
        }
    }

    @Test("Three entries and a weekly window take less than a kilobyte, and a deleted leaderboard takes nothing")
    func memory() throws {
        let harness = ShardHarness(at: Examples.start)
        let before = harness.shard.memoryBytes
        for number in 0..<1000 {
            _ = harness.create(key(number), Self.definition)
            for user in ["ann", "bob", "cid"] { try harness.enter(user, Int64(number), leaderboard: key(number).id) }
        }
        settle(harness)
        let full = harness.shard.memoryBytes - before
        #expect(full / 1000 < 1024, "\(full / 1000) bytes for each")
        for number in 0..<1000 { #expect(harness.delete(key(number)) == nil) }
        settle(harness)
        #expect(harness.shard.memoryBytes - before < full / 8)
    }

    @Test("The start of a checkpoint unfolds nothing, and its end leaves everything folded")
    func checkpoint() throws {
        let harness = ShardHarness(at: Examples.start)
        for number in 0..<100 {
            _ = harness.create(key(number), Self.definition)
            try harness.enter("ann", Int64(number), leaderboard: key(number).id)
        }
        settle(harness)
        let before = harness.shard.memoryBytes
        harness.beginCheckpoint()
        #expect(harness.shard.memoryBytes == before)
        harness.finishCheckpoint()
        // Each now has the numbers of its stored pieces.
        #expect(harness.shard.memoryBytes < before + 100 * 256)
        // Only what has changed since is stored again.
        try harness.enter("bob", 1, leaderboard: key(7).id)
        let count = harness.store.pieces.count
        harness.checkpoint()
        #expect(harness.store.pieces.count == count + 4, "names, two boards and the manifest")
    }

    @Test("A member keeps its number when others leave and the leaderboard is folded")
    func numbers() throws {
        let harness = Examples.harness()
        for user in ["a", "b", "c", "d", "e"] { try harness.enter(user, 1) }
        for user in ["b", "d"] { #expect(harness.removeEntry(of: user) == nil) }
        settle(harness)
        var seen: [String] = []
        var next: UInt32? = 0
        while let first = next {
            let set = try #require(harness.shard.sortedSet(Examples.key, at: harness.now))
            next = set.scan(from: first, countMax: 1) { name, _ in
                seen.append("\(first) " + String(decoding: name, as: UTF8.self))
            }
            settle(harness)
        }
        #expect(seen == ["0 a", "2 c", "4 e"])
        try harness.enter("f", 1)
        #expect(harness.shard.sortedSet(Examples.key, at: harness.now)?.count == 4)
    }

    @Test("Up to 256 levels stay unfolded while they are used in turn", arguments: [100, 400])
    func levels(count: Int) throws {
        let harness = Examples.harness(
            LeaderboardDefinition(columns: [Examples.column()], dimensions: ["track"], runDimensions: ["track"]))
        for level in 0..<count { try harness.enter("ann", 1, attributes: [("track", "t\(level)")]) }
        harness.commit()
        let shard = harness.shard
        let parts = shard.levelNumbers(of: try shard.resident(Examples.key, at: harness.now))
        func unfoldedCount() -> Int { parts.count { !shard.residentLeaderboard($0).isResting } }
        settle(harness)
        #expect(unfoldedCount() == 0)
        let page = try shard.levels.page(LevelQuery(limit: count), of: Examples.key, metadata: false, now: harness.now)
        #expect(page.records.count == count)
        shard.settleDown(at: harness.now)
        let expected: Range<Int> = min(count, 256)..<280
        #expect(expected.contains(unfoldedCount()))
    }

    @Test("A leaderboard isn't folded while one of its sealed seasons is being loaded")
    func held() throws {
        let harness = Examples.harness(Self.definition)
        try harness.enter("ann", 7)
        let past = BoardSelector(window: "weekly", season: Self.weekly.season(at: harness.now)!.id)
        harness.now = harness.now.advanced(by: .seconds(8 * 86_400))
        try harness.closeDueSeasons()
        harness.commit()
        settle(harness)
        #expect(harness.shard.missing(for: Examples.key, past, now: harness.now).isEmpty, "it is not stored yet")
        #expect(try harness.top(past) == ["1 ann"])
        harness.checkpoint()
        settle(harness)
        let piece = try #require(harness.shard.missing(for: Examples.key, past, now: harness.now).first)
        guard case .season(let number, let window, let id) = piece else { throw ShardHarness.Lost() }
        let season = try #require(harness.shard.season(id, of: window, leaderboard: number))
        settle(harness)
        try harness.store.loader.read(season)
        settle(harness)
        while try !season.check(slotsMax: 1) { settle(harness) }
        harness.shard.install(season)
        #expect(try harness.top(past) == ["1 ann"])
    }
}
