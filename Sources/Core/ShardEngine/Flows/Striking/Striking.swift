package import Leaderboards
package import ShardModel

/// Takes a score out of all its rankings, or puts it back (docs/internals/players.md).
///
/// The node reads the player's scores from the history while `Strikes` watches for new ones. `strike` then works out
/// each `AffectedRanking` from that `StrikeEvidence`, and rewrites the entries in one step.
package struct Striking {
    let shard: Shard

    /// The pieces to load for a strike.
    package func missing(for command: StrikeCommand, on key: LeaderboardKey) -> [MissingPiece] {
        guard let whole = shard.inMemory(key) else { return shard.missing(for: key, withLevels: false) }
        let target = whole.struckScore(command.target.id)?.score ?? command.target
        let stored = shard.strikes.levels(of: target, in: whole).compactMap { shard.missing(numbered: $0.number) }
        guard stored.isEmpty else { return stored }
        if case let levels = shard.reviews.missingForRules(of: whole), !levels.isEmpty { return levels }
        let rankings = rankings(affectedBy: target, of: command.user, in: whole)
        return rankings.compactMap { ranking in
            guard let slot = ranking.slot, slot.board == nil else { return nil }
            return .season(leaderboard: ranking.leaderboard.number, window: slot.window, season: slot.season.id)
        }
    }

    /// Strikes or restores a score, and rewrites the player's entries in all its rankings.
    ///
    /// Throws `.busy` if the caller must start again with `watchScores`.
    package func strike(_ command: StrikeCommand, on key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal) -> StrikeResult
    {
        let (whole, user) = (try shard.defined(key, at: record.time), command.user)
        guard let index = shard.strikes.watches.firstIndex(where: { $0.mark == command.mark }) else {
            throw .objection(.busy)
        }
        let watch = shard.strikes.watches.remove(at: index)
        guard watch.leaderboard == whole.number, watch.user == user, !whole.isHeld(user) else {
            throw .objection(.busy)
        }
        if whole.hasLaggingLevels || whole.isClearingLevel { throw .objection(.busy) }

        let stored = whole.struckScore(command.target.id)
        var result = StrikeResult(PlayerScore(user: user, score: stored?.score ?? command.target))
        let target = result.subject.score
        if command.isStriking == (stored != nil) {
            result = whole.strikeResults(of: user).first { $0.subject.score.id == target.id } ?? result
            result.isChange = false
            return result
        }
        if command.isStriking { try requireRoom(forStrikeOf: user, in: whole) }
        let owners = [whole] + shard.strikes.levels(of: target, in: whole).map { shard.residentLeaderboard($0.number) }
        whole.lastUse = record.time
        for owner in owners {
            if !command.isStriking, !command.isDryRun { try openRebuiltSeasons(for: target, in: owner, into: &record) }
            try shard.takeDueSnapshots(of: owner, into: &record)
        }
        let rankings = rankings(affectedBy: target, of: user, in: whole)
        guard rankings.count <= AffectedRanking.countMax else {
            throw .limitReached(what: "rankings for one strike", limit: AffectedRanking.countMax)
        }
        let evidence = StrikeEvidence(command, target, later: watch.scores, in: whole, rankingCount: rankings.count)
        let (planned, detached) = try changes(in: rankings, evidence, warnings: &result.warnings)
        if command.hasUnreadableScores { result.warnings.insert(.missingScores) }
        if result.warnings.contains(.missingScores), !command.isForced { throw .objection(.historyIncomplete) }
        (result.isChange, result.changes) = (true, planned.filter { $0.before != $0.after })
        result.subject.struckAt = command.isStriking ? record.time : nil
        if command.isDryRun { return result }

        let fallbacks = zip(rankings, planned).compactMap {
            fallbackNote(behind: $1.after, in: $0, evidence, isStriking: command.isStriking)
        }
        try reserveRoom(for: result, detaching: detached.count, fallbacks, &record)
        let undone = whole.strikeResults(of: user).first { $0.subject.score.id == target.id }?.changes ?? []
        shard.carryOut(StrikeOperation(leaderboard: whole.number, result: result), into: &record)
        if command.isStriking {
            for level in owners.dropFirst() { shard.clearedEntries.drop(user, ifKeeping: target, in: level, &record) }
            let struck = Set(whole.strikes(of: user).map(\.score.id))
            let others = (command.scores + watch.scores).filter { !struck.contains($0.id) }
            shard.reviews.passOnReviews(of: target, among: others, by: user, in: whole, &record)
        }
        let leaders = owners.map { shard.leaders(of: $0, watching: user, mayEnter: true) }
        for (ranking, change) in zip(rankings, planned) where change.before != change.after {
            // An entry that is as it was before the strike gets its place among equals back.
            let former = undone.first {
                ranking.matches($0) && $0.before?.score == change.after?.score && $0.before?.at == change.after?.at
            }
            shard.rewriteEntry(
                of: user, in: change.season, of: ranking.leaderboard, to: change.after,
                earlierTieCount: former?.earlierTieCount, into: &record)
        }
        for ranking in detached {
            let name = ranking.slot?.name ?? .allTimeRanking
            shard.attachments.move(of: user, from: name, to: nil, in: ranking.leaderboard, &record)
        }
        for note in fallbacks { shard.carryOut(note, into: &record) }
        // Even if no entry changes, a run may have been kept only for the undoing of its strike.
        whole.recheck()
        shard.drafts.refreshDraft(of: user, in: whole, into: &record)
        for former in leaders { shard.announceLeaders(since: former, into: &record) }
        shard.results.settleResults(of: whole, into: &record)
        return result
    }

    private func reserveRoom(
        for result: StrikeResult, detaching detachedCount: Int, _ notes: [NoteOperation], _ record: inout RecordBuilder
    ) throws(Refusal) {
        // The player's reviews take no more than those of a score.
        var count = shard.settings.records.scoreByteCountMax + detachedCount * Attachments.moveByteCountMax
        for note in notes { count += record.measure(note) }
        count += record.measure(StrikeOperation(leaderboard: 0, result: result))
        for change in result.changes {
            let operation = RewriteOperation(
                leaderboard: 0, season: change.season, user: result.subject.user, entry: change.after,
                earlierTieCount: Int(UInt32.max), content: .zero)
            count += record.measure(operation)
        }
        try record.reserve(count)
    }

    private func requireRoom(forStrikeOf user: [UInt8], in leaderboard: Leaderboard) throws(Refusal) {
        // The history may still have the scores of a player who is being erased.
        guard leaderboard.members.find(user) != nil else { throw .unknownUser }
        guard leaderboard.strikes(of: user).count < PlayerScore.strikeCountMax else {
            throw .limitReached(what: "struck scores of a player", limit: PlayerScore.strikeCountMax)
        }
    }

    /// A replay that rebuilt a window made no season for a struck score alone.
    private func openRebuiltSeasons(
        for score: RecordedScore, in leaderboard: Leaderboard, into record: inout RecordBuilder
    ) throws(Refusal) {
        let (rebuiltAt, now) = (leaderboard.replays.rebuiltAt, leaderboard.time(at: record.time))
        for window in leaderboard.definition.windows where score.removedAt == nil {
            guard let time = rebuiltAt[window.name], score.receivedAt <= time,
                let season = try shard.seasonToOpen(of: window, at: score.at, in: leaderboard, now: now),
                ReplayedEvent(score).counts(in: season, of: window.name)
            else { continue }
            try shard.requireRoom(toOpen: season, of: window, in: leaderboard, now: now)
            shard.open(season, of: window, in: leaderboard, into: &record)
            shard.drafts.openInDraft(season, of: window.name, in: leaderboard, into: &record)
        }
    }

    /// A change for each ranking, and those whose entry keeps its score and time but must lose its attachment.
    private func changes(in rankings: [AffectedRanking], _ evidence: StrikeEvidence, warnings: inout Set<StrikeWarning>)
        throws(Refusal) -> (changes: [StrikeResult.Change], detached: [AffectedRanking])
    {
        var (changes, lostSources) = ([StrikeResult.Change](), [Bool]())
        for ranking in rankings {
            let before = ranking.leaderboard.storedEntry(of: evidence.user, in: ranking.slot?.name)
            let after: (entry: StoredEntry?, losesSource: Bool)
            do { after = try evidence.entry(in: ranking, replacing: before, warnings: &warnings) } catch {
                throw .score(error)
            }
            var change = StrikeResult.Change(
                season: ranking.slot?.name, level: ranking.level, before: before, after: after.entry)
            change.earlierTieCount =
                ranking.leaderboard.board(named: change.season)?.earlierTieCount(of: evidence.user) ?? 0
            changes.append(change)
            lostSources.append(after.losesSource)
        }
        // An entry in an open season proves a remaining score, and needs an all-time entry.
        for (index, ranking) in rankings.enumerated() where ranking.slot == nil && changes[index].after == nil {
            let leaderboard = ranking.leaderboard
            let own = Dictionary(changes.filter { $0.level == ranking.level }.map { ($0.season, $0) }) { first, _ in
                first
            }
            for slot in leaderboard.seasons where !slot.isClosed && !slot.isDraft {
                var entry = leaderboard.storedEntry(of: evidence.user, in: slot.name)
                if let change = own[slot.name] { entry = change.after }
                guard var entry else { continue }
                entry.values = changes[index].before?.values ?? []
                changes[index].after = entry
                warnings.insert(.missingScores)
            }
        }
        let detached = changes.indices.filter { index in
            let change = changes[index]
            return change.replacesOnlyMetadata || lostSources[index] && change.before?.state == change.after?.state
        }
        return (changes, detached.map { rankings[$0] })
    }
}

extension Shard {
    package var striking: Striking { Striking(shard: self) }
}
