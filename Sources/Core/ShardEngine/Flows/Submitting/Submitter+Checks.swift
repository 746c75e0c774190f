import Leaderboards
import ShardModel

// The checks of `submit`, in their order.
extension Submitter {
    /// Whether it is a row of an import whose level was cleared after it had counted. Other keys outlast a clear.
    @inline(never)
    func isClearedImport(
        _ submission: Submission, in bytes: UnsafeRawBufferPointer, of whole: Leaderboard, enteredAt time: Timestamp
    ) -> Bool {
        guard whole.hasManagedLevels, ImportKey.begins(bytes[submission.requestKey]) else { return false }
        return whole.levels(of: bytes[submission.attributes]).contains {
            whole.storedLevel($0.value, of: $0.dimension)?.clears.last.map { $0.arrivedBy >= time } == true
        }
    }

    @inline(__always)
    func checkDimensions(
        of operation: SubmissionOperation, in leaderboard: Leaderboard, from origin: Origin, hasTicket: Bool,
        _ passage: Passage, _ record: inout RecordBuilder
    ) throws(Refusal) {
        if leaderboard.form.rankingsOff.contains(.scores), passage.isChecked {
            try requireLevel(of: operation, leaderboard)
        }
        if operation.attributes.isEmpty { return }
        // A ticket vouches for its levels, which could be played when the run started.
        try leaderboard.check(
            attributes: operation.attributes, allowingUnlisted: !passage.isChecked, allowingAnyLevel: hasTicket)
        guard leaderboard.form.hasLevels, passage.isChecked else { return }
        if origin.offlineSecondsMax != nil, !hasTicket { try leaderboard.checkLevelsForPlayers(operation.attributes) }
        // The ticket's own time says whether the run began before a clear, whatever the device's clock does.
        var dated = operation
        if hasTicket { dated.at = .never }
        try shard.levels.admit(dated, to: leaderboard, at: record.time) { [at = operation.at] in
            hasTicket || leaderboard.stillCounts($0, at: at)
        }
        shard.dimensionValues.makeRoom(for: operation.attributes, in: leaderboard, into: &record)
    }

    @inline(never)
    private func requireLevel(of operation: SubmissionOperation, _ whole: Leaderboard) throws(Refusal) {
        if whole.levels(of: operation.attributes).isEmpty { throw .objection(.levelRequired) }
    }

    /// Refuses a score from an offline queue that is older than the leaderboard's clear, as a level's clear does.
    @inline(never)
    func checkClear(before operation: SubmissionOperation, in whole: Leaderboard) throws(Refusal) {
        // A test clock can only have moved forward since the clear, so most scores need no look at the lineage.
        guard operation.at < whole.time(at: whole.createdAt), let lineage = whole.lineage,
            lineage.steps.last?.isUndo == false,
            operation.at.milliseconds < whole.createdAt.milliseconds &+ lineage.clockOffsetMilliseconds
        else { return }
        throw .objection(.levelCleared)
    }

    /// Also gives the score its key.
    @inline(__always)
    func checkIsNew(
        _ operation: inout SubmissionOperation, key: SubmittedKey?, isDated: Bool, in leaderboard: Leaderboard,
        _ passage: Passage
    ) throws(Refusal) {
        if let key {
            if key.use == .reuse { throw .requestKeyReused }
            (operation.requestKey, operation.fingerprint) = (key.logged, key.fingerprint)
        }
        if shard.mayHaveNotes, isDated, passage.isChecked, leaderboard.isStruck(operation) {
            throw .objection(.scoreStruck)
        }
    }

    /// Unverified entries outlast the rule for runs, and a rejection must fall back to a later score.
    @inline(__always)
    func isRun(_ operation: SubmissionOperation, ticket: UnsafeRawBufferPointer, in leaderboard: Leaderboard) -> Bool {
        leaderboard.form.hasRunRule || !ticket.isEmpty
            || shard.mayHaveNotes && operation.version > 1
                && (leaderboard.hasUnverifiedScores || leaderboard.verifiesRuns(at: operation.at))
    }

    /// Returns nil if the run has and needs none.
    @inline(never)
    func checkTicket(
        _ text: UnsafeRawBufferPointer, of operation: inout SubmissionOperation, in whole: Leaderboard,
        from origin: Origin, _ passage: Passage, _ record: borrowing RecordBuilder
    ) throws(Refusal) -> Ticket? {
        if shard.atomicSubmissions.demand != nil,
            !text.isEmpty || needsVerifier(operation, ticket: text, in: whole, from: origin, passage)
        {
            throw .objection(.runNotAtomic)
        }
        let isFromPlayer = isUntrusted(ticket: text, from: origin, passage)
        return try shard.tickets.check(text, for: &operation, isFromPlayer: isFromPlayer, in: whole, at: record.time)
    }

    func needsVerifier(
        _ operation: SubmissionOperation, ticket: UnsafeRawBufferPointer, in whole: Leaderboard, from origin: Origin,
        _ passage: Passage
    )
        -> Bool
    {
        isUntrusted(ticket: ticket, from: origin, passage) && whole.verifiesRuns(at: operation.at)
    }

