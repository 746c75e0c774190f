import Formats
import ShardModel
import Tenancy

/// Lines of an upload that are submitted together, and the errors in them.
struct UploadPart: Sendable {
    var batch = SubmissionBatch()
    var reader = SubmissionReader()
    /// The number of lines, including blank and wrong ones.
    var lineCount = 0
    /// The number of the last line.
    var lastLine: UInt64 = 0
    /// The first errors, up to `UploadError.countMax`.
    var errors: [UploadError] = []
    var errorCount = 0
    /// The rows of a table, until `Table` has read them.
    var rows: [(line: UInt64, bytes: [UInt8])] = []
    var rowByteCount = 0
    /// Why the rows can't be read now.
    var interruption: Problem?

    mutating func refuse(_ line: UInt64, _ input: JSONError) { refuse(line, Problem(input)) }

    private mutating func refuse(_ line: UInt64, _ problem: Problem) {
        errorCount += 1
        guard errors.count < UploadError.countMax else { return }
        errors.append(UploadError(line: line, problem: problem))
    }

    /// Removes the submissions that the caller may not enter.
    mutating func refuseForeign(to caller: Caller) {
        guard !caller.maySubmitAll(of: batch) else { return }
        remove { submission, batch in caller.denial(of: submission, in: batch).map { Problem($0) } }
    }

    /// Turns the submissions that have a problem into errors.
    mutating func remove(_ problem: (Submission, SubmissionBatch) -> Problem?) {
        var refused: Set<UInt64> = []
        for submission in batch.submissions {
            guard let problem = problem(submission, batch) else { continue }
            refuse(submission.line, problem)
            refused.insert(submission.line)
        }
        if !refused.isEmpty { batch.submissions.removeAll { refused.contains($0.line) } }
    }
}

/// An error in a line of an upload.
struct UploadError: Sendable {
    var line: UInt64
    var problem: Problem

    /// How many errors are reported.
    static let countMax = 100
}
