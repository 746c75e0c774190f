import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("Kinds of keys")
struct KeyKindTests {
    private static let definition = LeaderboardDefinition(
        columns: [Examples.column()], dimensions: ["car"], runDimensions: ["car"])
    private static let lookalikes = ["lb:\u{1}\u{1}\0\0", "a\u{1}car\u{1}red", "a\u{1}\u{1}draft"].map {
        LeaderboardKey(project: "p", id: $0)
    }

    @Test("Stored names keep their kinds")
    func decoding() {
        let (key, part) = (Examples.key, Self.lookalikes[1])
        func deleted(_ count: Int) -> DeletedLeaderboard {
            DeletedLeaderboard(key, deletedAt: Examples.start, expiresAt: .never, entryCount: count)
        }
        let kinds: [KeyKind] = [
            KeyKind(key, Self.definition), KeyKind(part, .plainSet), KeyKind(part, .valueStore), key.kind,
            KeyKind(part, Self.definition), KeyKind(key.draft, Self.definition), KeyKind(key.valueStore, .valueStore),
            LeaderboardKey(directoryOf: "p").kind, KeyKind(part.hidden(.staged, 1), .plainSet),
            deleted(0).trashKey.kind,
            deleted(0).trashKey(of: part).kind, deleted(-1).trashKey.kind,
        ]
        #expect(kinds == KeyKind.allCases)
    }

    @Test("A run's value can't make its part pass for a scratch key, and a stored one doesn't prevent a restore")
    func scratchLookalike() throws {
        let own = ShardMap.place(of: Examples.key, among: 16)
        let harness = ShardHarness(settings: TestCluster.settings, at: Examples.start, id: ShardID(numericCast(own)))
        try harness.commit { try $0.create(Examples.key, Self.definition, seed: 7, into: &$1) }
        for letter in "abc" {
            let value = String(repeating: letter, count: 35) + LeaderboardKey.valueStoreID
            #expect(try harness.enter("ann", 1, attributes: [("car", value)]).refusal != nil)
            let key = LevelKey(whole: Examples.key, dimension: "car", value: value).key
            try #require(!harness.shard.contains(key))
            try harness.commit { $0.define(key, Self.definition.definitionOfLevel(version: 1), seed: 0, into: &$1) }
        }
        #expect(harness.shard.isAtRest(in: ShardLayout(16)))
    }

    @Test("A division places a sorted set that is named like a part by its own name, and a move doesn't take it")
    func dividedLookalikes() throws {
        let (parent, layout) = (TestCluster().home[0], try #require(ShardLayout(from: 1, to: 2)))
        let keys = [Examples.key] + (0..<8).map { LeaderboardKey(project: "p", id: "a\u{1}day\u{1}\($0)") }
        for key in keys { _ = try parent.zadd(key, "ann", 1) }
        #expect(throws: Refusal.self) {
            try parent.commit { try $0.beginMove(of: keys[0], from: "a", to: "b", into: &$1) }
        }
        var last = Division(layout, .divided)
        last.isByKind = true
        let content = try MigrationSet(
            parent.checkpointedManifest(), settings: parent.settings, of: 0, layout,
            division: (last, parent.store.loader))
        try parent.take(.divide(last))
        #expect(content.shares[1]?.leaderboards.map(\.key) == keys.filter { layout.completed.shard(of: $0) == 1 })
        #expect(parent.shard.keys(of: "p", at: parent.now) == keys.filter { layout.completed.shard(of: $0) == 0 })
        #expect(try parent.replayed().stateHash() == parent.stateHash())
    }

    @Test("A sorted set that is named like a part is a client's key", arguments: lookalikes, [false, true])
    func lookalike(key: LeaderboardKey, isRecovered: Bool) throws {
        let harness = Examples.harness(Self.definition, settings: TestCluster.settings)
        try harness.enter("ann", 1, attributes: [("car", "blue")])
        for member in ["ann", "bob"] { _ = try harness.zadd(key, member, 1) }
        if isRecovered {
            harness.checkpoint()
            try harness.restart()
        }
        #expect(harness.shard.keys(of: "p", at: harness.now) == [Examples.key, key])
        #expect(harness.shard.usage(of: "p").holdings.leaderboards == 2)
        try harness.loading { $0.missing(for: Examples.key) }.commit { try $0.delete(Examples.key, into: &$1) }
        try harness.loading { $0.missing(for: key) }.commit { try $0.erase(key, user: Array("ann".utf8), into: &$1) }
        #expect(try harness.top(BoardSelector(), key) == ["1 bob"])
        try harness.commit { $0.keyspace.deletePlainSets(of: "p", database: nil, .init(), into: &$1) }
        #expect(harness.shard.usage(of: "p").holdings == Holdings())
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }
}
