import Formats
import Leaderboards
import NodeCalls
import ShardModel

/// The results of an upload so far.
struct UploadTally {
    private(set) var lineCount = 0
    /// The last line with a result.
    private(set) var lastLine: UInt64 = 0
    private(set) var accepted = 0
    private(set) var unchanged = 0
    /// Lines that await a verdict.
    private(set) var pending = 0
    /// Accepted or unchanged lines that changed the all-time entry of a level.
    private(set) var acceptedOnLevels = 0
    private(set) var rejected = 0
    /// Lines that an earlier attempt of the same upload entered.
    private(set) var skipped = 0
    /// Accepted or unchanged lines that didn't count in a season because it is closed.
    private(set) var late = 0
    /// Names from metadata that may not have been stored.
    var failedNames = 0
    private(set) var errors: [UploadError] = []
    private(set) var position = LogPosition.start
    /// Why the upload stopped, and the line from which to resume it.
    private(set) var interruption: (problem: Problem, line: UInt64)?

    /// Adds the results of a part. Precondition: the answers are in the order of its submissions.
    mutating func settle(_ part: UploadPart, _ answers: [SubmissionAnswer]) {
        var errors = part.errors
        rejected += part.errorCount
        for (submission, answer) in zip(part.batch.submissions, answers) {
            position = max(position, answer.position)
            switch answer.outcome {
            case .success(let outcome):
                if outcome.windows.contains(where: \.isLate) { late += 1 }
                if outcome.isAcceptedOnLevel { acceptedOnLevels += 1 }
                switch outcome.status {
                case .accepted: accepted += 1
                case .unchanged where outcome.pendingRun != nil: pending += 1
                case .unchanged: unchanged += 1
                case .refused(.alreadyUploaded): skipped += 1
                case .refused(let refusal): refuse(submission.line, Problem(refusal, of: submission), &errors)
                }
            case .failure(let error): refuse(submission.line, Problem(error), &errors)
            }
        }
        let room = UploadError.countMax - self.errors.count
        self.errors += errors.sorted { $0.line < $1.line }.prefix(room)
        lineCount += part.lineCount
        lastLine = part.lastLine
    }

    private mutating func refuse(_ line: UInt64, _ problem: Problem, _ errors: inout [UploadError]) {
        if problem.isTransient {
            if interruption == nil { interruption = (problem, line) }
            return
        }
        rejected += 1
        if errors.count < 2 * UploadError.countMax { errors.append(UploadError(line: line, problem: problem)) }
    }

    /// Stops the upload before a part of which nothing was entered, or of which it isn't known.
    mutating func interrupt(_ part: UploadPart, _ problem: Problem) {
        interruption = (problem, part.lastLine - UInt64(part.lineCount) + 1)
    }

    /// Rewords the problem that stopped one part, so that it is true of the whole upload.
    func qualified(_ problem: Problem) -> Problem {
        guard accepted + unchanged + pending > 0 else { return problem }
        var problem = problem
        problem.detail = problem.detail.replacing("Nothing was changed.", with: "Some lines have already counted.")
        return problem
    }
}

extension JSONWriter {
    /// A line after each part, for clients that asked for progress.
    mutating func progress(_ tally: UploadTally) {
        object {
            $0.member("line", Int(tally.lastLine))
            $0.countMembers(tally)
        }
        newline()
    }

    /// The result of the whole upload.
    mutating func summary(_ tally: UploadTally) {
        countMembers(tally)
        member("lines", tally.lineCount)
        objects("errors", tally.errors) { writer, error in
            writer.member("line", Int(error.line))
            writer.member("code", error.problem.code.rawValue)
            writer.member("message", error.problem.detail)
        }
        member("errors_omitted", tally.rejected - tally.errors.count)
        if let interruption = tally.interruption {
            member("resume_from_line", Int(interruption.line))
            name("error")
            problemElement(tally.qualified(interruption.problem))
        }
    }

    private mutating func countMembers(_ tally: UploadTally) {
        member("accepted", tally.accepted)
        member("unchanged", tally.unchanged)
        member("rejected", tally.rejected)
        member("skipped", tally.skipped)
        if tally.acceptedOnLevels > 0 { member("levels_accepted", tally.acceptedOnLevels) }
        if tally.pending > 0 { member("pending", tally.pending) }
        if tally.late > 0 { member("late", tally.late) }
        if tally.failedNames > 0 { member("names_failed", tally.failedNames) }
        member("position", tally.position)
    }
}
