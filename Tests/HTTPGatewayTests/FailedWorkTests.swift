import HTTPTypes
import Leaderboards
import NIOCore
import NIOEmbedded
import ShardEngine
import ShardModel
import Synchronization
import Testing

@testable import NodeCalls

/// Shards that end all work with the same error.
private final class FailingShards: SortedSetService {
    private let error: ServiceError
    private let count = Mutex(0)

    private let isSilent: Bool

    /// - Parameter isSilent: enqueued work never ends
    init(_ error: ServiceError, isSilent: Bool = false) { (self.error, self.isSilent) = (error, isSilent) }

    /// How much work was called.
    var workCount: Int { count.withLock { $0 } }

    func place(of key: LeaderboardKey) -> ShardPlace { ShardPlace(index: 0) }

    func enqueue(_ work: any ShardWork, at place: ShardPlace) {
        count.withLock { $0 += 1 }
        if !isSilent { work.finish(.failure(error)) }
    }

    func perform<Value: Sendable>(
        at place: ShardPlace, loading keys: [LeaderboardKey], changing: Bool,
        _ body: @escaping @Sendable (Shard, inout RecordBuilder, _ seed: UInt64) -> Value
    ) async throws(ServiceError) -> Value { throw error }

    func wait(_ work: any WaitingWork, at place: ShardPlace) { work.finish(.failure(error)) }
    func endWait(of work: any WaitingWork, at place: ShardPlace) {}
    func waitingCount() async -> Int { 0 }
    func keys(of project: String) async throws(ServiceError) -> [LeaderboardKey] { throw error }
    func deletePlainSets(of project: String, database: Int?, at place: ShardPlace) async throws(ServiceError) {
        throw error
    }
    func readiness() async -> Readiness { .ready }
}

private final class CountingReader: NameReader {
    var count = 0

    func fetchDidEnd() { count += 1 }
}

/// Requests whose work failed at its shard: those that may be tried again are, by the way that is awaited.
@Suite struct FailedWorkTests {
    private static let score = #"{"leaderboard":"a","user":"ann","score":5}"#
    private static let retried: [ServiceError] = [.moved(to: nil), .moved(to: 7), .unavailable("", retryAfter: 1)]
    private static let unknown = ServiceError.outcomeUnknown("the log failed")

    /// A score and a rank, from a gateway whose shards fail and whose awaited way works.
    private func answers(_ error: ServiceError, key: String? = nil) async throws -> (
        score: Int, rank: Int, entered: Int
    ) {
        let shards = FailingShards(error)
        let gateway = Gateway(service: FakeService(shards: shards))
        return try await gateway.run { client in
            try await client.createSum("a")
            var headers: HTTPFields = [:]
            if let key { headers[.init("Idempotency-Key")!] = key }
            let score = try await client.send(.post, "/v1/scores/update", Array(Self.score.utf8), headers: headers)
            let entered = gateway.service.submissions.count
            // An upload is awaited. Now there is a rank to ask for.
            _ = try await client.send(
                .post, "/v1/scores/bulk", Array(Self.score.utf8), headers: [.contentType: "application/x-ndjson"])
            let rank = try await client.send(.get, "/v1/leaderboards/a/rank/ann")
            #expect(shards.workCount == 2)
            return (score.status, rank.status, entered)
        }
    }

    @Test("A reader stops waiting for a silent roster, and isn't called again by its late answer")
    func silentRoster() {
        let (loop, directory, reader) = (EmbeddedEventLoop(), NameDirectory(FakeService()), CountingReader())
        var lookup = NameLookup()
        lookup.hasNames = true
        // Current for the whole test.
        directory.learn(
            lookup, from: NamesQuestion(project: "p", users: [], revision: .zero),
            at: SystemClock().uptime() + .seconds(3600))
        var entries = [Entry(rank: Rank(1), user: [97], score: Score(), updatedAt: nil, metadata: nil)]
        let (fetch, shards) = (NameFetch(directory, on: loop), FailingShards(.noSpace, isSilent: true))
        func start() -> Bool {
            fetch.start(
                entries, roster: LeaderboardKey(directoryOf: "p"), at: (shards, ShardPlace(index: 0)), for: reader)
        }
        #expect(start())
        loop.advanceTime(by: .milliseconds(300))
        fetch.finish(.failure(.noSpace))
        #expect(reader.count == 1 && start())
        loop.advanceTime(by: .milliseconds(499))
        #expect(reader.count == 1)
        loop.advanceTime(by: .milliseconds(1))
        let goesOn = directory.addCachedNames(to: &entries, in: "p")
        #expect(reader.count == 2 && goesOn)
        fetch.finish(.failure(.noSpace))
        #expect(reader.count == 2)
    }

    @Test("Nothing was done: they are tried again", arguments: retried)
    func again(error: ServiceError) async throws {
        #expect(try await answers(error) == (200, 200, 1))
    }

    @Test("The node has too much to do, or damaged data: they fail")
    func final() async throws {
        #expect(try await answers(.overloaded(retryAfter: 1)) == (503, 503, 0))
        #expect(try await answers(.corrupted("a leaf")).score == 500)
    }

    @Test("On a full disk a score is refused, and a rank is read again")
    func fullDisk() async throws {
        #expect(try await answers(.noSpace) == (507, 200, 0))
    }

    @Test("If the outcome is unknown, only what counts once is sent again")
    func unknownOutcome() async throws {
        #expect(try await answers(Self.unknown) == (503, 200, 0))
        #expect(try await answers(Self.unknown, key: "k") == (200, 200, 1))
    }

    @Test("An unknown outcome stays unknown if the second attempt is turned away")
    func doubt() async throws {
        let gateway = Gateway(service: FakeService(shards: FailingShards(Self.unknown)))
        try await gateway.run { client in
            try await client.createSum("a")
            gateway.service.fail(.overloaded(retryAfter: 1))
            let answer = try await client.send(
                .post, "/v1/scores/update", Array(Self.score.utf8), headers: [.init("Idempotency-Key")!: "k"])
            #expect(answer.text("code") == "outcome_unknown", "\(answer.body)")
        }
    }
}
