import Leaderboards
package import ShardModel

extension Shard {
    /// Enters scores, in order. Refused ones aren't logged.
    ///
    /// Precondition: the pieces returned by `missing(for:project:)` are loaded.
    package func submit(
        _ batch: SubmissionBatch, at indices: [Int], project: String, upload: String?,
        into record: inout RecordBuilder
    ) -> [SubmissionOutcome] {
        enter(batch, at: indices, project: project, upload: upload, into: &record)
    }

    /// Like `submit`. Only this function is generic, so that the compiler specializes it for each type of indices.
    func enter(
        _ batch: SubmissionBatch, at indices: some Collection<Int>, project: String, upload: String?,
        into record: inout RecordBuilder
    ) -> [SubmissionOutcome] {
        var outcomes: [SubmissionOutcome] = []
        outcomes.reserveCapacity(indices.count)
        var uploadName: String?
        var covered: UInt64 = 0
        if let upload {
            // A player's upload may have begun when all uploads of a project shared their names.
            let (shared, own) = ("\(project)/\(upload)", "\(project)/\(batch.storedName(ofUpload: upload))")
            uploadName = usesCurrentLog ? own : shared
            covered = max(uploads.line(of: shared, at: record.time), uploads.line(of: own, at: record.time))
        }
        var lastLine = covered
        batch.bytes.withUnsafeBytes { bytes in
            var lookahead = Lookahead(batch, in: bytes, project: project, at: record.time)
            for index in indices {
                let submission = batch.submissions[index]
                if uploadName != nil {
                    guard submission.line > covered else {
                        outcomes.append(SubmissionOutcome(status: .refused(.alreadyUploaded)))
                        continue
                    }
                    lastLine = max(lastLine, submission.line)
                }
                do throws(Refusal) {
                    let known = lookahead.slot(of: index, in: self)
                    outcomes.append(
                        try submit(
                            submission, in: bytes, project: project, offlineSecondsMax: batch.offlineSecondsMax,
                            known: known, into: &record))
                } catch {
                    outcomes.append(SubmissionOutcome(status: .refused(error)))
                }
            }
        }
        if let uploadName, lastLine > covered {
            let operation = UploadOperation(upload: uploadName, line: lastLine)
            begin(.advanceUpload, in: &record)
            operation.write(to: &record.writer)
            apply(operation)
        }
        return outcomes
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
        known: UInt32? = nil,
        _ passage: Passage = .usual, into record: inout RecordBuilder
    ) throws(Refusal) -> SubmissionOutcome {
        let leaderboard = try target(bytes[submission.leaderboard], project: project, at: record.time)
        // No member can have such a name. Services check this first, with better error messages.
        guard 1...LeaderboardDefinition.userByteCountMax ~= Int(submission.user.count) else { throw .unknownUser }
        let now = leaderboard.time(at: record.time)
        // First, because a retry must succeed even if the definition would refuse the score by now.
        let fingerprint = submission.requestKey.isEmpty ? 0 : fingerprint(of: submission, in: bytes)
        var isKeyReused = false
        var requestKey = bytes[submission.requestKey]
        var ownKey: UnsafeMutableRawBufferPointer?
        defer { ownKey?.deallocate() }
        if offlineSecondsMax != nil, !requestKey.isEmpty {
            let scoped = PlayerScope.key(requestKey, of: bytes[submission.user])
            let copy = UnsafeMutableRawBufferPointer.allocate(byteCount: scoped.count, alignment: 1)
            copy.copyBytes(from: scoped)
            ownKey = copy
            // Older nodes remember a player's keys among the project's, so a retry may be known in either form.
            var otherKey = UnsafeRawBufferPointer(copy)
            if usesCurrentLog { swap(&requestKey, &otherKey) }
            if passage.isChecked, let earlier = try knownRequest(otherKey, in: leaderboard, at: record.time),
                earlier.fingerprint == fingerprint, let outcome = try outcome(of: earlier)
            {
                return outcome
            }
        }
        if !submission.requestKey.isEmpty, passage.isChecked,
            let earlier = try knownRequest(requestKey, in: leaderboard, at: record.time)
        {
            isKeyReused = earlier.fingerprint != fingerprint
            if !isKeyReused, let outcome = try outcome(of: earlier) { return outcome }
        }
        if let at = submission.at, at > now.advanced(by: settings.futureTolerance), passage.isChecked {
            throw .timeInFuture
        }
        var score = submission.score
        if passage.isChecked {
            do { score = try leaderboard.form.definition.score(of: score) } catch { throw .score(error) }
        } else {
            score = try leaderboard.typed(score)
        }

        if let draft = leaderboard.draft { draft.keepCountedValues(of: submission.score, in: &score, leaderboard) }
        var operation = SubmissionOperation(
            leaderboard: leaderboard.number, version: leaderboard.form.definition.version,
            at: submission.at ?? now, user: bytes[submission.user], score: score)
        if let age = submission.ageMilliseconds {
            // Older nodes couldn't read the transaction's promise.
            if passage == .trial, !usesCurrentLog { throw .objection(.busy) }
            operation.at = Timestamp(milliseconds: max(0, now.milliseconds - age))
        }
        operation.metadata = bytes[submission.metadata]
        operation.attributes = bytes[submission.attributes]
        operation.terms = bytes[submission.terms]
        operation.attachmentByteCount = Int(submission.attachment.count)
        if !operation.attributes.isEmpty { try check(operation.attributes, leaderboard) }
        if isKeyReused { throw .requestKeyReused }
        if !submission.requestKey.isEmpty {
            if let ownKey, usesCurrentLog, PlayerScope.sharesWithServer(operation.user),
                isUnused(bytes[submission.requestKey], in: leaderboard, at: record.time)
            {
                ownKey[PlayerScope.separatorIndex] = PlayerScope.sharingSeparator
            }
            operation.requestKey = requestKey
            operation.fingerprint = fingerprint
        }
        if mayHaveNotes, submission.at != nil, passage.isChecked, leaderboard.isStruck(operation) {
            throw .objection(.scoreStruck)
        }
        guard let offlineSecondsMax, operation.at < now, usesCurrentLog, !leaderboard.isPlainSet else {
            return try submit(&operation, to: leaderboard, known: known, passage, into: &record)
        }
        let late = leaderboard.limitTime(of: &operation, toSecondsAgo: offlineSecondsMax, now: now)
        return try late.withUnsafeBytes { late in
            var operation = operation
            operation.lateSeasons = late
            return Result { () throws(Refusal) in
                try submit(&operation, to: leaderboard, known: known, passage, into: &record)
            }
        }.get()
    }

