import Leaderboards
import ShardModel

/// The submissions to a leaderboard since its draft began to follow, to be submitted to the draft, too.
struct DraftTail {
    /// With more submissions than this, the draft must start following again.
    static let countMax = 50_000

    private let filter: DraftFilter
    private var batch = SubmissionBatch()
    private var first = 0

    init(_ filter: DraftFilter) { self.filter = filter }

    var count: Int { batch.count - first }

    mutating func append(_ operation: SubmissionOperation, _ outcome: SubmissionOutcome) {
        guard count <= Self.countMax, filter.admits(operation.user, at: operation.at) else { return }
        var submission = Submission()
        submission.user = batch.append(operation.user)
        submission.score = operation.score
        submission.at = operation.at
        if !operation.metadata.isEmpty { submission.metadata = batch.append(operation.metadata) }
        if !operation.attributes.isEmpty { submission.attributes = batch.append(operation.attributes) }
        if !operation.terms.isEmpty { submission.terms = batch.append(operation.terms) }
        var late = outcome.windows.filter(\.isLate).flatMap { Submission.lateSeason($0.season, of: $0.window) }
        if let time = operation.deviceTime { late += Submission.deviceTime(time) }
        if !late.isEmpty { submission.lateSeasons = batch.append(late) }
        batch.submissions.append(submission)
    }

    /// The next ones, which leave it.
    ///
    /// - Parameter id: the leaderboard that they are for
    mutating func take(_ limit: Int, for id: String) -> (batch: SubmissionBatch, indices: Range<Int>) {
        let indices = first..<min(first + limit, batch.count)
        let name = batch.append(id.utf8)
        for index in indices { batch.submissions[index].leaderboard = name }
        first = indices.upperBound
        defer { if first == batch.count { (batch, first) = (SubmissionBatch(), 0) } }
        return (batch, indices)
    }
}
