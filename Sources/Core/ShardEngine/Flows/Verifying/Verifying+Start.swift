import Cryptography
package import Leaderboards
package import ShardModel

extension Verifying {
    /// A start that is repeated within this time lost its response, and must not use another attempt.
    private static let retryInterval = Duration.seconds(30)

    /// Issues a ticket, under which a score counts in full until it expires.
    ///
    /// It usually logs nothing. Precondition: the pieces returned by `Tournaments.missing(for:player:)` are loaded.
    package func start(
        runOf user: [UInt8], attributes given: [UInt8], build: String?, in key: LeaderboardKey, random: [UInt64],
        into record: inout RecordBuilder
    ) throws(Refusal) -> IssuedTicket {
        precondition(random.count == RunTickets.randomCount)
        let whole = try shard.resident(key, at: record.time)
        let contest = whole.form.definition.contest
        guard whole.kind == .leaderboard, let rule = contest.runs else { throw .objection(.noRuns) }
        try given.withBytes { bytes throws(Refusal) in
            try whole.check(attributes: bytes)
            try whole.checkLevelsForPlayers(bytes)
        }
        if let build, contest.builds.refused.contains(build) { throw .objection(.buildRefused) }
        let (now, usesAttempt) = (whole.time(at: record.time), rule.options.usesAttemptAtStart)
        let season = shard.tickets.season(at: now, hasUsedAttempt: usesAttempt, in: whole)
        if rule.seed == .season, season?.closesAt ?? now <= now { throw .unknownSeason }
        let level = try level(of: season, by: rule, besides: given)
        let attributes = given + level
        let start = try attributes.withBytes { bytes throws(Refusal) in
            try shard.tickets.start(on: bytes, in: whole, record)
        }
        try record.reserve(record.room.runByteCountMax)

        var end = min(now.advanced(by: .seconds(rule.ticketSeconds)), season?.closesAt ?? .never)
        var (round, seating) = (Round?.none, Round.Seating?.none)
        var ticket: Ticket?
        if whole.form.isTournament {
            let current = try Round(of: whole, at: now)
            ticket = current.seat(of: user)?.ticket.flatMap {
                usesAttempt && now < min($0.expiresAt, $0.startedAt.advanced(by: Self.retryInterval))
                    && !shard.tickets.isUsed($0, in: whole) ? $0 : nil
            }
            if ticket == nil {
                if usesAttempt { seating = try current.seat(for: user, attributes: given) }
                end = min(end, try current.deadline(forRunOf: user, seat: seating?.seat))
            }
            round = current
        }
        if let season { end = min(end, firstClosing(ofSeasonsThatFollow: season, in: whole, now: now)) }
        var issued = ticket ?? Ticket(id: random[0], startedAt: max(start, season?.start ?? start), expiresAt: end)
        (issued.hasBuild, issued.hasUsedAttempt) = (build != nil && shard.mayWrite(revision: 4), usesAttempt)

        var unused = random.dropFirst()
        shard.tickets.storeKeys(of: key, random: { unused.removeFirst() }, into: &record)
        let (levels, seeded) = (attributes.withUnsafeBytes(whole.levels), rule.seed == .season ? season?.name : nil)
        guard
            var text = user.withUnsafeBytes({
                issued.sign(for: $0, on: levels, build: build, season: seeded, in: whole)
            })
        else { throw .objection(.busy) }
        if !level.isEmpty { text += "\(IssuedTicket.levelMark)\(base64URL(level))" }
        if let round, let seating { try shard.tournaments.start(issued, with: seating, of: user, in: round, &record) }
        if season != nil { shard.tickets.noteIssue(of: issued, in: whole, &record) }
        if let season, season.lastInstant < issued.expiresAt { keepOpen(with: season, in: whole, &record) }
        return IssuedTicket(text: text, seed: issued.seed, expiresAt: issued.expiresAt)
    }

    /// The attribute that makes a seed's season the run's level. Empty if there is none, or the client has named it.
    private func level(of season: PlayedSeason?, by rule: RunRule, besides given: [UInt8]) throws(Refusal) -> [UInt8] {
        guard let dimension = rule.options.dimension, let id = season?.name.id else { return [] }
        guard let named = given.withUnsafeBytes({ attribute(dimension, in: $0) }) else {
            return Submission.lateSeason(id, of: dimension)
        }
        if named.elementsEqual(id.utf8) { return [] }
        throw .invalid("dimensions.\(dimension)", "invalid_value", "Its value is the running season. Leave it out.")
    }

    /// A season that has yet to begin can't be kept open, so a ticket must not outlast it.
    private func firstClosing(ofSeasonsThatFollow season: PlayedSeason, in whole: Leaderboard, now: Timestamp)
        -> Timestamp
    {
        lastSeasons(within: season, of: whole).filter { now < $1.start }.compactMap { $0.closing(of: $1) }.min()
            ?? .never
    }

    /// Has the seasons that end with a ticket's own wait just as long, such as Sunday's week.
    private func keepOpen(with played: PlayedSeason, in whole: Leaderboard, _ record: inout RecordBuilder) {
        let now = whole.time(at: record.time)
        for (window, season) in lastSeasons(within: played, of: whole)
        where season.start <= now && window.closing(of: season) ?? .never < played.closesAt {
            if (try? shard.seasonToOpen(of: window, at: now, in: whole, now: now)) != nil {
                if !whole.isOrderedByTime { shard.orderByTime(whole, into: &record) }
                shard.open(season, of: window, in: whole, into: &record)
                shard.drafts.openInDraft(season, of: window.name, in: whole, into: &record)
            }
            guard let slot = whole.index(ofSeasonAt: now, window: window.name).map({ whole.seasons[$0] }),
                !slot.isClosed, slot.closesAt < played.closesAt
            else { continue }
            shard.runs.setClosing(played.closesAt, of: slot, in: whole, &record)
        }
    }

    /// The seasons in which a run counts if it ends after its own.
    private func lastSeasons(within played: PlayedSeason, of whole: Leaderboard) -> [(WindowDefinition, Season)] {
        whole.form.definition.windows.compactMap { window in
            guard window.snapshotsKept == nil, played.closesAt < .never,
                let season = whole.season(of: window, at: played.lastInstant), season.contains(played.lastInstant)
            else { return nil }
            return (window, season)
        }
    }
}
