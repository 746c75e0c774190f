import Leaderboards
import ShardModel

// A score that has passed its checks (`Submitter.submit`) enters its rankings.
extension Shard {
    /// Opens the seasons of a submission that is allowed, and enters it everywhere.
    func admit(
        _ operation: inout SubmissionOperation, to leaderboard: Leaderboard, known: UInt32? = nil,
        outcome: inout SubmissionOutcome, into record: inout RecordBuilder
    ) throws(Refusal) {
        if leaderboard.isPlainSet, let overlay = leaderboard.overlay {
            return try adoptions.enter(operation, into: leaderboard, under: overlay, outcome: &outcome, &record) {
                outcome, record throws(Refusal) in
                try enter(operation, into: leaderboard, outcome: &outcome, &record)
            }
        }
        let hasLevels = leaderboard.form.hasLevels
        if !leaderboard.isOrderedByTime, !leaderboard.isPlainSet {
            orderByTime(leaderboard, into: &record)
        }
        if hasLevels, leaderboard.draft != nil { drafts.settleLevels(of: operation, in: leaderboard, into: &record) }
        if hasLevels { try closeDueSeasons(of: leaderboard, at: operation.at, into: &record) }
        if leaderboard.form.hasSnapshots { try takeDueSnapshots(of: leaderboard, into: &record) }
        if hasLevels, !operation.terms.isEmpty,
            let correction = try LevelCorrection(operation, to: leaderboard, in: self)
        {
            return try admit(operation, as: correction, to: leaderboard, outcome: &outcome, into: &record)
        }
        try enterEverywhere(&operation, leaderboard, known: known, outcome: &outcome, into: &record)
    }

    @inline(never)
    private func admit(
        _ operation: SubmissionOperation, as correction: LevelCorrection, to whole: Leaderboard,
        outcome: inout SubmissionOutcome, into record: inout RecordBuilder
    ) throws(Refusal) {
        try correction.terms.withBytes { terms throws(Refusal) in
            var corrected = operation
            corrected.terms = terms
            try enterEverywhere(&corrected, whole, known: nil, outcome: &outcome, into: &record)
        }
        correction.finish(for: Array(operation.user), in: whole, of: self, into: &record)
    }

    @inline(__always)
    private func enterEverywhere(
        _ operation: inout SubmissionOperation, _ leaderboard: Leaderboard, known: UInt32?,
        outcome: inout SubmissionOutcome, into record: inout RecordBuilder
    ) throws(Refusal) {
        let hasLevels = leaderboard.form.hasLevels
        operation.goesByTime = leaderboard.isOrderedByTime
        if !leaderboard.form.definition.windows.isEmpty, leaderboard.openSeasons(at: operation.at) == nil {
            try openSeasons(for: operation, leaderboard, into: &record)
        }
        let work: Int? = operation.attributes.isEmpty ? nil : leaderboard.members.seasonWork
        defer { if let work { record.work += leaderboard.members.seasonWork &- work } }
        if !operation.attributes.isEmpty { try groups.changeGroups(before: operation, in: leaderboard, into: &record) }
        // The receipt follows the levels, so that a retry gets their outcomes too.
        let defersReceipt = hasLevels && !operation.requestKey.isEmpty
        let requestKey = operation.requestKey
        if defersReceipt { operation.requestKey = UnsafeRawBufferPointer(start: nil, count: 0) }
        if mayHaveNotes, !leaderboard.kind.isLevel, let checker = leaderboard.members.ruleChecker {
            try reviews.screen(operation, checkedBy: checker, into: leaderboard, known: known, &record) {
                member, record throws(Refusal) in
                try enter(operation, into: leaderboard, known: member, outcome: &outcome, &record)
            }
        } else {
            try enter(operation, into: leaderboard, known: known, outcome: &outcome, &record)
        }
        if outcome.changesLead { announceLeaders(after: outcome, of: operation.user, in: leaderboard, &record) }
        if hasLevels {
            operation.requestKey = requestKey
            defer {
                if defersReceipt { idempotencyKeys.logReceipt(outcome, of: operation, in: leaderboard, into: &record) }
            }
            try submitToLevels(operation, of: leaderboard, addingTo: &outcome, into: &record)
        }
        if leaderboard.draft != nil { drafts.enterIntoDraft(operation, outcome, of: leaderboard, into: &record) }
        if mayHaveNotes { inboxes.noteLeaders(after: outcome, of: operation.user, in: leaderboard, &record) }
        if !operation.attributes.isEmpty { dimensionValues.startCounting(in: leaderboard, into: &record) }
    }

    /// Applies a submission whose seasons are open, and logs it.
    func enter(
        _ operation: SubmissionOperation, into leaderboard: Leaderboard, known: UInt32? = nil,
        outcome: inout SubmissionOutcome, _ record: inout RecordBuilder
    ) throws(Refusal) {
        let start = record.byteCount
        record.begin(operation.tag)
        operation.write(to: &record.writer)
        do {
            try apply(operation, to: leaderboard, known: known, at: record.time, outcome: &outcome, &record.writer)
        } catch {
            record.writer.truncate(to: start)
            record.operationCount -= 1
            throw .score(error)
        }
    }

    /// Applies a submission, live or replayed. Writes what follows it in its record, to log or to compare that.
    ///
    /// Nothing changes if it throws.
    func apply(
        _ operation: SubmissionOperation, to leaderboard: Leaderboard, known: UInt32? = nil, at recordTime: Timestamp,
        outcome: inout SubmissionOutcome, _ writer: inout ByteWriter
    ) throws(ScoreError) {
        try leaderboard.apply(operation, known: known, outcome: &outcome)
        if !outcome.levels.isEmpty { outcome.levels.removeAll() }
        advanceTime(to: recordTime)
        leaderboard.noteScore(of: operation.user, at: time)
        if leaderboard.kind.isLevel {
            // The run was already counted for the whole.
        } else if outcome.isAccepted {
            leaderboard.account?.counters.scoresAccepted &+= 1
        } else {
            leaderboard.account?.counters.scoresUnchanged &+= 1
        }
        changed(leaderboard)
        let start = writer.count
        outcome.write(to: &writer, windowNames: leaderboard.form.windowNames)
        if !operation.requestKey.isEmpty {
            writer.withBytes {
                let receipt = ReceiptOperation(operation, outcome: UnsafeRawBufferPointer(rebasing: $0[start...]))
                idempotencyKeys.remember(receipt, in: leaderboard)
            }
        }
        if operation.goesByTime { leaderboard.writeValues(of: operation.user, to: &writer) }
        if !strikes.watches.isEmpty { strikes.addToWatches(operation, outcome, of: leaderboard) }
    }
}
