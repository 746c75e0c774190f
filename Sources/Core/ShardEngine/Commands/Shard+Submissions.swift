import Leaderboards
package import ShardModel

extension Shard {
    /// Enters scores in order, as many as the record has room for, and returns their outcomes. Refused ones aren't logged.
    ///
    /// Precondition: the pieces returned by `missing(for:project:)` are loaded.
    /// - Parameter stops: asked between two scores
    package func submit(
        _ batch: SubmissionBatch, at indices: [Int], project: String, upload: String?,
        into record: inout RecordBuilder, stops: () -> Bool = { false }
    ) -> [SubmissionOutcome] {
        var outcomes: [SubmissionOutcome] = []
        outcomes.reserveCapacity(indices.count)
        submit(batch, at: indices, project: project, upload: upload, into: &record, stops: stops) {
            outcomes.append($0)
        }
        return outcomes
    }

    /// The same, but hands each outcome over, so that a long list needn't be copied.
    package func submit(
        _ batch: SubmissionBatch, at indices: [Int], project: String, upload: String?,
        into record: inout RecordBuilder, stops: () -> Bool, report: (consuming SubmissionOutcome) -> Void
    ) {
        var attempts = upload.map { uploads.begin($0, batch, at: indices, project: project, now: record.time) }
        batch.bytes.withUnsafeBytes { bytes in
            var lookahead = Lookahead(in: bytes)
            let end = record.batchEnd
            for (place, index) in indices.enumerated() {
                guard record.isBefore(end), place == 0 || !stops() else { return }
                let line = batch.submissions[index].line
                if attempts?[index].take(line, in: uploads.table) == false {
                    report(SubmissionOutcome(status: .refused(.alreadyUploaded)))
                    continue
                }
                var outcome = SubmissionOutcome(status: .refused(.alreadyUploaded))
                enter(index, of: batch, project: project, &lookahead, outcome: &outcome, into: &record)
                if record.isPutOff {
                    attempts?[index].putBack(line)
                    return
                }
                attempts?.settle(&outcome, of: index, line: line)
                report(consume outcome)
            }
        }
        if let attempts { uploads.finish(attempts, into: &record) }
    }

