import Cryptography
package import Leaderboards
import ShardModel

/// Issues the tickets of runs, and lets each count once. Only used tickets are stored, without their players.
///
/// Invariant: a leaderboard that has a signing key also has every unexpired ticket that was used with that key. So
/// whatever may lose used tickets drops the key, and a clear leaves both with the old copy.
package struct RunTickets {
    let shard: Shard

    /// How many random numbers a ticket needs: an id and two keys of 256 bits.
    package static let randomCount = 9
    /// Allows for a game that rounds its times up, and for the clock of a new owner.
    private static let toleranceSeconds = 1.0
    private static let growth = Holdings(storedBytes: TicketNote.usedByteCount)

    /// Gives a leaderboard with runs the keys that it lacks. Its own seed can't replace them, because hashes reveal that.
    package func storeKeys(of key: LeaderboardKey, random: () -> UInt64, into record: inout RecordBuilder) {
        guard let whole = shard.inMemory(key), whole.form.hasRunRule, whole.kind == .leaderboard,
            record.hasRoom(for: 128)
        else { return }
        for note in [TicketNote.seedKey, TicketNote.signingKey] where whole.members.notes[note] == nil {
            shard.setNote(note, (0..<4).map { _ in random() }.withUnsafeBytes { Array($0) }, in: whole, &record)
        }
    }

    /// Refuses now what would refuse the score, so that nobody plays in vain. Returns when the run starts.
    func start(on attributes: UnsafeRawBufferPointer, in whole: Leaderboard, _ record: borrowing RecordBuilder)
        throws(Refusal) -> Timestamp
    {
        let levels = whole.levels(of: attributes)
        for level in levels where whole.storedLevel(level.value, of: level.dimension)?.settings?.isRetired == true {
            throw .objection(.levelRetired)
        }
        // While the shard's time waits for a clock that went back, a ticket of that time would never age.
        let now = whole.time(at: record.clockTime)
        return max(now, lastClear(of: levels, in: whole) ?? now)
    }

    /// The season to which a ticket's run belongs. Nil if it counts wherever it ends.
    func season(at time: Timestamp, hasUsedAttempt: Bool, in whole: Leaderboard) -> PlayedSeason? {
        PlayedSeason(of: whole.ticketWindow(hasUsedAttempt: hasUsedAttempt), at: time, in: whole)
    }

    /// When a season closes if it gets a new end.
    func closing(
        of slot: Leaderboard.SeasonSlot, endingAt end: Timestamp, in window: WindowDefinition, of whole: Leaderboard
    ) -> Timestamp {
        let usesAttempt = whole.form.definition.contest.runs?.options.usesAttemptAtStart == true
        let wanted = end.advanced(by: window.grace)
        guard window.name == whole.ticketWindow(hasUsedAttempt: usesAttempt) else { return wanted }
        return whole.closing(wanted, honouringTicketsUntil: slot.closesAt)
    }

    /// For a ticket that belongs to a season. It logs at most once a minute.
    func noteIssue(of ticket: Ticket, in whole: Leaderboard, _ record: inout RecordBuilder) {
        let key = TicketNote.used(expiringBy: ticket.expiresAt)
        if !whole.members.notes.contains(prefix: key) { shard.setNote(key, [], in: whole, &record) }
    }

    func isUsed(_ ticket: Ticket, in whole: Leaderboard) -> Bool { whole.members.notes[TicketNote.used(ticket)] != nil }

    /// Checks a score's ticket without using it up, and dates the score within the run. Nil if it has and needs none.
    @inline(never)
    func check(
        _ bytes: UnsafeRawBufferPointer, for operation: inout SubmissionOperation, isFromPlayer: Bool,
        in whole: Leaderboard, at time: Timestamp
    ) throws(Refusal) -> Ticket? {
        if bytes.isEmpty {
            if isFromPlayer, whole.form.definition.contest.runs?.isRequired == true { throw .objection(.runRequired) }
            return nil
        }
        guard let rule = whole.form.definition.contest.runs else { throw .objection(.noRuns) }
        let text = String(decoding: bytes.prefix { $0 != IssuedTicket.levelMark.asciiValue }, as: UTF8.self)
        let (now, build) = (whole.time(at: time), SubmissionTerms(checked: operation.terms).build)
        // Calendars get no arbitrary time, although the signature can only be checked with the season.
        guard let decoded = Cryptography.bytes(ofBase64URL: text),
            var ticket = try? Ticket.decode(decoded.dropLast(Ticket.signatureByteCount)),
            ticket.startedAt.milliseconds >= 0, ticket.startedAt <= now.advanced(by: shard.settings.futureTolerance)
        else { throw .objection(.runInvalid) }
        let season = season(at: ticket.startedAt, hasUsedAttempt: ticket.hasUsedAttempt, in: whole)
        let (seeded, levels) = (rule.seed == .season ? season?.name : nil, whole.levels(of: operation.attributes))
        guard rule.seed == .fresh || season != nil,
            let expected = ticket.sign(for: operation.user, on: levels, build: build, season: seeded, in: whole),
            MAC.secret(expected, matches: text)
        else { throw .objection(.runInvalid) }
        guard now < min(ticket.expiresAt, season?.closesAt ?? .never) else { throw .objection(.runExpired) }
        if isUsed(ticket, in: whole) { throw .objection(.runUsed) }
        // The run was played on the level's former layout.
        if let clear = lastClear(of: levels, in: whole), ticket.startedAt < clear { throw .objection(.levelCleared) }

        let allowance = Self.toleranceSeconds + Double(rule.options.penaltySeconds)
        let ageSeconds = Double(max(0, now.milliseconds - ticket.startedAt.milliseconds)) / 1000 + allowance
        for column in 0..<operation.score.count {
            guard let units = whole.form.definition.notations[column]?.format?.unitsPerSecond else { continue }
            if operation.score.value(column).double > ageSeconds * units { throw .objection(.runTooFast) }
        }
        try share(of: operation, in: whole, at: time)?.require(Self.growth, keepingReserve: false)
        try whole.account?.require(Self.growth)
        ticket.lastInstant = season?.lastInstant ?? .never
        operation.at = min(max(operation.at, ticket.startedAt), ticket.lastInstant)
        return ticket
    }

    /// Uses a ticket up, once its score is entered or waits for a verdict.
    func spend(
        _ ticket: Ticket, for operation: SubmissionOperation, in whole: Leaderboard, into record: inout RecordBuilder
    ) {
        shard.setNote(TicketNote.used(ticket), [], in: whole, &record)
        share(of: operation, in: whole, at: record.time)?.charge(.init(holdings: Self.growth), in: whole)
    }

    /// Returns how many minutes of used tickets it has removed.
    func forgetExpired(in whole: Leaderboard, into record: inout RecordBuilder) -> Int {
        var count = 0
        while let due = whole.nextTicketSweep, due <= whole.time(at: record.time), record.hasRoomForDueWork {
            shard.setNote(TicketNote.used(expiringBy: due), nil, in: whole, &record)
            count += 1
        }
        return count
    }

    private func share(of operation: SubmissionOperation, in whole: Leaderboard, at time: Timestamp) -> StorageShare? {
        shard.quotas.share(of: operation.user, from: operation.network, in: whole, at: time)
    }

    private func lastClear(of levels: [LevelKey], in whole: Leaderboard) -> Timestamp? {
        guard whole.hasManagedLevels else { return nil }
        return levels.compactMap { whole.storedLevel($0.value, of: $0.dimension)?.clears.last?.time(in: whole) }.max()
    }

    private func revokeAll(in whole: Leaderboard, _ record: inout RecordBuilder) {
        guard whole.hasNotes else { return }
        shard.removeNotes(TicketNote.signingKey, of: whole, &record)
        shard.removeNotes(TicketNote.allUsed, of: whole, &record)
    }
}

extension RunTickets: ShardComponent {
    static var storage: [ComponentStorage] { [.notes(["\u{D8}": nil, "\u{D9}": nil, "\u{DA}": nil])] }
    static let payer = Payer.project

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .redefinition(let whole, let definition), .reranking(let whole, let definition):
            // Without the rule, nothing would remove the used tickets.
            if definition.contest.runs == nil { revokeAll(in: whole, &record) }
        case .partialRestore(let restore):
            // The backup doesn't know which tickets were used after it.
            revokeAll(in: restore.whole, &record)
        case .creation, .deletion, .undeletion, .erasure, .selfErasure, .projectErasure, .purge, .closing, .rewrite,
            .retirement,
            .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var tickets: RunTickets { RunTickets(shard: self) }
}
