import Leaderboards
import ShardEngine
import ShardModel
import Testing

/// A removed player is gone from every ranking, and the rest of a sealed season stays unchanged.
@Suite("Removal from all rankings")
struct WithdrawalTests {
    private static let daily = WindowDefinition(name: "daily", schedule: .every(.daily))
    private let yesterday = BoardSelector(window: "daily", season: "previous")

    /// Twenty members in a sealed season and in the day after it.
    private func harness() throws -> ShardHarness {
        let harness = Examples.harness(
            LeaderboardDefinition(columns: [Examples.column()], windows: [Self.daily], dimensions: ["country"]))
        for number in 1...20 {
            try harness.enter(
                "m\(number)", Int64(100 - number), attributes: [("country", number % 2 == 0 ? "NO" : "SE")])
        }
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        harness.commit()
        return harness
    }

    private func check(_ harness: ShardHarness, isWithout name: String) throws {
        var norwegians = yesterday
        (norwegians.dimension, norwegians.value) = ("country", "NO")
        for selector in [BoardSelector(), yesterday, norwegians] {
            let top = try harness.top(selector)
            #expect(!top.contains { $0.hasSuffix(" \(name)") }, "\(selector): \(top)")
            #expect(top.enumerated().allSatisfy { $1.hasPrefix("\($0 + 1) ") }, "ranks close up: \(top)")
        }
    }

    @Test(
        "Removing a player reaches sealed seasons in memory, on disk, and those not stored yet", arguments: [0, 1, 2])
    func everywhere(storedBefore: Int) throws {
        let harness = try harness()
        if storedBefore > 0 { harness.checkpoint() }
        if storedBefore > 1 { harness.shard.evictSealedSeasons() }
        #expect(harness.removeEntry(of: "m2") == nil)
        #expect(harness.removeEntry(of: "m2") == .unknownUser)
        try check(harness, isWithout: "m2")
        for _ in 0..<3 {
            harness.checkpoint()
            harness.shard.evictSealedSeasons()
            try check(harness, isWithout: "m2")
            #expect(try harness.top(yesterday).count == 19)
            #expect(try harness.stateHash(of: harness.recovered(from: harness.generation)) == harness.stateHash())
            try harness.restart()
        }
        #expect(try harness.stateHash(of: harness.replayed()) == harness.stateHash())
        #expect(try harness.garbage().isEmpty)
    }

    @Test("A removed player can start again, without their old season")
    func comesBack() throws {
        let harness = try harness()
        harness.checkpoint()
        #expect(harness.removeEntry(of: "m3") == nil)
        try harness.enter("m3", 1000)
        #expect(try harness.top().first == "1 m3")
        #expect(try harness.top(yesterday).count == 19)
        harness.checkpoint()
        try harness.restart()
        harness.shard.evictSealedSeasons()
        #expect(try harness.top().first == "1 m3")
        #expect(try !harness.top(yesterday).contains { $0.hasSuffix(" m3") })
        #expect(harness.removeEntry(of: "m3") == nil)
        #expect(try harness.top().count == 19)
    }

    @Test("Removing a player works if they played only in seasons long ago")
    func longGone() throws {
        let harness = try harness()
        // Operation 6 on leaderboard 1, as 0.1.0 logged a removal. It leaves sealed seasons alone.
        let header = try #require(harness.payloads.last).prefix(9)
        try harness.replay(Array(header) + [6, 1, 2] + Array("m4".utf8))
        #expect(try harness.top(yesterday).count == 20)
        #expect(harness.removeEntry(of: "m4") == nil)
        try check(harness, isWithout: "m4")
    }

    @Test("The place of a removed player is kept from a new one, whatever the new player's name")
    func placeholder() throws {
        let harness = try harness()
        #expect(harness.removeEntry(of: "m2") == nil)
        // A zero byte and the number of the removal.
        let name = "\u{0}\u{1}" + String(repeating: "\u{0}", count: 7)
        try harness.enter(name, 1000)
        harness.checkpoint()
        try harness.restart()
        #expect(try harness.top().first == "1 \(name)")
        #expect(try harness.top().count == 20)
        #expect(try harness.top(yesterday).count == 19)
        #expect(harness.removeEntry(of: name) == nil)
    }

    @Test("No stored byte contains the name of a removed player from then on")
    func stored() throws {
        let harness = try harness()
        try harness.enter("somebody-in-particular", 7)
        harness.checkpoint()
        #expect(harness.removeEntry(of: "somebody-in-particular") == nil)
        for _ in 0..<3 { harness.checkpoint() }
        let name = Array("somebody-in-particular".utf8)
        for piece in harness.store.pieces {
            let bytes = try #require(harness.store.bytes(of: piece))
            #expect(bytes.indices.dropLast(name.count).allSatisfy { !bytes[$0...].starts(with: name) })
        }
    }
}