    /// The same for a whole batch. Overwrites `outcomes` in place, so that a caller who keeps them allocates nothing.
    ///
    /// A batch of one score always has an outcome.
    package func submit(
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
                enter(index, of: batch, project: project, &lookahead, outcome: &outcomes[index], into: &record)
                if record.isPutOff, batch.count > 1 { return outcomes.removeSubrange(index...) }
            }
        }
    }

    /// Enters a score that has nothing but a user and a value. The outcome is in `spareOutcome`.
    func submit(
        _ value: Column.Value, of user: UnsafeRawBufferPointer, known: UInt32? = nil, to leaderboard: Leaderboard,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        // A command with many members doesn't know what reviews and drafts add to each.
        guard record.hasRoom(for: record.room.scoreByteCountMax) else { throw record.room.refusal }
        var submission = Submission()
        submission.user = Submission.Slice(count: user.count)
        submission.score.append(value)
        try submit(
            submission, in: user, to: leaderboard, offlineSecondsMax: nil, network: nil, known: known, .usual,
            outcome: &spareOutcome, into: &record)
    }

    private func enter(
        _ index: Int, of batch: SubmissionBatch, project: String, _ lookahead: inout Lookahead,
        outcome: inout SubmissionOutcome, into record: inout RecordBuilder
    ) {
        let (submission, bytes) = (batch.submissions[index], lookahead.bytes)
        record.isPutOff = false
        do throws(Refusal) {
            if !fences.isEmpty { try fences.check(index, of: batch, in: project, at: record.time) }
            let leaderboard = try target(bytes[submission.leaderboard], project: project, at: record.time)
            let known = batch.count > 1 ? lookahead.slot(of: index, among: batch.submissions, in: leaderboard) : nil
            try submit(
                submission, in: bytes, to: leaderboard, offlineSecondsMax: batch.offlineSecondsMax,
                network: batch.network, known: known, .usual, outcome: &outcome, into: &record)
        } catch {
            outcome = SubmissionOutcome(status: .refused(error))
        }
    }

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

    func submit(
        _ submission: Submission, in bytes: UnsafeRawBufferPointer, project: String, offlineSecondsMax: Int?,
        network: UInt64? = nil, _ passage: Passage = .usual, into record: inout RecordBuilder
    ) throws(Refusal) -> SubmissionOutcome {
        var outcome = SubmissionOutcome(status: .unchanged)
        try submit(
            submission, in: bytes, to: try target(bytes[submission.leaderboard], project: project, at: record.time),
            offlineSecondsMax: offlineSecondsMax, network: network, known: nil, passage, outcome: &outcome,
            into: &record)
        return outcome
    }

    private func submit(
        _ submission: Submission, in bytes: UnsafeRawBufferPointer, to leaderboard: Leaderboard,
        offlineSecondsMax: Int?, network: UInt64?, known: UInt32?, _ passage: Passage,
        outcome: inout SubmissionOutcome, into record: inout RecordBuilder
    ) throws(Refusal) {
        // No member can have such a name. Services check this first, with better error messages.
        guard 1...LeaderboardDefinition.userByteCountMax ~= Int(submission.user.count) else { throw .unknownUser }
        let now = leaderboard.time(at: record.time)
        outcome.pendingRun = nil
        // First, because a retry must succeed even if the definition would refuse the score by now.
        var key: SubmittedKey?
        if !submission.requestKey.isEmpty {
            key = try idempotencyKeys.requestKey(
                of: submission, in: bytes, isFromPlayer: offlineSecondsMax != nil, to: leaderboard, passage,
                at: record.time, earlier: &outcome)
            if key?.use == .retry { return }
        }
        if let at = submission.at, at > now, at > now.advanced(by: settings.futureTolerance), passage.isChecked {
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
        operation.network = network
        if !operation.attributes.isEmpty {
            try check(operation.attributes, leaderboard, passage)
            if leaderboard.form.hasParts, passage.isChecked {
                try levels.admit(operation, to: leaderboard, at: record.time)
                dimensionValues.makeRoom(for: operation.attributes, in: leaderboard, into: &record)
            }
        }
        if let key {
            if key.use == .reuse { throw .requestKeyReused }
            (operation.requestKey, operation.fingerprint) = (key.logged, key.fingerprint)
        }
        if mayHaveNotes, submission.at != nil, passage.isChecked, leaderboard.isStruck(operation) {
            throw .objection(.scoreStruck)
        }
        // Unverified entries outlast the rule, and a rejection must fall back to this score.
        if leaderboard.form.hasRunRule || !submission.ticket.isEmpty
            || mayHaveNotes && operation.version > 1 && leaderboard.hasUnverifiedScores
        {
            return try submitRun(
                operation, ticket: bytes[submission.ticket], to: leaderboard, offlineSecondsMax: offlineSecondsMax,
                passage, outcome: &outcome, into: &record)
        }
        guard let offlineSecondsMax, operation.at < now, !leaderboard.isPlainSet else {
            return try submit(&operation, to: leaderboard, known: known, passage, outcome: &outcome, into: &record)
        }
        let late = leaderboard.limitTime(of: &operation, toSecondsAgo: offlineSecondsMax, now: now)
        return try late.withBytes { late throws(Refusal) in
            var operation = operation
            operation.lateSeasons = late
            try submit(&operation, to: leaderboard, known: known, passage, outcome: &outcome, into: &record)
        }
    }

    /// The rest of a submission that may need a ticket or a verdict.
    @inline(never)
    private func submitRun(
        _ operation: SubmissionOperation, ticket text: UnsafeRawBufferPointer, to whole: Leaderboard,
        offlineSecondsMax: Int?, _ passage: Passage, outcome: inout SubmissionOutcome, into record: inout RecordBuilder
    ) throws(Refusal) {
        let isUntrusted = passage.isChecked && (offlineSecondsMax != nil || !text.isEmpty)
        let isVerified = isUntrusted && whole.form.definition.contest.runs?.verification != nil
        if states.atomicSubmissions.demand != nil, isVerified || !text.isEmpty { throw .objection(.runNotAtomic) }
        var (operation, late) = (operation, [UInt8]())
        let ticket = try tickets.check(text, for: &operation, isFromPlayer: isUntrusted, in: whole, at: record.time)
        if let offlineSecondsMax, case let now = whole.time(at: record.time), operation.at < now {
            late = whole.limitTime(of: &operation, toSecondsAgo: offlineSecondsMax, now: now)
        }
        try late.withBytes { late throws(Refusal) in
            operation.lateSeasons = late
            let forecast = isVerified ? try RunForecast(operation, in: whole, of: self, at: record.time) : nil
            operation.isDeferred = forecast?.needsVerdict == true
            if isVerified { record.work += RecordBuilder.Work.stepMax / 64 }
            let arrival = RunArrival(ticket: ticket, forecast: forecast)
            try submit(&operation, to: whole, known: nil, passage, arrival, outcome: &outcome, into: &record)
            if let ticket, passage != .trial { tickets.spend(ticket, for: operation, in: whole, into: &record) }
        }
    }

    /// Checks and enters a submission whose time is settled.
    @inline(__always)
    private func submit(
        _ operation: inout SubmissionOperation, to leaderboard: Leaderboard, known: UInt32?, _ passage: Passage,
        _ arrival: RunArrival? = nil, outcome: inout SubmissionOutcome, into record: inout RecordBuilder
    ) throws(Refusal) {
        if passage.isChecked { try requireLeave(for: operation, in: leaderboard, at: record.time) }
        let share = quotas.share(of: operation.user, from: operation.network, in: leaderboard, at: record.time)
        if passage.isChecked { try share?.require(operation, in: leaderboard) }
        if passage == .trial {
            outcome = try rehearse(operation, in: leaderboard, at: leaderboard.time(at: record.time))
            if operation.attachmentByteCount > 0 {
                try attachments.requireRoom(forAttachmentOf: operation, in: leaderboard, within: share)
            }
            return try atomicSubmissions.addToTrial(operation, within: share, in: leaderboard, at: record.time)
        }
        operation.hasPassedTrial = !passage.isChecked
        if !operation.requestKey.isEmpty {
            idempotencyKeys.prepareArchive(for: operation.requestKey, in: leaderboard, into: &record)
        }
        let start = operation.isDeferred ? nil : share?.meter
        defer { if let start { share?.charge(since: start, for: operation, in: leaderboard) } }
        if leaderboard.form.isTournament, !leaderboard.kind.isPart, passage != .promised {
            try tournaments.play(operation, in: leaderboard, into: &record) { attempt, record throws(Refusal) in
                guard let arrival else { return try admit(&attempt, to: leaderboard, outcome: &outcome, into: &record) }
                try runs.receive(&attempt, arrival, in: leaderboard, outcome: &outcome, into: &record)
            }
        } else if let arrival {
            try runs.receive(&operation, arrival, in: leaderboard, outcome: &outcome, into: &record)
        } else {
            try admit(&operation, to: leaderboard, known: known, outcome: &outcome, into: &record)
        }
    }

    /// Throws unless transactions, terms and limits allow a submission.
    @inline(__always)
    private func requireLeave(for operation: SubmissionOperation, in leaderboard: Leaderboard, at now: Timestamp)
        throws(Refusal)
    {
        if mayHaveNotes, leaderboard.isHeld(operation.user) { throw .objection(.busy) }
        if mayHaveNotes, leaderboard.members.marks.count >= settings.flaggedCountMax,
            reviews.wouldHide(operation, in: leaderboard, at: now)
        {
            try requireRoom(toHide: 1, in: leaderboard, byRule: true)
        }
        if !operation.terms.isEmpty || leaderboard.form.definition.contest.builds.isRequired {
            try defined(leaderboard.key, at: now).checkTerms(of: operation)
        }
        if !leaderboard.kind.isPart { try quotas.requireBudget(for: operation, in: leaderboard) }
        if leaderboard.form.hasParts { try requireParts(for: operation, of: leaderboard) }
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
        let parts = whole.parts(of: operation.attributes).map { number(of: $0, in: whole).map(residentLeaderboard) }
        var openedCount = 0
        var seasonBytes = 0
        for board in [whole] + parts {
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
        var growth = quotas.growth(by: operation, in: whole)
        growth.storedBytes += seasonBytes
        try account.require(growth)
    }

    /// Throws what `play` or `admit` would.
    private func rehearse(_ operation: SubmissionOperation, in leaderboard: Leaderboard, at now: Timestamp)
        throws(Refusal) -> SubmissionOutcome
    {
        if leaderboard.form.isTournament { _ = try Round(of: leaderboard, at: now).seat(for: operation) }
        for window in leaderboard.definition.windows where operation.lateSeason(of: window.name) == nil {
            guard let season = try seasonToOpen(of: window, at: operation.at, in: leaderboard, now: now) else {
                continue
            }
            try requireRoom(toOpen: season, of: window, in: leaderboard, now: now)
        }
        do { try leaderboard.check(operation) } catch { throw .score(error) }
        return SubmissionOutcome(status: .unchanged)
    }

    /// Opens the seasons of a submission that is allowed, and enters it everywhere.
    func admit(
        _ operation: inout SubmissionOperation, to leaderboard: Leaderboard, known: UInt32? = nil,
        outcome: inout SubmissionOutcome, into record: inout RecordBuilder
    ) throws(Refusal) {
        if leaderboard.isPlainSet, let overlay = leaderboard.overlay {
            return try adoptions.enter(operation, into: leaderboard, under: overlay, outcome: &outcome, &record)
        }
        let hasParts = leaderboard.form.hasParts
        if !leaderboard.isOrderedByTime, !leaderboard.isPlainSet {
            orderByTime(leaderboard, into: &record)
        }
        if hasParts, leaderboard.draft != nil { drafts.settleLevels(of: operation, in: leaderboard, into: &record) }
        if hasParts { try closeDueSeasons(of: leaderboard, at: operation.at, into: &record) }
        if leaderboard.form.hasSnapshots { try takeDueSnapshots(of: leaderboard, into: &record) }
        operation.goesByTime = leaderboard.isOrderedByTime
        if !leaderboard.form.definition.windows.isEmpty, leaderboard.openSeasons(at: operation.at) == nil {
            try openSeasons(for: operation, leaderboard, into: &record)
        }
        let work: Int? = operation.attributes.isEmpty ? nil : leaderboard.members.seasonWork
        defer { if let work { record.work += leaderboard.members.seasonWork &- work } }
        if !operation.attributes.isEmpty { try groups.changeGroups(before: operation, in: leaderboard, into: &record) }
        // The receipt follows the parts, so that a retry gets their outcomes too.
        let defersReceipt = hasParts && !operation.requestKey.isEmpty
        let requestKey = operation.requestKey
        if defersReceipt { operation.requestKey = UnsafeRawBufferPointer(start: nil, count: 0) }
        if mayHaveNotes, !leaderboard.kind.isPart, let checker = leaderboard.members.reviews?.checker {
            try reviews.enter(
                operation, checkedBy: checker, into: leaderboard, known: known, outcome: &outcome, &record)
        } else {
            try enter(operation, into: leaderboard, known: known, outcome: &outcome, &record)
        }
        if outcome.changesLead { announceLeaders(after: outcome, of: operation.user, in: leaderboard, &record) }
        if hasParts {
            operation.requestKey = requestKey
            defer {
                if defersReceipt { idempotencyKeys.logReceipt(outcome, of: operation, in: leaderboard, into: &record) }
            }
            try submitToParts(operation, of: leaderboard, addingTo: &outcome, into: &record)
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

    func orderByTime(_ leaderboard: Leaderboard, into record: inout RecordBuilder) {
        begin(.orderByTime, in: &record)
        record.writer.writeVarint(UInt64(leaderboard.number))
        applyOrderByTime(leaderboard)
    }

    /// Operation 21: just the number of the leaderboard.
    func applyOrderByTime(_ leaderboard: Leaderboard) {
        leaderboard.orderByTime()
        changed(leaderboard)
    }

    /// Opens the seasons that a score belongs to, unless the score will be refused.
    private func openSeasons(
        for operation: SubmissionOperation, _ leaderboard: Leaderboard, into record: inout RecordBuilder
    ) throws(Refusal) {
        var missing: [(window: WindowDefinition, season: Season)] = []
        let now = leaderboard.time(at: record.time)
        for window in leaderboard.definition.windows where operation.lateSeason(of: window.name) == nil {
            if let season = try seasonToOpen(of: window, at: operation.at, in: leaderboard, now: now) {
                if !operation.hasPassedTrial { try requireRoom(toOpen: season, of: window, in: leaderboard, now: now) }
                missing.append((window, season))
            }
        }
        if missing.isEmpty { return }
        do { try leaderboard.check(operation) } catch { throw .score(error) }
        record.work += missing.count * RecordBuilder.Work.newSeason
        for (window, season) in missing { open(season, of: window, in: leaderboard, into: &record) }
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
        if leaderboard.kind.isPart {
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

    func check(_ attributes: UnsafeRawBufferPointer, _ leaderboard: Leaderboard, _ passage: Passage)
        throws(Refusal)
    {
        let form = leaderboard.form
        var (isUnknown, isUnlisted) = (false, false)
        let isWellFormed = forEachAttribute(in: attributes) { name, value in
            if let dimension = form.dimension(named: name) {
                if !form.allows(value, dimension: dimension), !leaderboard.isDeclared(value, dimension: dimension) {
                    isUnlisted = true
                }
            } else {
                isUnknown = true
            }
        }
        if isUnknown || !isWellFormed { throw .unknownDimension }
        if isUnlisted, passage.isChecked { throw .objection(.unlistedValue) }
    }
}

extension UnsafeRawBufferPointer {
    subscript(slice: Submission.Slice) -> UnsafeRawBufferPointer {
        slice.isEmpty
            ? UnsafeRawBufferPointer(start: nil, count: 0)
            : UnsafeRawBufferPointer(rebasing: self[Int(slice.offset)..<Int(slice.offset) + Int(slice.count)])
    }
}