    /// Checks and enters a submission whose time is settled.
    @inline(__always)
    private func submit(
        _ operation: inout SubmissionOperation, to leaderboard: Leaderboard, known: UInt32?, _ passage: Passage,
        into record: inout RecordBuilder
    ) throws(Refusal) -> SubmissionOutcome {
        if passage.isChecked { try requireLeave(for: operation, in: leaderboard, at: record.time) }
        if passage == .trial { return try rehearse(operation, in: leaderboard, at: leaderboard.time(at: record.time)) }
        if !operation.requestKey.isEmpty { prepareArchive(into: &record) }
        if leaderboard.form.isTournament, !leaderboard.isPart, passage != .promised {
            return try play(operation, in: leaderboard, into: &record)
        }
        return try admit(&operation, to: leaderboard, known: known, into: &record)
    }

    /// Throws unless transactions, terms and limits allow a submission.
    @inline(__always)
    private func requireLeave(for operation: SubmissionOperation, in leaderboard: Leaderboard, at now: Timestamp)
        throws(Refusal)
    {
        if mayHaveNotes, leaderboard.isHeld(operation.user) { throw .objection(.busy) }
        if mayHaveNotes, leaderboard.members.marks.count >= Self.hiddenCountMax {
            try requireNoHiding(for: operation, in: leaderboard, at: now)
        }
        if !operation.terms.isEmpty || leaderboard.form.definition.contest.builds.isRequired {
            try defined(leaderboard.key, at: now).checkTerms(of: operation)
        }
        if !leaderboard.isPart { try requireBudget(for: operation, in: leaderboard) }
        if !leaderboard.form.definition.runDimensions.isEmpty { try requireParts(for: operation, of: leaderboard) }
    }

    /// Throws what `play` or `admit` would.
    private func rehearse(_ operation: SubmissionOperation, in leaderboard: Leaderboard, at now: Timestamp)
        throws(Refusal) -> SubmissionOutcome
    {
        if leaderboard.form.isTournament { _ = try Round(of: leaderboard, at: now).seat(for: operation) }
        for window in leaderboard.definition.windows where operation.lateSeason(of: window.name) == nil {
            _ = try seasonToOpen(of: window, at: operation.at, in: leaderboard, now: now)
        }
        do { try leaderboard.check(operation) } catch { throw .score(error) }
        if operation.attachmentByteCount > 0 { try requireRoom(forAttachmentOf: operation, in: leaderboard) }
        return SubmissionOutcome(status: .unchanged)
    }

    /// Opens the seasons of a submission that is allowed, and enters it everywhere.
    func admit(
        _ operation: inout SubmissionOperation, to leaderboard: Leaderboard, known: UInt32? = nil,
        into record: inout RecordBuilder
    ) throws(Refusal) -> SubmissionOutcome {
        let hasParts = !leaderboard.form.definition.runDimensions.isEmpty
        if mayUseNewOperations, !leaderboard.isOrderedByTime, !leaderboard.isPlainSet {
            orderByTime(leaderboard, into: &record)
        }
        if hasParts { closeDueSeasons(of: leaderboard, at: operation.at, into: &record) }
        takeDueSnapshots(of: leaderboard, into: &record)
        operation.goesByTime = leaderboard.isOrderedByTime
        if !leaderboard.form.definition.windows.isEmpty, leaderboard.openSeasons(at: operation.at) == nil {
            try openSeasons(for: operation, leaderboard, into: &record)
        }
        if !operation.attributes.isEmpty { try changeGroups(before: operation, in: leaderboard, into: &record) }
        let outcome: SubmissionOutcome
        if mayHaveNotes, !leaderboard.isPart, let checker = leaderboard.members.reviews?.checker {
            outcome = try enter(operation, checkedBy: checker, into: leaderboard, known: known, &record)
        } else {
            outcome = try enter(operation, into: leaderboard, known: known, &record)
        }
        if outcome.losesLead { announceLeaders(after: outcome, in: leaderboard, &record) }
        if hasParts { try submitToParts(operation, of: leaderboard, into: &record) }
        if leaderboard.draft != nil { enterIntoDraft(operation, outcome, of: leaderboard, into: &record) }
        return outcome
    }

