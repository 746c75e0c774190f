import Events
import Formats
import Leaderboards
import NodeCalls
import ShardModel

extension JSONWriter {
    /// The outcome of a submission in all of its rankings.
    mutating func outcome(
        _ outcome: SubmissionOutcome, of submission: Submission, in batch: SubmissionBatch, at position: LogPosition,
        _ nameFailure: SubmissionAnswer.NameFailure? = nil
    ) {
        batch.bytes.withUnsafeBytes { bytes in
            object {
                $0.name("leaderboard")
                $0.string(bytes[submission.leaderboard])
                $0.name("user")
                $0.user(bytes[submission.user])
                $0.members(of: outcome)
                if outcome.isReplay { $0.member("replayed", true) }
                if let nameFailure { $0.member("name_error", nameFailure.rawValue) }
                $0.member("position", position)
            }
        }
    }

    /// What an import needs of it.
    mutating func brief(_ outcome: SubmissionOutcome, _ nameFailure: SubmissionAnswer.NameFailure?) {
        object {
            $0.member("accepted", outcome.isAccepted)
            if let run = outcome.pendingRun { $0.pending(run) }
            if !outcome.levels.isEmpty { $0.array("levels", outcome.levels) { $0.brief($1.outcome, nil) } }
            if !outcome.windows.isEmpty { $0.array("windows", outcome.windows) { $0.window($1) } }
            if outcome.isReplay { $0.member("replayed", true) }
            if let nameFailure { $0.member("name_error", nameFailure.rawValue) }
        }
    }

    @inline(__always)
    mutating func members(of outcome: SubmissionOutcome) {
        rankings(of: outcome)
        if !outcome.levels.isEmpty { levels(outcome.levels) }
        if let run = outcome.pendingRun { pending(run) }
    }

    @inline(never)
    private mutating func pending(_ run: RunID) {
        member("pending", true)
        member("run", run.description)
    }
}

extension UnsafeRawBufferPointer {
    @inline(__always)
    subscript(slice: Submission.Slice) -> UnsafeRawBufferPointer {
        part(Int(slice.offset)..<Int(slice.offset) + Int(slice.count))
    }
}
