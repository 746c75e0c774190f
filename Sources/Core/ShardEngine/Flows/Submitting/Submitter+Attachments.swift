import Leaderboards
package import ShardModel

// A score with an attachment, which may take several records.

extension Submitter {
    /// Takes the next step of a score with an attachment. Returns nil after staging a part, or if it was put off: call it
    /// again in another record. The last step enters the score and its attachment together.
    ///
    /// - Parameter upload: a random number that is the same in all steps
    ///
    /// Precondition: `batch.hasAttachment`, and the pieces returned by `missing(toAttach:project:)` are loaded.
    package func submitWithAttachment(
        _ batch: SubmissionBatch, project: String, upload: UInt64, into record: inout RecordBuilder
    ) -> SubmissionOutcome? {
        let submission = batch.submissions[0]
        let key = LeaderboardKey(project: project, id: batch.string(submission.leaderboard))
        let whole: Leaderboard
        do { whole = try shard.defined(key, at: record.time) } catch {
            return SubmissionOutcome(status: .refused(error))
        }
        shard.attachments.removeAbandonedParts(of: whole, &record)
        let outcome: SubmissionOutcome?
        do { outcome = try advance(batch, in: whole, upload: upload, &record) } catch {
            outcome = record.isPutOff ? nil : SubmissionOutcome(status: .refused(error))
        }
        if outcome != nil {
            shard.removeNotes(AttachmentNote.upload(upload, of: Array(batch.text(submission.user))), of: whole, &record)
        }
        return outcome
    }

    private func advance(_ batch: SubmissionBatch, in whole: Leaderboard, upload: UInt64, _ record: inout RecordBuilder)
        throws(Refusal) -> SubmissionOutcome?
    {
        try shard.fences.check(batch, in: whole.key.project, at: record.time)
        let trial = try submitOnlyScore(of: batch, project: whole.key.project, .trial, &record)
        if trial.isReplay { return trial }
        let submission = batch.submissions[0]
        let (user, attachment) = (Array(batch.text(submission.user)), batch.text(submission.attachment))
        let levels = batch.text(submission.attributes).withUnsafeBytes { whole.levels(of: $0) }
        let prefix = AttachmentNote.upload(upload, of: user)
        guard let next = shard.attachments.lastPart(of: attachment, stagedAt: prefix, in: whole, &record) else {
            return nil
        }

        let extra = whole.form.hasRunRule ? record.room.runByteCountMax : 0
        try shard.reserveRoom(for: batch, in: whole, extra: next.count + extra, &record)
        let account = shard.account(of: whole.key.project)
        var (outcome, chargedBytes) = (trial, account.holdings.storedBytes)
        let isAttached = try shard.attachments.attach(next, upload: upload, of: user, in: whole, levels, &record) {
            record throws(Refusal) in
            outcome = try submitOnlyScore(of: batch, project: whole.key.project, .usual, &record)
            // The score has paid for its own growth, or has freed the attachments that this one replaces.
            chargedBytes = max(chargedBytes, account.holdings.storedBytes)
        }
        guard isAttached else { return outcome }
        let share = user.withUnsafeBytes { shard.quotas.share(of: $0, from: batch.network, in: whole, at: record.time) }
        share?.charge(
            attachmentBytes: account.holdings.storedBytes - chargedBytes, in: whole, used: attachmentBytes(of: whole))
        return outcome
    }

    private func submitOnlyScore(
        of batch: SubmissionBatch, project: String, _ passage: Submitter.Passage, _ record: inout RecordBuilder
    ) throws(Refusal) -> SubmissionOutcome {
        try batch.bytes.withBytes { bytes throws(Refusal) in
            try outcome(
                of: batch.submissions[0], from: batch, in: bytes, project: project, passage, into: &record)
        }
    }
}
