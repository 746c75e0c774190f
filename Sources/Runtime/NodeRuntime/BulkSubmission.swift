internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import ShardModel

/// The scores of a long list or an upload for one shard. It enters as many as one record takes, in time slices.
///
/// Sendable because only the shard accesses it.
final class BulkSubmission: ShardWork, @unchecked Sendable {
    let project: String
    var refusableByteCount = 0
    var continuation: CheckedContinuation<Result<[SubmissionAnswer], ServiceError>, Never>?

    private let batch: SubmissionBatch
    private let upload: String?
    /// With the idempotency keys that an upload needs in the next step.
    private var prepared: SubmissionBatch
    private var rest: [Int]
    /// They get their position once the record is durable.
    private var answers: [SubmissionAnswer] = []

    init(_ batch: SubmissionBatch, at indices: [Int], project: String, upload: String?) {
        (self.batch, prepared, rest, self.project, self.upload) = (batch, batch, indices, project, upload)
    }

    var cost: Int { rest.count }
    var operation: String { "submit scores" }
    var isBulk: Bool { true }
    var isChanging: Bool { true }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { batch.names(in: project, at: rest, isMeant) }

    func missing(in shard: Shard) -> [MissingPiece] {
        prepared = shard.uploads.prepare(batch, at: rest, upload: upload, project: project)
        return shard.missing(for: prepared, at: rest, project: project)
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        let earlierCount = answers.count
        answers.reserveCapacity(earlierCount + rest.count)
        step.shard.submitter.submitLines(prepared, at: rest, project: project, upload: upload, into: &record) {
            step.slice?.pause(after: 1) == true
        } report: {
            answers.append(SubmissionAnswer(.success($0), at: .start))
        }
        rest.removeFirst(answers.count - earlierCount)
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .success(let position) = result {
            for index in answers.indices { answers[index].position = position }
        }
        continuation.take()?.resume(returning: result.map { _ in answers })
    }
}
