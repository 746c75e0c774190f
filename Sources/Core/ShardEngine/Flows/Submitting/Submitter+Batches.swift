import Leaderboards
package import ShardModel

// The forms in which scores arrive.
extension Submitter {
    /// Enters scores in order, as many as the record has room for, and returns their outcomes. Refused ones aren't logged.
    ///
    /// Precondition: the pieces returned by `missing(for:project:)` are loaded.
    /// - Parameter stops: asked between two scores
    package func submitLines(
        _ batch: SubmissionBatch, at indices: [Int], project: String, upload: String?,
        into record: inout RecordBuilder, stops: () -> Bool = { false }
    ) -> [SubmissionOutcome] {
        var outcomes: [SubmissionOutcome] = []
        outcomes.reserveCapacity(indices.count)
        submitLines(batch, at: indices, project: project, upload: upload, into: &record, stops: stops) {
            outcomes.append($0)
        }
        return outcomes
    }

    /// The same, but hands each outcome over, so that a long list needn't be copied.
    package func submitLines(
        _ batch: SubmissionBatch, at indices: [Int], project: String, upload: String?,
        into record: inout RecordBuilder, stops: () -> Bool, report: (consuming SubmissionOutcome) -> Void
    ) {
        var attempts = upload.map { shard.uploads.begin($0, batch, at: indices, project: project, now: record.time) }
        batch.bytes.withUnsafeBytes { bytes in
            var lookahead = Lookahead(in: bytes)
            let end = record.batchEnd
            for (place, index) in indices.enumerated() {
                guard record.isBefore(end), place == 0 || !stops() else { return }
                let line = batch.submissions[index].line
                if attempts?[index].take(line, in: shard.uploads.table) == false {
                    report(SubmissionOutcome(status: .refused(.alreadyUploaded)))
                    continue
                }
                var outcome = SubmissionOutcome(status: .refused(.alreadyUploaded))
                submitOne(index, of: batch, project: project, &lookahead, outcome: &outcome, into: &record)
                if record.isPutOff {
                    attempts?[index].putBack(line)
                    return
                }
                attempts?.settle(&outcome, of: index, line: line)
                report(consume outcome)
            }
        }
        if let attempts { shard.uploads.finish(attempts, into: &record) }
    }

    /// The same for a whole batch. Overwrites `outcomes` in place, so that a caller who keeps them allocates nothing.
    ///
    /// A batch of one score always has an outcome.
    package func submitBatch(
        _ batch: SubmissionBatch, from first: Int = 0, project: String, outcomes: inout [SubmissionOutcome],
        into record: inout RecordBuilder, stops: () -> Bool = { false }
    ) {
        if outcomes.count > batch.count { outcomes.removeSubrange(batch.count...) }
        while outcomes.count < batch.count { outcomes.append(SubmissionOutcome(status: .unchanged)) }
        batch.bytes.withUnsafeBytes { bytes in
            var lookahead = Lookahead(in: bytes)
            let end = record.batchEnd
            for index in first..<batch.count {
                guard record.isBefore(end), index == first || !stops() else { return outcomes.removeSubrange(index...) }
                submitOne(index, of: batch, project: project, &lookahead, outcome: &outcomes[index], into: &record)
                if record.isPutOff, batch.count > 1 { return outcomes.removeSubrange(index...) }
            }
        }
    }

    /// Enters a score that has nothing but a user and a value. The outcome is in `Shard.spareOutcome`.
    func submitValue(
        _ value: Column.Value, of user: UnsafeRawBufferPointer, known: UInt32? = nil, to leaderboard: Leaderboard,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        // A command with many members doesn't know what reviews and drafts add to each.
        guard record.hasRoom(for: record.room.scoreByteCountMax) else { throw record.room.refusal }
        var submission = Submission()
        submission.user = Submission.Slice(count: user.count)
        submission.score.append(value)
        try submit(
            submission, in: user, to: leaderboard, from: Origin(), known: known, outcome: &shard.spareOutcome,
            into: &record)
    }

    private func submitOne(
        _ index: Int, of batch: SubmissionBatch, project: String, _ lookahead: inout Lookahead,
        outcome: inout SubmissionOutcome, into record: inout RecordBuilder
    ) {
        let (submission, bytes) = (batch.submissions[index], lookahead.bytes)
        record.isPutOff = false
        do throws(Refusal) {
            if !shard.fences.isEmpty { try shard.fences.check(index, of: batch, in: project, at: record.time) }
            let leaderboard = try shard.target(bytes[submission.leaderboard], project: project, at: record.time)
            let known = batch.count > 1 ? lookahead.slot(of: index, among: batch.submissions, in: leaderboard) : nil
            try submit(
                submission, in: bytes, to: leaderboard, from: Origin(of: batch), known: known, outcome: &outcome,
                into: &record)
        } catch {
            outcome = SubmissionOutcome(status: .refused(error))
        }
    }

    /// Takes one score of a batch as far as `passage` says. Throws if it is refused.
    func outcome(
        of submission: Submission, from batch: SubmissionBatch, in bytes: UnsafeRawBufferPointer, project: String,
        _ passage: Passage, into record: inout RecordBuilder
    ) throws(Refusal) -> SubmissionOutcome {
        let leaderboard = try shard.target(bytes[submission.leaderboard], project: project, at: record.time)
        var outcome = SubmissionOutcome(status: .unchanged)
        try submit(
            submission, in: bytes, to: leaderboard, from: Origin(of: batch), passage, outcome: &outcome, into: &record)
        return outcome
    }
}
