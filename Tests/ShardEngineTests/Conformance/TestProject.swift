import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

/// Shards with a common clock, and the routing between them.
final class TestCluster {
    static let settings = {
        var settings = ShardSettings()
        settings.trashRetention = .seconds(7 * 86_400)
        return settings
    }()

    /// The shards of the home region, by number.
    var home = [ShardHarness(settings: settings, at: Examples.start, id: ShardID(0))]
    /// Other regions, of one shard each.
    var regions: [ShardHarness] = []
    var moved: [LeaderboardKey: ShardHarness] = [:]
    /// The log from which partial restores are made.
    var backup: [[UInt8]] = []

    var all: [ShardHarness] { home + regions }
    var now: Timestamp { home[0].now }

    subscript(key: LeaderboardKey) -> ShardHarness { moved[key] ?? home[ShardMap.place(of: key, among: home.count)] }

    func advance(by duration: Duration) {
        for harness in all { harness.now = harness.now.advanced(by: duration) }
    }
}

/// A project with two players and a leaderboard that has a daily prize and clans.
final class TestProject {
    /// The player whom operations erase and export.
    static let ann = Array("ann-player".utf8)
    static let players = [ann, Array("bob-player".utf8)]

    static let definition = {
        var definition = LeaderboardDefinition(
            columns: [Examples.column()], windows: [WindowDefinition(name: "day", schedule: .every(.daily))],
            dimensions: ["clan"])
        var gold = Reward(name: "gold", window: "day")
        gold.rank = 2
        (definition.contest.rewards, definition.contest.groups) = ([gold], [GroupRule(dimension: "clan")])
        return definition
    }()

    let name: String
    let cluster: TestCluster
    /// The scores that a re-ranking reads.
    var history: [ReplayedEvent] = []

    init(_ name: String, in cluster: TestCluster) throws {
        (self.name, self.cluster) = (name, cluster)
        try create()
        for user in Self.players { try submit(batch(user, 1)) }
    }

    var board: LeaderboardKey { key("a") }
    var directory: LeaderboardKey { LeaderboardKey(directoryOf: name) }
    var now: Timestamp { cluster.now }
    var hasBoard: Bool { cluster[board].shard.contains(board) }
    var listedKeys: [LeaderboardKey] {
        cluster.all.flatMap { $0.shard.keys(of: name, from: .behind(id: nil), countMax: .max, at: now) }
    }

    func key(_ id: String) -> LeaderboardKey { LeaderboardKey(project: name, id: id) }

    /// The shard of a key, with what a call about the key needs in memory.
    func shard(of key: LeaderboardKey) throws -> Shard { try cluster[key].loading { $0.missing(for: key) }.shard }

    @discardableResult
    func change<Value>(_ key: LeaderboardKey, _ body: (Shard, inout RecordBuilder) throws -> Value) throws -> Value {
        try cluster[key].loading { $0.missing(for: key) }.commit(body)
    }

    func create() throws { try change(board) { try $0.create(board, Self.definition, seed: 7, into: &$1) } }

    /// Starts again with an empty leaderboard.
    func replaceBoard(_ edit: (inout LeaderboardDefinition) -> Void) throws {
        var definition = Self.definition
        edit(&definition)
        try delete(board)
        try change(board) { try $0.trash.purgeFromTrash(board, into: &$1) }
        try change(board) { try $0.create(board, definition, seed: 7, into: &$1) }
        history = []
    }

    /// Ann's score is one higher than Bob's.
    func batch(_ user: [UInt8], _ score: Int64, _ edit: (inout Entrant) -> Void = { _ in }) -> SubmissionBatch {
        var entrant = Entrant(user: text(user), score: [.integer(user == Self.ann ? score + 1 : score)])
        edit(&entrant)
        return SubmissionBatch([entrant])
    }

    func submit(_ batch: SubmissionBatch, upload: String? = nil) throws {
        try addToHistory(batch, try cluster[board].submit(batch, project: name, upload: upload)[0])
        cluster[board].commit()
    }

    func addToHistory(_ batch: SubmissionBatch, _ outcome: SubmissionOutcome) throws {
        if let refusal = outcome.refusal { throw refusal }
        let submission = batch.submissions[0]
        var event = ReplayedEvent(user: batch.users[0], order: UInt64(history.count + 1), arrivedAt: now)
        (event.id, event.score) = ("evt\(history.count)", submission.score)
        (event.metadata, event.isFirst) = (Array(batch.text(submission.metadata)), outcome.previousRank == nil)
        event.placements = outcome.windows.map {
            .init(SeasonName(window: $0.window, id: $0.season), isLate: $0.isLate, isFirst: $0.previousRank == nil)
        }
        history.append(event)
    }

    func entry(of user: [UInt8], in key: LeaderboardKey, _ selector: BoardSelector = BoardSelector()) throws -> Entry? {
        let shard = try cluster[key].loading { $0.missing(for: key, selector, now: now) }.shard
        return try shard.page(key, selector, .from(offset: 0, limit: 9), metadata: true, now: now).entries
            .first { $0.user == user }
    }

    func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
}

extension ShardHarness {
    /// Loads only what the shard asks for, as a node does.
    func loading(_ missing: (Shard) -> [MissingPiece]) throws -> ShardHarness {
        for _ in 0..<16 {
            let pieces = missing(shard)
            if pieces.isEmpty { return self }
            try load(pieces)
        }
        throw Lost()
    }

    /// Runs a command and ends the record.
    @discardableResult
    func commit<Value>(_ body: (Shard, inout RecordBuilder) throws -> Value) throws -> Value {
        defer { commit() }
        return try command { shard, record in Result { try body(shard, &record) } }.get().get()
    }

    func checkpointedManifest() throws -> ShardManifest {
        checkpoint()
        return try #require(try store.manifest(generation))
    }
}
