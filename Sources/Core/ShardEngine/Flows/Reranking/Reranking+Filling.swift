package import Leaderboards
import RankTrees
package import ShardModel

// Precondition: the pieces returned by `missingForDraft(of:)` are loaded.
extension Reranking {
    /// The most members in a batch, and about the most entries that a step writes. New scores wait for a step.
    private static let batchCountMax = 256
    private static let stepEntryCountMax = 512

    /// The pieces to load for filling or exchanging a draft. They stay in memory until that is done.
    package func missingForDraft(of key: LeaderboardKey) -> [MissingPiece] {
        let whole = shard.missing(for: key)
        guard whole.isEmpty, let leaderboard = shard.numbers[key].map(shard.residentLeaderboard),
            let draft = leaderboard.draft
        else { return whole }
        draft.isInUse = true
        let own = leaderboard.missingBoards(of: leaderboard.exchangedSlots)
        return own + shard.drafts.missingSeasons(ofLevelsOf: leaderboard, draft)
            + (shard.drafts.legacyDraft(of: leaderboard).map { $0.missingBoards(of: $0.seasons) } ?? [])
    }

    /// Takes the next step that needs no scores from the history.
    package func advanceDraft(of key: LeaderboardKey, into record: inout RecordBuilder) throws(Refusal) {
        let leaderboard = try shard.resident(key, at: record.time)
        guard let draft = leaderboard.draft else { return }
        if leaderboard.hasLaggingLevels { return try shard.drafts.settleLevels(of: key, into: &record) }
        if leaderboard.isDraftOversized {
            // A refusal fails the replay with its reason, but would leave an adopted one in place.
            if !draft.state.isAdopted { try leaderboard.account?.require(leaderboard.draftGrowth) }
            return try shard.drafts.dropDraft(of: key, into: &record)
        }
        guard let fill = draft.fill else { return try beginFill(of: leaderboard, into: &record) }
        guard fill.levels.isLaidOut else { return try layOutLevels(of: leaderboard, fill, into: &record) }
        if fill.horizon == nil { fill.setMark(shard.drafts.mark(leaderboard, into: &record)) }
        let recount = Recount(leaderboard, draft, legacy: shard.drafts.legacyDraft(of: leaderboard), at: record.time)
        let limit = record.operationCount + Self.stepEntryCountMax
        let (levels, end) = (recounts(ofLevelsOf: recount, at: record.time), record.batchEnd)
        while fill.isRead, let user = fill.batch.first {
            if record.isFull { return }
            guard try writeLevels(of: user, levels, fill, limit: limit, end: end, into: &record) else { return }
            guard try writeEntries(of: user, recount, fill, limit: limit, into: &record) else { return }
            fill.forget(user)
            if draft.state.isFilled { shard.note(Note.stale(user), nil, in: leaderboard, &record) }
        }
        guard fill.batch.isEmpty else { return }
        guard fill.waiting.isEmpty, fill.erased.isEmpty else { return nextBatch(recount, fill, into: &record) }
        guard try writeStrays(levels, fill, limit: limit, into: &record) else { return }
        draft.abandonFill()
        if draft.state.isFilled { return }
        shard.drafts.deleteLegacyDraft(of: leaderboard, into: &record)
        shard.drafts.updateDraft(of: leaderboard, &record) {
            $0?.isFilled = true
            $0?.counts = fill.counts
        }
    }