    /// Applies a submission whose seasons are open, and logs it.
    func enter(
        _ operation: SubmissionOperation, into leaderboard: Leaderboard, known: UInt32? = nil,
        _ record: inout RecordBuilder
    ) throws(Refusal) -> SubmissionOutcome {
        let start = record.byteCount
        record.begin(operation.tag)
        operation.write(to: &record.writer)
        do {
            return try apply(operation, project: leaderboard.key.project, known: known, at: record.time) { outcome in
                write(outcome, of: operation, in: leaderboard, to: &record.writer)
            }
        } catch {
            record.writer.truncate(to: start)
            record.operationCount -= 1
            throw .score(error)
        }
    }

    /// Logs what follows a submission in its record.
    func write(
        _ outcome: SubmissionOutcome, of operation: SubmissionOperation, in leaderboard: Leaderboard,
        to writer: inout ByteWriter
    ) {
        outcome.write(to: &writer, windows: leaderboard.form.definition.windows)
        if operation.goesByTime { leaderboard.writeValues(of: operation.user, to: &writer) }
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
        for window in leaderboard.definition.windows where operation.lateSeason(of: window.name) == nil {
            if let season = try seasonToOpen(
                of: window, at: operation.at, in: leaderboard, now: leaderboard.time(at: record.time))
            {
                missing.append((window, season))
            }
        }
        if missing.isEmpty { return }
        do { try leaderboard.check(operation) } catch { throw .score(error) }
        for (window, season) in missing { open(season, of: window, in: leaderboard, into: &record) }
    }

    /// Applies a submission, live or replayed. `write` gets the outcome, to log it or to compare it.
    ///
    /// Nothing changes if it throws.
    func apply(
        _ operation: SubmissionOperation, project: String, known: UInt32? = nil, at recordTime: Timestamp,
        _ write: (SubmissionOutcome) -> Void
    ) throws(ScoreError) -> SubmissionOutcome {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        let outcome = try leaderboard.apply(operation, known: known)
        advanceTime(to: recordTime)
        leaderboard.noteScore(of: operation.user, at: time)
        if leaderboard.isPart {
            // The run was already counted for the whole.
        } else if outcome.status == .accepted {
            leaderboard.account?.counters.scoresAccepted &+= 1
        } else {
            leaderboard.account?.counters.scoresUnchanged &+= 1
        }
        changed(leaderboard)
        write(outcome)
        if !scoreWatches.isEmpty { addToWatches(operation, outcome, of: leaderboard) }
        if !operation.requestKey.isEmpty { remember(outcome, of: operation, in: leaderboard, project: project) }
        return outcome
    }

    func apply(_ operation: UploadOperation) {
        uploads.advance(operation.upload, to: operation.line, at: time)
        isDirty = true
    }

    // MARK: Resolving

    func target(
        _ id: UnsafeRawBufferPointer, project: String, at now: Timestamp
    ) throws(Refusal) -> Leaderboard {
        if let lastTarget, lastTarget.id.count == id.count, lastTarget.id.elementsEqual(id),
            lastTarget.project == project
        {
            if lastTarget.leaderboard.isExpired(at: now) { throw .unknownLeaderboard }
            return lastTarget.leaderboard
        }
        let key = LeaderboardKey(project: project, id: String(decoding: id, as: UTF8.self))
        let leaderboard = try resident(key, at: now)
        lastTarget = (Array(id), project, leaderboard)
        return leaderboard
    }

    private func check(_ attributes: UnsafeRawBufferPointer, _ leaderboard: Leaderboard) throws(Refusal) {
        var unknown = false
        let isWellFormed = forEachAttribute(in: attributes) { name, _ in
            if !leaderboard.form.definition.dimensions.contains(where: { name.elementsEqual($0.utf8) }) {
                unknown = true
            }
        }
        if unknown || !isWellFormed { throw .unknownDimension }
    }
}

extension UnsafeRawBufferPointer {
    subscript(slice: Submission.Slice) -> UnsafeRawBufferPointer {
        slice.isEmpty
            ? UnsafeRawBufferPointer(start: nil, count: 0)
            : UnsafeRawBufferPointer(rebasing: self[Int(slice.offset)..<Int(slice.offset) + Int(slice.count)])
    }
}
