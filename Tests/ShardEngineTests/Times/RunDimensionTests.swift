import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

/// A player has a country, and a run has a car.
@Suite("Dimensions of players and of runs")
struct RunDimensionTests {
    private static let daily = WindowDefinition(name: "daily", schedule: .every(.daily))
    private static let definition = LeaderboardDefinition(
        columns: [Examples.column()], windows: [daily], dimensions: ["country", "car"], runDimensions: ["car"])

    private func car(_ value: String, window: String? = nil, season: String? = nil) -> BoardSelector {
        BoardSelector(window: window, season: season, dimension: "car", value: value)
    }

    @Test("A run that isn't accepted doesn't change the player's dimensions")
    func unacceptedRun() throws {
        let harness = Examples.harness(
            LeaderboardDefinition(columns: [Examples.column()], dimensions: ["country"]))
        try harness.enter("ann", 100, attributes: [("country", "NO")])
        let second = try harness.enter("ann", 40, attributes: [("country", "SE")])
        #expect(second.status == .unchanged)
        #expect(try harness.top(BoardSelector(dimension: "country", value: "NO")) == ["1 ann"])
        #expect(try harness.top(BoardSelector(dimension: "country", value: "SE")).isEmpty)
    }

    @Test("Each car's ranking has the best runs with that car")
    func bestOfEach() throws {
        let harness = Examples.harness(Self.definition)
        try harness.enter("ann", 100, attributes: [("car", "red"), ("country", "NO")])
        let second = try harness.enter("ann", 40, attributes: [("car", "blue")])
        try harness.enter("bob", 60, attributes: [("car", "blue")])
        try harness.enter("bob", 50, attributes: [("car", "blue")])
        #expect(second.status == .unchanged)
        #expect(try harness.top() == ["1 ann", "2 bob"])
        #expect(try harness.top(car("red")) == ["1 ann"])
        for window in [nil, "daily"] { #expect(try harness.top(car("blue", window: window)) == ["1 bob", "2 ann"]) }
        #expect(try harness.top(car("green")).isEmpty)
        #expect(throws: Refusal.unknownWindow) { try harness.top(car("green", window: "weekly")) }
        let ann = try harness.shard.entries(
            Examples.key, car("blue"), users: [Array("ann".utf8)], metadata: false, now: harness.now)
        #expect(ann.entries[0]?.score == Score([.integer(40)]) && ann.total == 2)
    }

    @Test("ZREM leaves a closed season alone, even in cars that have yet to seal it")
    func removalAfterClosing() throws {
        let harness = Examples.harness(Self.definition)
        let start = harness.now
        try harness.enter("ann", 100, attributes: [("car", "red")])
        try harness.enter("bob", 60, attributes: [("car", "red")])
        harness.commit()
        harness.now = start.advanced(by: .seconds(86_400))
        // A late run closes the season of the whole, and of no other car.
        try harness.enter("cid", 1, attributes: [("car", "blue")], at: start)
        _ = harness.command { shard, record in
            guard let set = shard.sortedSet(Examples.key, at: record.time) else { return }
            _ = Array("ann".utf8).withUnsafeBytes { shard.remove($0, from: set, into: &record) }
        }
        harness.commit()
        #expect(try harness.top(car("red")) == ["1 bob"])
        let closed = car("red", window: "daily", season: BoardSelector.previousSeason)
        #expect(try harness.top(closed) == ["1 ann", "2 bob"])
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
    }

    @Test("Cars' rankings aren't listed or counted as leaderboards, and are deleted with the whole")
    func hidden() throws {
        let harness = Examples.harness(Self.definition)
        for number in 0..<5 { try harness.enter("ann", Int64(number), attributes: [("car", "car-\(number)")]) }
        #expect(harness.shard.keys(of: "p", at: harness.now) == [Examples.key])
        #expect(harness.shard.usage(of: "p").holdings.leaderboards == 1)
        #expect(harness.shard.quotas.usageProblems().isEmpty)
        harness.checkpoint()
        try harness.restart()
        #expect(harness.shard.usage(of: "p").holdings.leaderboards == 1)
        while !harness.shard.missing(for: Examples.key).isEmpty {
            try harness.load(harness.shard.missing(for: Examples.key))
        }
        #expect(harness.delete(Examples.key) == nil)
        #expect(harness.shard.leaderboardCount == 0)
        #expect(try harness.garbage().isEmpty)
    }

    @Test("Removing a player reaches every car's ranking, including sealed seasons")
    func removal() throws {
        let harness = Examples.harness(Self.definition)
        try harness.enter("ann", 5, attributes: [("car", "red")])
        try harness.enter("bob", 4, attributes: [("car", "red")])
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        #expect(try harness.top(car("red", window: "daily", season: "previous")) == ["1 ann", "2 bob"])
        #expect(harness.removeEntry(of: "ann") == nil)
        #expect(try harness.top(car("red")) == ["1 bob"])
        #expect(try harness.top(car("red", window: "daily", season: "previous")) == ["1 bob"])
    }

    @Test("There are at most 10,000 cars, and one more is refused without any change")
    func limit() throws {
        let harness = Examples.harness(Self.definition)
        for number in 0..<10_000 { try harness.enter("ann", 1, attributes: [("car", "car-\(number)")]) }
        let refused = try harness.enter("ann", 2, attributes: [("car", "one more")])
        #expect(refused.status == .refused(.limitReached(what: "values of dimension car", limit: 10_000)))
        #expect(try harness.enter("ann", 2, attributes: [("car", "car-7")]).status == .accepted)
    }

    @Test("A batch pauses only if it is much work, as with new or known parts")
    func pause() throws {
        let windows = (0..<8).map { WindowDefinition(name: "w\($0)", schedule: .every(.daily)) }
        let plain = Examples.harness(LeaderboardDefinition(columns: [Examples.column()], windows: windows))
        let scores = (0..<1000).map { Entrant(user: "m\($0)", score: [.integer(1)]) }
        #expect(try plain.submit(SubmissionBatch(scores)).count == 1000)
        let names = ["a", "b", "c", "d"]
        let harness = Examples.harness(
            LeaderboardDefinition(
                columns: [Examples.column()], windows: windows, dimensions: names, runDimensions: Set(names)))
        for points in Int64(1)...2 {
            let runs = (0..<200).map { (number: Int) in
                Entrant(
                    user: "m\(number)", score: [.integer(points)], attributes: names.map { ($0, "v\(number % 10)") })
            }
            #expect(try 10..<50 ~= harness.submit(SubmissionBatch(runs)).count)
            harness.commit()
        }
    }

    /// The key of a car's ranking in the shard.
    private func hiddenKey(of car: String) -> LeaderboardKey {
        LeaderboardKey(project: "p", id: "\(Examples.key.id)\u{1}car\u{1}\(car)")
    }

    @Test("A player who is removed over the Redis protocol is gone from every car's ranking")
    func removalFromSet() throws {
        let harness = Examples.harness(Self.definition)
        for user in ["ann", "bob"] { try harness.enter(user, 5, attributes: [("car", "red")]) }
        #expect(harness.zrem(Examples.key, "ann"))
        #expect(try harness.top() == ["1 bob"])
        #expect(try harness.top(car("red")) == ["1 bob"])
        #expect(harness.removeEntry(of: "ann") == .unknownUser)
        #expect(try harness.replayed().stateHash() == harness.shard.stateHash())
    }

    @Test("A plain set with the key of a car's ranking isn't mistaken for it")
    func plainSetInTheWay() throws {
        let harness = Examples.harness(Self.definition)
        #expect(try harness.zadd(hiddenKey(of: "red"), "eve", 1) == .added)
        #expect(try harness.top(car("red")).isEmpty)
        #expect(try harness.enter("ann", 5, attributes: [("car", "red")]).status == .refused(.leaderboardExists))
        #expect(try harness.enter("ann", 5, attributes: [("car", "blue")]).status == .accepted)
        #expect(try harness.replayed().stateHash() == harness.shard.stateHash())
    }

    @Test("A car's ranking can't be accessed as a sorted set")
    func carAsSet() throws {
        let harness = Examples.harness(Self.definition)
        try harness.enter("ann", 5, attributes: [("car", "red")])
        #expect(harness.shard.sortedSet(hiddenKey(of: "red"), at: harness.now) == nil)
        #expect(throws: Refusal.leaderboardExists) { try harness.zadd(hiddenKey(of: "red"), "eve", 9) }
        #expect(try harness.top(car("red")) == ["1 ann"])
    }

    @Test("A window can be replaced by another one with its name before the next run with a car")
    func replacedWindow() throws {
        func event(in days: Int) -> WindowDefinition {
            let start = Examples.start.advanced(by: .seconds(days * 86_400))
            return WindowDefinition(
                name: "event", schedule: .fixed(from: start, until: start.advanced(by: .seconds(86_400))))
        }
        var definition = LeaderboardDefinition(
            columns: [Examples.column()], windows: [event(in: 10)], dimensions: ["car"], runDimensions: ["car"])
        let harness = Examples.harness(definition)
        try harness.enter("ann", 5, attributes: [("car", "red")])
        let changes: [(version: UInt32, windows: [WindowDefinition])] = [(1, []), (2, [event(in: 0)])]
        for (version, windows) in changes {
            definition.windows = windows
            let change = harness.command { [definition] shard, record throws(Refusal) in
                try shard.update(Examples.key, definition, replacing: version, into: &record)
            }
            #expect(change.refusal == nil)
        }
        try harness.enter("ann", 6, attributes: [("car", "red")])
        #expect(try harness.top(car("red", window: "event")) == ["1 ann"])
        #expect(try harness.replayed().stateHash() == harness.shard.stateHash())
    }

    @Test("A late run counts in no season of a car either, even if the car was on disk when the season was sealed")
    func lateRun() throws {
        let harness = Examples.harness(Self.definition)
        try harness.enter("ann", 5, attributes: [("car", "red")])
        harness.checkpoint()
        _ = harness.shard.evict(byteCount: .max)
        try harness.load(harness.shard.missing(for: Examples.key, BoardSelector(), now: harness.now))
        let lastDay = harness.now
        harness.now = harness.now.advanced(by: .seconds(86_400))
        // Only seasons in memory are sealed.
        #expect(harness.command { shard, record in shard.doDueWork(into: &record) } == .success(1))
        let late = try harness.enter("bob", 9, attributes: [("car", "red")], at: lastDay)
        #expect(late.windows.map(\.isLate) == [true])
        #expect(try harness.top(car("red")) == ["1 bob", "2 ann"])
        #expect(try harness.top(car("red", window: "daily", season: "previous")) == ["1 ann"])
    }

    @Test("A late run counts in no season, even if only the car was in memory when the season was sealed")
    func lateRunForWholeOnDisk() throws {
        let harness = Examples.harness(Self.definition)
        try harness.enter("ann", 5, attributes: [("car", "red")])
        harness.checkpoint()
        _ = harness.shard.evict(byteCount: .max)
        let stored = try #require(harness.shard.missing(for: hiddenKey(of: "red")).first)
        try harness.load([stored])
        let lastDay = harness.now
        harness.now = harness.now.advanced(by: .seconds(86_400))
        #expect(harness.command { shard, record in shard.doDueWork(into: &record) } == .success(1))
        let late = try harness.enter("bob", 9, attributes: [("car", "red")], at: lastDay)
        #expect(late.windows.map(\.isLate) == [true])
        #expect(try harness.top(BoardSelector(window: "daily", season: "previous")) == ["1 ann"])
        #expect(try harness.top(car("red", window: "daily", season: "previous")) == ["1 ann"])
    }

    @Test("Entries in cars' rankings count for the plan, and are refused beyond it")
    func budget() throws {
        let harness = Examples.harness(
            LeaderboardDefinition(columns: [Examples.column()], dimensions: ["car"], runDimensions: ["car"]))
        try harness.enter("ann", 5, attributes: [("car", "red")])
        let shard = harness.shard
        shard.quotas.setBudgets { Budget(PlanLimits(entriesMax: 3), used: shard.usage(of: $0).holdings) }
        #expect(try harness.enter("ann", 6, attributes: [("car", "blue")]).status == .accepted)
        let refusal = Refusal.planLimit(what: "entries", limit: 3)
        #expect(try harness.enter("ann", 7, attributes: [("car", "green")]).status == .refused(refusal))
        #expect(try harness.enter("ann", 8, attributes: [("car", "blue")]).status == .accepted)
    }

    @Test("Only a command that may remove something needs the cars' rankings in memory")
    func missingCars() throws {
        let harness = Examples.harness(Self.definition)
        for number in 0..<5 { try harness.enter("ann", 5, attributes: [("car", "car-\(number)")]) }
        harness.checkpoint()
        try harness.restart()
        try harness.load(harness.shard.missing(for: Examples.key))
        #expect(harness.shard.missing(for: Examples.key, withLevels: false).isEmpty)
        #expect(harness.shard.missing(for: Examples.key).count == 5)
    }

    @Test("Replays and checkpoints restore every car's ranking", arguments: 1...8 as ClosedRange<UInt64>)
    func replayed(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = Examples.harness(Self.definition)
        for _ in 0..<200 {
            try harness.enter(
                "m\(random.below(12))", Int64(random.below(30)),
                attributes: [("car", random.pick(["red", "blue", ""])), ("country", random.pick(["NO", "SE"]))],
                at: random.chance(4) ? harness.now.advanced(by: .seconds(-random.below(90_000))) : nil)
            if random.chance(20) { harness.now = harness.now.advanced(by: .seconds(20_000)) }
            if random.chance(20) { try harness.closeDueSeasons() }
            if random.chance(30) {
                harness.checkpoint()
                _ = harness.shard.evict(byteCount: .max)
            }
            if random.chance(40) { try harness.restart() }
        }
        harness.commit()
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
        harness.checkpoint()
        #expect(try harness.stateHash(of: harness.recovered(from: harness.generation)) == harness.stateHash())
    }
}