    /// Takes events that the draft wants, each player's in order. Repeated and outdated calls change nothing.
    package func fillDraft(
        of key: LeaderboardKey, _ wanted: WantedScores, with events: [ReplayedEvent], isComplete: Bool,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        let leaderboard = try shard.resident(key, at: record.time)
        guard let draft = leaderboard.draft, let fill = draft.fill, fill.wanted?.mark == wanted.mark,
            fill.mark?.at == wanted.markedAt, Set(wanted.users).isSuperset(of: fill.batch)
        else { return }
        let recount = Recount(leaderboard, draft, legacy: shard.drafts.legacyDraft(of: leaderboard), at: record.time)
        let levels = recounts(ofLevelsOf: recount, at: record.time)
        // Another leaderboard may have had the same name.
        let absences = leaderboard.absences
        for event in events where event.arrivedAt >= leaderboard.createdAt && !absences.include(event.arrivedAt) {
            if let time = fill.erasedAt[event.user], event.arrivedAt <= time { continue }
            fill.tallies[event.user]?.add(event, recount)
            tally(event, inLevels: levels, fill)
        }
        fill.isRead = isComplete
        if isComplete { try advanceDraft(of: key, into: &record) }
    }

    /// The members in some of the slots that the fill will visit with its present mark.
    package func waitingUsers(inDraftOf key: LeaderboardKey, offset: Int, count: Int, now: Timestamp) throws(Refusal)
        -> [[UInt8]]
    {
        let leaderboard = try shard.resident(key, at: now)
        guard let fill = leaderboard.draft?.fill, let horizon = fill.horizon else { return [] }
        let members = leaderboard.members
        let slots: Range<UInt32> = fill.waiting.dropFirst(offset).prefix(count)
        return slots.filter { $0 < horizon && members.table.contains($0) }.map { members.name(of: $0) }
    }

    /// Replaces a mark that the history won't get.
    package func renewDraftMark(of key: LeaderboardKey, into record: inout RecordBuilder) throws(Refusal) {
        let leaderboard = try shard.resident(key, at: record.time)
        if let fill = leaderboard.draft?.fill, fill.mark != nil {
            fill.setMark(shard.drafts.mark(leaderboard, into: &record))
        }
    }

    /// Starts a pass over all members, or over the stale ones of a filled draft.
    func beginFill(of leaderboard: Leaderboard, into record: inout RecordBuilder) throws(Refusal) {
        guard let draft = leaderboard.draft else { return }
        if draft.state.isFilled { return beginRefresh(of: leaderboard, draft, into: &record) }
        guard shard.drafts.importMembers(of: leaderboard, draft, into: &record) else { return }
        let usesHistory = try shard.drafts.layOutDraft(
            draft, of: leaderboard, isFinal: leaderboard.isFinalResult, into: &record)
        if !draft.state.isAdopted { shard.removeNotes(Note.staleUsers.bytes, of: leaderboard, &record) }
        shard.drafts.updateDraft(of: leaderboard, &record) { $0?.usesHistory = usesHistory }
        let hasWork = usesHistory || leaderboard.seasons.contains(where: \.isDraft)
        if hasWork, !leaderboard.isOrderedByTime { shard.orderByTime(leaderboard, into: &record) }
        let fill = DraftFill(waiting: 0..<(hasWork ? UInt32(leaderboard.members.table.slotCapacity) : 0))
        fill.levels.begin(with: shard.drafts.levels(of: leaderboard).map(\.number))
        // New players wait for the levels too.
        if !fill.levels.isLaidOut { fill.waiting = 0..<UInt32.max }
        fill.setMark(usesHistory && fill.levels.isLaidOut ? shard.drafts.mark(leaderboard, into: &record) : nil)
        leaderboard.draft?.fill = fill
        leaderboard.draft?.isInUse = true
    }

    private func beginRefresh(of leaderboard: Leaderboard, _ draft: Draft, into record: inout RecordBuilder) {
        let recount = Recount(leaderboard, draft, legacy: nil, at: record.time)
        let fill = DraftFill(waiting: 0..<0)
        // Each level is asked for each player.
        let levels = shard.drafts.levels(of: leaderboard)
        let count = min(Self.batchCountMax, 1 + 32_768 / (levels.count + 1))
        fill.batch = leaderboard.users(in: Note.staleUsers, limit: count)
        listLevels(ofBatch: fill, among: levels, of: leaderboard)
        if fill.batch.isEmpty { return draft.abandonFill() }
        for user in fill.batch { fill.tallies[user] = PlayerTally(of: user, recount) }
        let usesHistory =
            draft.state.usesHistory || !draft.ownWindows.isEmpty || fill.tallies.values.contains(where: \.regainsScores)
        fill.setMark(usesHistory ? shard.drafts.mark(leaderboard, into: &record) : nil)
        draft.fill = fill
    }

