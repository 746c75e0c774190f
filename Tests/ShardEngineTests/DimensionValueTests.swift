import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

extension ShardHarness {
    /// Runs all sweeps, whether they are due or not.
    func sweepValues() throws {
        while let number = shard.dimensionValues.due(at: .never).first {
            try load(shard.dimensionValues.missing(toSweep: number))
            try commit { $0.dimensionValues.sweep(number, into: &$1) }
        }
    }
}

@Suite("Freeing the values of dimensions")
struct DimensionValueTests {
    private let harness: ShardHarness

    init() {
        var settings = ShardSettings()
        settings.levelCountMax = 2
        let definition = LeaderboardDefinition(
            columns: [Examples.column("points", .integer, .descending, .sum)],
            windows: [WindowDefinition(name: "day", schedule: .every(.daily))], dimensions: ["clan", "car"],
            runDimensions: ["car"])
        harness = Examples.harness(definition, settings: settings)
    }

    private func names(_ dimension: Int) throws -> [String] {
        try harness.shard.resident(Examples.key, at: harness.now).members.valueNames(dimension: dimension).map {
            String(decoding: $0, as: UTF8.self)
        }
    }

    private func closeDay() throws {
        harness.now = harness.now.advanced(by: .seconds(86_400))
        try harness.closeDueSeasons()
        harness.commit()
    }

    private func restart() throws {
        harness.checkpoint()
        try harness.restart()
    }

    private func expectConsistency() throws {
        try restart()
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        try harness.load(harness.shard.quotas.missingSeasons)
        #expect(harness.shard.quotas.usageProblems() == [])
    }

    @Test("What older nodes left is counted and freed, except for the values of sealed seasons")
    func playerValues() throws {
        // Ann was one of the owls when the day closed. Then she joined the bats, and the clans 3 to 70.
        try harness.continueRecording("uncounted-values-revision-2")
        let before = harness.shard.usage(of: "p").holdings.storedBytes
        try restart()
        try harness.load(harness.shard.missingAltogether)
        try harness.sweepValues()
        #expect(try names(0).filter { !$0.isEmpty } == ["owls", "70"])
        let growth: Int = 5 * 8 + 64 + 2 + 2 * 512
        #expect(harness.shard.usage(of: "p").holdings.storedBytes == before + growth)
        try expectConsistency()
        try harness.enter("ann", 1, attributes: [("clan", "cats")])
        try harness.sweepValues()
        #expect(try names(0) == ["owls", "cats"])
        try expectConsistency()
    }

    @Test("Parts on disk whose players were removed make room for a new value", arguments: [false, true])
    func runValues(hasClosedSeason: Bool) throws {
        try harness.enter("cheat", 1, attributes: [("car", "junk")])
        try harness.enter("ann", 1, attributes: [("car", "red")])
        if hasClosedSeason { try closeDay() }
        #expect(try harness.enter("bob", 1, attributes: [("car", "blue")]).refusal != nil)
        #expect(harness.removeEntry(of: "cheat") == nil)
        try restart()
        #expect(try harness.enter("bob", 1, attributes: [("car", "blue")]).isAccepted)
        #expect(try names(1) == ["blue", "red"])
        try expectConsistency()
    }

    @Test("A definition keeps the values that it lists")
    func listedValues() throws {
        var definition = LeaderboardDefinition(columns: [Examples.column()], dimensions: ["clan", "land"])
        (definition.allowedValues, definition.attachmentByteCountMax) = (["land": ["no", "se"]], 0)
        #expect(try LeaderboardDefinition.decode(definition.encoded) == definition)
    }

    @Test("The operation keeps its bytes")
    func golden() {
        let operation = FreeValuesOperation(leaderboard: 1, dimension: 2, numbers: [3, 128])
        #expect(operation.encoded == [1, 0, 0, 0, 2, 2, 3, 128, 1])
    }
}
