import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import Telemetry

extension GatewayResponder {
    /// Where work for a leaderboard is called; nil if another node is known to own it, or if the request is traced:
    /// its spans follow its task.
    func shard(of key: LeaderboardKey, forRead isRead: Bool = false) -> (any SortedSetService, ShardPlace)? {
        guard let shards = service.shardService, Tracer.shared == nil || Tracer.current == nil else { return nil }
        let place = shards.place(of: key)
        return shards.routing?.isLocal(place, forRead: isRead) ?? true ? (shards, place) : nil
    }
}

extension ShardRouting {
    func isLocal(_ place: ShardPlace, forRead isRead: Bool) -> Bool {
        if owner(at: place) == nil { return true }
        // A read that goes to the owner is counted on its way there.
        return isRead && owner(at: place, forReads: 0) == nil && owner(at: place, forReads: 1) == nil
    }
}

extension ServiceError {
    /// False if a read may be asked again, here or elsewhere. A full disk drops the scores that it showed, not the read.
    var endsRead: Bool { self != .noSpace && isFinal(isRepeatable: true) }
}

/// The scores of a request for one leaderboard. It answers only the first ones if the record has no room for all.
///
/// Sendable because only its current holder accesses it: the request and then the shard.
final class SubmissionWork: ShardWork, @unchecked Sendable {
    typealias Ended = @Sendable (Result<[SubmissionAnswer], ServiceError>) -> Void

    let project: String
    private let batch: SubmissionBatch
    private let ended: Ended
    private var outcomes: [SubmissionOutcome] = []
    let pipelinedCount: Int

    /// - Parameter isRest: whether earlier scores of the request have counted, so that these wait for room
    init(_ batch: SubmissionBatch, project: String, isRest: Bool = false, _ ended: @escaping Ended) {
        pipelinedCount = isRest ? batch.count : 0
        self.batch = batch
        self.project = project
        self.ended = ended
    }

    var cost: Int { batch.count }
    var isChanging: Bool { true }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool {
        batch.names(in: project, at: batch.submissions.indices, isMeant)
    }

    func missing(in shard: Shard) -> [MissingPiece] {
        shard.missing(for: batch, project: project)
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        step.shard.submit(batch, project: project, outcomes: &outcomes, into: &record)
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        ended(result.map { position in outcomes.map { SubmissionAnswer(.success($0), at: position) } })
    }
}

/// A page of a ranking, fresh and durable.
///
/// Sendable for the same reason.
final class PageWork: ShardWork, @unchecked Sendable {
    typealias Ended = @Sendable (Result<Positioned<Page>, ServiceError>) -> Void

    private let question: PageQuestion
    private let clock: any NodeClock
    private let ended: Ended
    private var now = Timestamp(milliseconds: 0)
    private var page: Result<Page, Refusal>?

    init(_ question: PageQuestion, _ clock: any NodeClock, _ ended: @escaping Ended) {
        self.question = question
        self.clock = clock
        self.ended = ended
    }

    var project: String { question.key.project }
    var cost: Int { question.cost }
    var isChanging: Bool { false }
    var looksAt: LeaderboardKey? { question.key }

    func missing(in shard: Shard) -> [MissingPiece] {
        now = clock.now()
        return shard.missing(for: question.key, question.board, now: now)
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        do throws(Refusal) {
            page = .success(try question.answer(from: step.shard, at: now))
        } catch {
            page = .failure(error)
        }
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        ended(
            result.flatMap { position in
                page!.map { Positioned($0, at: position) }.mapError { .refused($0) }
            })
    }
}