    private func nextBatch(_ recount: Recount, _ fill: DraftFill, into record: inout RecordBuilder) {
        if fill.horizon ?? 0 <= fill.waiting.lowerBound {
            fill.setMark(shard.drafts.mark(recount.leaderboard, into: &record))
        }
        let members = recount.leaderboard.members
        let count = min(Self.batchCountMax, max(1, 16 * Self.stepEntryCountMax / (recount.lookupCount + 1)))
        let end = min(fill.waiting.lowerBound + UInt32(count), fill.waiting.upperBound, fill.horizon ?? .max)
        let erased = fill.erased.filter { members.withdrawn[$0] != nil }
        fill.erased = []
        for member in erased + Array(fill.waiting.lowerBound..<end) where members.table.contains(member) {
            let user = members.name(of: member)
            fill.batch.append(user)
            fill.tallies[user] = PlayerTally(of: user, recount)
        }
        (fill.waiting, fill.isRead) = (end..<fill.waiting.upperBound, fill.mark == nil)
    }

    /// Returns false if the record is full or has `limit` operations first. The next call skips what is written.
    private func writeEntries(
        of user: [UInt8], _ recount: Recount, _ fill: DraftFill, limit: Int, into record: inout RecordBuilder
    ) throws(Refusal) -> Bool {
        guard var tally = fill.tallies[user], recount.leaderboard.members.find(user) != nil else { return true }
        for score in fill.heldScores(of: user) { tally.add(score, recount) }
        guard try write(tally, of: user, recount, fill, limit: limit, into: &record) else { return false }
        fill.counts.scores += tally.counts.scores
        fill.counts.refused += tally.counts.refused
        return true
    }

    /// Writes a player's entries in the whole or in one level.
    func write(
        _ tally: PlayerTally, of user: [UInt8], _ recount: Recount, _ fill: DraftFill, limit: Int,
        into record: inout RecordBuilder
    ) throws(Refusal) -> Bool {
        let leaderboard = recount.leaderboard
        guard let member = leaderboard.members.find(user) else { return true }
        let verdict = recount.verdict(on: member, tally)
        for row in verdict.rows {
            if record.operationCount >= limit || record.isFull { return false }
            if let (window, season) = row.own, leaderboard.draftIndex(of: row.ranking) == nil {
                try shard.drafts.addDraftSlot(season, ofOwn: window, leaderboard, &record)
            }
            guard let slot = leaderboard.draftIndex(of: row.ranking), let board = leaderboard.seasons[slot].board
            else { continue }
            let count = record.operationCount
            shard.rewriteEntry(of: user, in: Draft.name(of: row.ranking), of: leaderboard, to: row.entry, into: &record)
            if record.operationCount == count { continue }
            let index: Int?
            if let model = row.model {
                index =
                    board.correctedIndex(of: member) { model.arrival(of: $0) ?? .max }
                    ?? board.indexBesideErased(of: member, asIn: model)
            } else {
                let arrivals = fill.arrivals(in: row.ranking, of: leaderboard)
                arrivals.orders[Int(member)] = row.order
                index = board.correctedIndex(of: member) { arrivals.orders[Int($0)] }
            }
            if let index {
                shard.drafts.changeDraft(.reorder(slot: slot, user: user, index: index), of: leaderboard, &record)
            }
        }
        if leaderboard.members.withdrawn[member] == nil { fill.counts.carried += verdict.carriedCount }
        return true
    }
}
