import Leaderboards
import ShardModel

/// Takes scores from their request to their rankings.
package struct Submitter {
    let shard: Shard

    /// How far a submission goes, and what may stop it.
    enum Passage {
        case usual
        /// Everything is checked, and nothing changes.
        case trial
        /// It has passed its trial in the same step.
        case decided
        /// It has passed its trial earlier, and counts even if rules or limits have changed since.
        case promised

        var isChecked: Bool { self == .usual || self == .trial }
    }

    /// Who has sent a score.
    struct Origin {
        /// How old a score from a player's device may be. Nil for a game's server, which is trusted.
        var offlineSecondsMax: Int?
        var network: UInt64?
    }

    /// Checks one score and enters it. The first check that fails decides the error, in this order:
    ///
    /// 1. A retry gets its first outcome, even if the definition would refuse the score by now.
    /// 2. The score's time and values fit the definition.
    /// 3. Its dimensions are known, and its level takes scores.
    /// 4. Its idempotency key wasn't used for another score, and a moderator hasn't struck it.
    /// 5. A run has a valid ticket. The ticket and the player's offline limit then settle the score's time.
    /// 6. No transaction holds the player, the build and the condition are met, and the plan and the player's share of it
    ///    have room. A trial ends here.
    /// 7. A tournament gives the player a seat and an attempt.
    ///
    /// Then a run may wait for its verdict. Any other score opens its seasons and enters its rankings (`Shard.admit`).
    /// A score that has passed a trial skips the checks that could have changed since.
    ///
    /// - Parameter known: the player's slot, if it was looked up before
    func submit(
        _ submission: Submission, in bytes: UnsafeRawBufferPointer, to leaderboard: Leaderboard, from origin: Origin,
        known: UInt32? = nil, _ passage: Passage = .usual, outcome: inout SubmissionOutcome,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        // No member can have such a name. Services check this first, with better error messages.
        guard 1...LeaderboardDefinition.userByteCountMax ~= Int(submission.user.count) else { throw .unknownUser }
        outcome.pendingRun = nil
        defer { if !leaderboard.form.rankingsOff.isEmpty { outcome.removeRanks(in: leaderboard.form.rankingsOff) } }
        var key: SubmittedKey?
        if !submission.requestKey.isEmpty {
            key = try shard.idempotencyKeys.requestKey(
                of: submission, in: bytes, isFromPlayer: origin.offlineSecondsMax != nil, to: leaderboard,
                isChecked: passage.isChecked, at: record.time, earlier: &outcome)
            if let known = key, known.use != .first, origin.offlineSecondsMax == nil,
                isClearedImport(submission, in: bytes, of: leaderboard, enteredAt: known.usedAt)
            {
                key?.use = .first
                outcome = SubmissionOutcome(status: .unchanged)
            }
            if key?.use == .retry { return }
        }
        let now = leaderboard.time(at: record.time)
        var operation = try resolve(submission, in: bytes, for: leaderboard, from: origin, passage, now: now)
        let hasTicket = !submission.ticket.isEmpty
        try checkDimensions(of: operation, in: leaderboard, from: origin, hasTicket: hasTicket, passage, &record)
        if operation.at < now, origin.offlineSecondsMax != nil, passage.isChecked, !hasTicket {
            try checkClear(before: operation, in: leaderboard)
        }
        try checkIsNew(&operation, key: key, isDated: submission.at != nil, in: leaderboard, passage)

        let text = bytes[submission.ticket]
        let isRun = isRun(operation, ticket: text, in: leaderboard)
        let ticket = isRun ? try checkTicket(text, of: &operation, in: leaderboard, from: origin, passage, record) : nil
        operation.hasAdmittedBuild = ticket?.hasBuild == true
        let lateSeasons = limitTime(of: &operation, from: origin, ticket, in: leaderboard, now: now)
        try lateSeasons.withBytes { lateSeasons throws(Refusal) in
            operation.lateSeasons = lateSeasons
            let isVerified = isRun && needsVerifier(operation, ticket: text, in: leaderboard, from: origin, passage)
            let run = isRun ? try arrival(of: &operation, ticket, isVerified: isVerified, leaderboard, &record) : nil

            let share = try checkRoom(for: operation, in: leaderboard, passage, at: record.time)
            if passage == .trial {
                return outcome = try rehearse(operation, ticket, in: leaderboard, share, at: record.time)
            }

            try enter(&operation, run, into: leaderboard, known: known, charging: share, passage, &outcome, &record)
            if let ticket { shard.tickets.spend(ticket, for: operation, in: leaderboard, into: &record) }
        }
    }

    /// Gives a score its time, and the types of the columns.
    @inline(__always)
    private func resolve(
        _ submission: Submission, in bytes: UnsafeRawBufferPointer, for leaderboard: Leaderboard, from origin: Origin,
        _ passage: Passage, now: Timestamp
    ) throws(Refusal) -> SubmissionOperation {
        if let at = submission.at, at > now, at > now.advanced(by: shard.settings.futureTolerance), passage.isChecked {
            throw .timeInFuture
        }
        var score = submission.score
        if passage.isChecked {
            do { score = try leaderboard.form.score(of: score) } catch { throw .score(error) }
        } else {
            score = try leaderboard.typed(score)
        }
        if let draft = leaderboard.draft { draft.keepCountedValues(of: submission.score, in: &score, leaderboard) }
        var operation = SubmissionOperation(
            leaderboard: leaderboard.number, version: leaderboard.form.definition.version,
            at: submission.at ?? now, user: bytes[submission.user], score: score)
        if let age = submission.ageMilliseconds {
            operation.at = Timestamp(milliseconds: max(0, now.milliseconds - age))
        }
        operation.metadata = bytes[submission.metadata]
        operation.attributes = bytes[submission.attributes]
        operation.terms = bytes[submission.terms]
        operation.attachmentByteCount = Int(submission.attachment.count)
        operation.network = origin.network
        return operation
    }

    /// Returns the seasons that a score from a player's device is late for, encoded.
    @inline(__always)
    private func limitTime(
        of operation: inout SubmissionOperation, from origin: Origin, _ ticket: Ticket?, in leaderboard: Leaderboard,
        now: Timestamp
    ) -> [UInt8] {
        guard let seconds = origin.offlineSecondsMax, operation.at < now, !leaderboard.isPlainSet else { return [] }
        // A ticket vouches for its season, however long its grace period is.
        let earliest = min(now.advanced(by: .seconds(-seconds)), ticket?.lastInstant ?? .never)
        return leaderboard.limitTime(of: &operation, to: earliest, now: now)
    }

    /// Forecasts what a run would change, and so whether it must wait for its verdict.
    @inline(never)
    private func arrival(
        of operation: inout SubmissionOperation, _ ticket: Ticket?, isVerified: Bool, _ whole: Leaderboard,
        _ record: inout RecordBuilder
    ) throws(Refusal) -> RunArrival {
        let forecast = isVerified ? try RunForecast(operation, in: whole, of: shard, at: record.time) : nil
        operation.isDeferred = forecast?.needsVerdict == true
        if isVerified { record.work += RecordBuilder.Work.stepMax / 64 }
        return RunArrival(ticket: ticket, forecast: forecast)
    }

    @inline(__always)
    private func enter(
        _ operation: inout SubmissionOperation, _ run: RunArrival?, into leaderboard: Leaderboard, known: UInt32?,
        charging share: StorageShare?, _ passage: Passage, _ outcome: inout SubmissionOutcome,
        _ record: inout RecordBuilder
    ) throws(Refusal) {
        operation.hasPassedTrial = !passage.isChecked
        if !operation.requestKey.isEmpty {
            shard.idempotencyKeys.prepareArchive(for: operation.requestKey, in: leaderboard, into: &record)
        }
        let start = operation.isDeferred ? nil : share?.meter
        defer { if let start { share?.charge(since: start, for: operation, in: leaderboard) } }
        if leaderboard.form.isTournament, !leaderboard.kind.isLevel, passage != .promised {
            try shard.tournaments.play(operation, ticket: run?.ticket, in: leaderboard, into: &record) {
                attempt, record throws(Refusal) in
                guard let run else {
                    return try shard.admit(&attempt, to: leaderboard, outcome: &outcome, into: &record)
                }
                try shard.verifying.receive(&attempt, run, in: leaderboard, outcome: &outcome, into: &record)
            }
        } else if let run {
            try shard.verifying.receive(&operation, run, in: leaderboard, outcome: &outcome, into: &record)
        } else {
            try shard.admit(&operation, to: leaderboard, known: known, outcome: &outcome, into: &record)
        }
    }
}

extension Submitter.Origin {
    init(of batch: SubmissionBatch) { self.init(offlineSecondsMax: batch.offlineSecondsMax, network: batch.network) }
}

extension Shard {
    package var submitter: Submitter { Submitter(shard: self) }
}