    private func isUntrusted(ticket: UnsafeRawBufferPointer, from origin: Origin, _ passage: Passage) -> Bool {
        passage.isChecked && (origin.offlineSecondsMax != nil || !ticket.isEmpty)
    }

    /// Returns the player's share of the plan, if it has a limit.
    @inline(__always)
    func checkRoom(
        for operation: SubmissionOperation, in leaderboard: Leaderboard, _ passage: Passage, at now: Timestamp
    )
        throws(Refusal) -> StorageShare?
    {
        if passage.isChecked { try requireLeave(for: operation, in: leaderboard, at: now) }
        let share = shard.quotas.share(of: operation.user, from: operation.network, in: leaderboard, at: now)
        if passage.isChecked {
            try share?.require(operation, in: leaderboard) { leaderboard.isDeclared($0.utf8, dimension: $1) }
        }
        return share
    }

    /// Throws unless transactions, terms and limits allow a submission.
    @inline(__always)
    private func requireLeave(for operation: SubmissionOperation, in leaderboard: Leaderboard, at now: Timestamp)
        throws(Refusal)
    {
        if shard.mayHaveNotes, leaderboard.isHeld(operation.user) { throw .objection(.busy) }
        if shard.mayHaveNotes, leaderboard.members.marks.count >= shard.settings.flaggedCountMax,
            shard.reviews.wouldHide(operation, in: leaderboard, at: now)
        {
            try shard.requireRoom(toHide: 1, in: leaderboard, byRule: true)
        }
        if !operation.terms.isEmpty || leaderboard.form.definition.contest.builds.isRequired {
            try shard.defined(leaderboard.key, at: now).checkTerms(of: operation)
        }
        if !leaderboard.kind.isLevel { try shard.quotas.requireBudget(for: operation, in: leaderboard) }
        if leaderboard.form.hasLevels {
            try shard.requireLevels(for: operation, of: leaderboard)
            if !operation.terms.isEmpty { _ = try LevelCorrection(operation, to: leaderboard, in: shard) }
        }
        if operation.at != now { try requireBudget(forSeasonsOf: operation, in: leaderboard, at: now) }
    }

    /// Throws if a hard plan has no room for the seasons that a backfill or a test clock opens. Those of the calendar
    /// count too, but only need room for their first entry.
    @inline(never)
    private func requireBudget(forSeasonsOf operation: SubmissionOperation, in whole: Leaderboard, at time: Timestamp)
        throws(Refusal)
    {
        guard !whole.form.definition.windows.isEmpty, let account = whole.account, account.allowance.isCapped,
            let bytes = account.allowance.limits.storedBytesMax
        else { return }
        let now = whole.time(at: time)
        let levels = whole.levels(of: operation.attributes).map {
            shard.number(of: $0, in: whole).map(shard.residentLeaderboard)
        }
        var openedCount = 0
        var seasonBytes = 0
        for board in [whole] + levels {
            let count = whole.form.definition.windows.count { window in
                let at = window.snapshotsKept == nil ? operation.at : now
                guard operation.lateSeason(of: window.name) == nil,
                    board?.index(ofSeasonAt: at, window: window.name) == nil,
                    whole.index(ofSeasonAt: at, window: window.name).map({ whole.seasons[$0].isClosed }) != true,
                    let season = whole.season(of: window, at: at)
                else { return false }
                return now != time || window.isFinal(season, at: now)
            }
            if board === whole { openedCount = count }
            seasonBytes += board?.members.seasonCounts.growth(by: count) ?? 0
        }
        guard seasonBytes > 0 else { return }
        // Some commands visit every season.
        let limit = max(bytes / 4096, LeaderboardDefinition.windowCountMax * WindowDefinition.openSeasonCountMax)
        if openedCount > 0, whole.seasons.count >= limit {
            throw .planLimit(what: "seasons of a leaderboard", limit: limit)
        }
        var growth = shard.quotas.growth(by: operation, in: whole)
        growth.storedBytes += seasonBytes
        try account.require(growth)
    }

    /// Throws what entering the score would, and adds its needs to those of its transaction.
    @inline(never)
    func rehearse(
        _ operation: SubmissionOperation, _ ticket: Ticket?, in leaderboard: Leaderboard, _ share: StorageShare?,
        at time: Timestamp
    )
        throws(Refusal) -> SubmissionOutcome
    {
        let now = leaderboard.time(at: time)
        if leaderboard.form.isTournament {
            _ = try Round(of: leaderboard, at: time, ticket: ticket).seat(for: operation, ticket: ticket)
        }
        for window in leaderboard.definition.windows where operation.lateSeason(of: window.name) == nil {
            guard let season = try shard.seasonToOpen(of: window, at: operation.at, in: leaderboard, now: now) else {
                continue
            }
            try shard.requireRoom(toOpen: season, of: window, in: leaderboard, now: now)
        }
        do { try leaderboard.check(operation) } catch { throw .score(error) }
        if operation.attachmentByteCount > 0 {
            try requireRoom(forAttachmentOf: operation, in: leaderboard, within: share)
        }
        try shard.jointSubmitter.addToTrial(operation, within: share, in: leaderboard, at: time)
        return SubmissionOutcome(status: .unchanged)
    }
}
