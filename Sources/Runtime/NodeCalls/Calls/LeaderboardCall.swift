package import Leaderboards
package import ShardEngine
package import ShardModel

/// A call of the API about one leaderboard, written once: its request, which is the value itself, its answer, and how it runs.
///
/// Whatever carries calls, from the gateway to the shard, to other nodes or to another region, does so without knowing which one it
/// is. A call is either a `LeaderboardQuestion` or a `LeaderboardChange`; `LeaderboardCalls.all` lists them.
package protocol LeaderboardCall: PeerMessage {
    associatedtype Answer: PeerMessage

    /// Its name between nodes.
    static var operation: PeerOperation { get }

    /// The leaderboard, whose shard carries the call out.
    var key: LeaderboardKey { get }

    /// Has a service carry it out.
    func run(on service: any LeaderboardService) async throws(ServiceError) -> Positioned<Answer>
}

/// A call that changes nothing, so that it may be repeated.
package protocol LeaderboardQuestion: LeaderboardCall {
    /// Restated, so that it is inferred from `answer`.
    associatedtype Answer

    /// The ranking that it looks at: this is in memory when it runs. By default the all-time one.
    var board: BoardSelector { get }

    /// How fresh and how durable the answer must be. Other nodes are told only what the request's bytes say. By default the answer
    /// is as fresh as can be.
    var options: ReadOptions { get }

    /// Roughly how many simple commands it is worth: a project that asks for much waits for its turn. By default 1.
    var cost: Int { get }

    /// The request key that it looks up: this is in memory when it runs. By default none.
    var lookedUpKey: [UInt8]? { get }

    /// What else must be loaded once `board` is. By default nothing. Such a question can't be `isForFollowers`.
    ///
    /// - Parameter pins: objects to keep alive until it has run
    func missingLevels(in shard: Shard, at now: Timestamp, pins: inout [AnyObject]) -> [MissingPiece]

    /// Whether a follower of a hot shard may answer it. By default only the owner does.
    static var isForFollowers: Bool { get }
    /// Makes the answer out of a leaderboard's description alone, so that one on disk need not be loaded. Nil if that's not enough,
    /// which is the default.
    static var answerFromDescription: (@Sendable (LeaderboardDescription) -> Answer)? { get }

    /// Runs in one step on the shard that has the leaderboard.
    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> Answer
}

extension LeaderboardQuestion {
    package var board: BoardSelector { BoardSelector() }
    package var options: ReadOptions { ReadOptions() }
    package var cost: Int { 1 }
    package var lookedUpKey: [UInt8]? { nil }
    package func missingLevels(in shard: Shard, at now: Timestamp, pins: inout [AnyObject]) -> [MissingPiece] { [] }
    package static var isForFollowers: Bool { false }
    package static var answerFromDescription: (@Sendable (LeaderboardDescription) -> Answer)? { nil }

    package func run(on service: any LeaderboardService) async throws(ServiceError) -> Positioned<Answer> {
        try await service.answer(self)
    }
}

/// A call that changes a leaderboard. Nobody repeats it while its outcome is unknown.
package protocol LeaderboardChange: LeaderboardCall {
    /// Restated, so that it is inferred from `apply`.
    associatedtype Answer

    /// Whether it leads to free space, so that a full disk or log still accepts it. By default false.
    static var isDeletion: Bool { get }

    /// The players whose data it adds to. It is refused while one of them is being erased. By default none.
    var writtenPlayers: [[UInt8]] { get }

    /// Refuses what is wrong whatever the shard holds, before it is sent anywhere. By default nothing is.
    func check() throws(Refusal)

    /// What must be in memory and isn't. By default the leaderboard with all its parts.
    func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece]

    /// Draws the random number that `apply` needs. By default it needs none.
    mutating func drawSeed(from random: () -> UInt64)

    /// Runs in one step on the shard that has the leaderboard, and writes down what it did.
    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Answer
}

extension LeaderboardChange {
    package static var isDeletion: Bool { false }
    package var writtenPlayers: [[UInt8]] { [] }
    package func check() throws(Refusal) {}
    package mutating func drawSeed(from random: () -> UInt64) {}

    /// Draws the seed, and applies the change.
    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> Answer
    {
        try checkFences(of: shard, generation: nil, at: record.time)
        var change = self
        change.drawSeed(from: random)
        let start = record.byteCount
        let answer = try change.apply(to: shard, into: &record)
        // A definition, a re-ranking, a clear or a restore may have left the leaderboard without them.
        if record.byteCount > start { shard.tickets.storeKeys(of: key, random: random, into: &record) }
        return answer
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] { shard.missing(for: key) }

    package func run(on service: any LeaderboardService) async throws(ServiceError) -> Positioned<Answer> {
        try await service.apply(self)
    }
}
