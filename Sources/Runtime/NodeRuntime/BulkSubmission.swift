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
    var continuation: CheckedContinuation<Result<Positioned<[SubmissionOutcome]>, ServiceError>, Never>?

    private let batch: SubmissionBatch
    private let upload: String?
    /// With the idempotency keys that an upload needs in the next step.
    private var prepared: SubmissionBatch
    private var rest: [Int]
    private var outcomes: [SubmissionOutcome] = []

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
        let entered = step.shard.submit(prepared, at: rest, project: project, upload: upload, into: &record) {
            step.slice?.pause(after: 1) == true
        }
        outcomes += entered
        rest.removeFirst(entered.count)
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        continuation.take()?.resume(returning: result.map { Positioned(outcomes, at: $0) })
    }
}
