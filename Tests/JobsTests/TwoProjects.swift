import EventHistories
import Events
import InMemoryPorts
import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import Synchronization

/// A shard, a history and an outlet for the projects `a` and `b`. Calls for `a` fail on demand.
final class TwoProjects: LeaderboardService, EventOutlet {
    let keys = ["a", "b"].map { LeaderboardKey(project: $0, id: "race") }
    let definition = LeaderboardDefinition(columns: [
        Column(name: "points", type: .integer, order: .descending, operator: .sum)
    ])
    let now = Timestamp(seconds: 1_800_000_000)
    let history = InMemoryHistory()
    let shardCount = 1
    // A test makes one call at a time.
    nonisolated(unsafe) let shard = Shard(id: ShardID(0))
    private let failures = Mutex<(reads: ServiceError?, writes: ServiceError?)>((nil, nil))
    private let outlet = Mutex<[String]>([])

    init() async throws {
        for key in keys { _ = try await create(key, definition) }
    }

    func fail(reads: ServiceError? = nil, writes: ServiceError? = nil) { failures.withLock { $0 = (reads, writes) } }

    /// The project of each published event.
    var published: [String] { outlet.withLock { $0 } }

    /// Gives a user 100 points in both projects, with the events.
    func score(_ user: String) async throws {
        let last = try await history.places().shards[shard.id]
        let number = (last?.number ?? 0) + 1
        var part = FeedPart(
            shard: shard.id, after: last, place: ShardPoint(position: .start, number: number, hash: .zero, epoch: 1))
        var (batch, submission) = (SubmissionBatch(), Submission())
        submission.leaderboard = batch.append("race".utf8)
        submission.user = batch.append(user.utf8)
        submission.score = Score([.integer(100)])
        batch.submissions = [submission]
        for (index, key) in keys.enumerated() {
            let outcome = try submit(batch, project: key.project, upload: nil)[0].outcome.get()
            let run = FeedEvent.Scored(
                user: Array(user.utf8), submitted: submission.score, reachedAt: now, outcome: outcome)
            let id = EventID(shard: shard.id, record: number, operation: index, type: .scoreChanged, board: 0, chain: 0)
            part.events.append(FeedEvent(id: id, at: now, key: key, content: .score(run)))
            let play = Play(key, user: run.user, arrivedAt: now, reachedAt: now, isChange: true, isFirst: true)
            part.plays.add([play], at: .start) { _ in .utc }
        }
        _ = try await history.take([part], upTo: nil, at: now)
    }

    func replaceWithSortedSet(_ key: LeaderboardKey) throws {
        var record = shard.makeRecord(at: now)
        try shard.delete(key, into: &record)
        var set: SortedSet?
        _ = try Array("ann".utf8).withUnsafeBytes {
            try shard.set($0, to: 1, in: &set, of: key, seed: 1, into: &record)
        }
    }

    // MARK: LeaderboardService

    func submit(_ batch: SubmissionBatch, project: String, upload: String?) -> [SubmissionAnswer] {
        var record = shard.makeRecord(at: now)
        return shard.submitter.submitLines(
            batch, at: Array(batch.submissions.indices), project: project, upload: upload, into: &record
        )
        .map { SubmissionAnswer(.success($0), at: .start) }
    }

    func answer<Question: LeaderboardQuestion>(_ question: Question) throws(ServiceError) -> Positioned<Question.Answer>
    {
        if question.key == keys[0], let error = failures.withLock({ $0.reads }) { throw error }
        do { return Positioned(try question.answer(from: shard, at: now), at: .start) } catch { throw .refused(error) }
    }

    func apply<Change: LeaderboardChange>(_ change: Change) throws(ServiceError) -> Positioned<Change.Answer> {
        if change.key == keys[0], let error = failures.withLock({ $0.writes }) { throw error }
        var record = shard.makeRecord(at: now)
        do { return Positioned(try change.apply(to: shard, into: &record) { 1 }, at: .start) } catch {
            throw .refused(error)
        }
    }

    func list(project: String, after id: String?, limit: Int) -> [LeaderboardDescription] { [] }
    func keys(ofProject project: String, after id: String?, countMax: Int) -> [LeaderboardKey] { [] }
    func readiness() -> Readiness { .ready }

    // MARK: EventOutlet

    func open() {}
    func place(of project: String) -> OutletPlace? { nil }

    func publish(_ events: [EventDocument], of project: String, upTo place: OutletPlace) throws(FeedError) -> Bool {
        if project == "a", let error = failures.withLock({ $0.writes }) { throw .unavailable(error.text) }
        outlet.withLock { $0 += events.map { _ in project } }
        return true
    }
}
