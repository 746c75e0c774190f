import Leaderboards
import ShardModel

// Keeps track of unverified entries, and of what replaces them after a rejection.
extension VerifiedRuns {
    /// The entries that a score may replace. Nil if neither it nor any of the player's earlier scores is unverified.
    func entries(before operation: SubmissionOperation, in whole: Leaderboard, isUnverified: Bool) -> [RankedEntry]? {
        guard isUnverified || whole.hasUnverifiedScores else { return nil }
        // In both cases, a new score can move other players up.
        if whole.rules.tie == .sharedDense || SubmissionTerms(checked: operation.terms).override != nil {
            whole.recheck()
        }
        guard
            isUnverified || whole.members.notes.contains(prefix: Note.key(Note.unverifiedScores, Array(operation.user)))
        else { return nil }
        return entries(of: describe(operation, as: nil, in: whole), in: whole)
    }

    /// - Parameter id: nil if the score is verified or trusted
    func noteEntry(
        _ operation: SubmissionOperation, as id: RunID?, replacing before: [RankedEntry]?, in whole: Leaderboard,
        into record: inout RecordBuilder
    ) {
        guard let before else { return }
        let new = describe(operation, as: id, in: whole)
        var replaced: [UnverifiedScore] = []
        lazy var accepted: [Run] = whole.runIDs(in: .accepted, of: new.user).compactMap { whole.storedRun($0)?.run }
        for var old in before {
            let holders = old.entry.map { whole.unverifiedScores(of: new.user, matching: $0, on: old.level) } ?? []
            for holder in holders where !replaced.contains(where: { $0.run == holder.run }) { replaced.append(holder) }
            if id != nil, holders.isEmpty, new.matches(entry(of: new.user, in: old, of: whole)) {
                let source = accepted.first { $0.score == old.entry?.score && $0.at == old.entry?.at }
                if let source { old.build = source.build ?? "" } else { old.copiedAt = record.time }
                keep(old, of: new.user, in: whole, &record)
            }
        }
        if id != nil {
            shard.setNote(new.key, new.encoded, in: whole, &record)
        } else if case let terms = SubmissionTerms(checked: operation.terms), terms.override == nil {
            trust(new, metadata: Array(operation.metadata), build: terms.build, in: whole, &record)
        } else if case let terms = SubmissionTerms(checked: operation.terms), terms.override == .set {
            renewFallbacks(afterSetting: new, build: terms.build ?? "", replacing: before, in: whole, &record)
        }
        for score in replaced {
            guard record.hasRoom(for: record.room.scoreByteCountMax) else { return whole.recheck() }
            freeIfSuperseded(score, in: whole, &record)
        }
    }

    /// A level that was set loses its fallback, and that of the mix comes from what the levels have now.
    ///
    /// Precondition: all levels are in memory.
    private func renewFallbacks(
        afterSetting new: UnverifiedScore, build: String, replacing before: [RankedEntry], in whole: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        let user = new.user
        // A backdated score keeps the entry's time. If it is equal too, it looks like the unverified one.
        func ownFallback(in ranking: RankedEntry) -> RankedEntry {
            var fallback = RankedEntry(level: ranking.level, season: ranking.season, build: build)
            if let present = entry(of: user, in: ranking, of: whole), present.score == new.score,
                !whole.unverifiedScores(of: user, matching: present, on: ranking.level).isEmpty
            {
                fallback.entry = present
            }
            return fallback
        }
        if new.levels.isEmpty {
            // A snapshot may still need the former fallbacks.
            for own in before.map(ownFallback) where own.entry != nil { keep(own, of: user, in: whole, &record) }
            return
        }
        let levels = shard.levels(of: whole, having: user)
        func trusted(_ ranking: RankedEntry) -> StoredEntry? {
            guard let entry = ranking.entry else { return nil }
            if whole.unverifiedScores(of: user, matching: entry, on: ranking.level).isEmpty { return entry }
            return fallback(in: ranking, of: user, by: whole.scoring, whole)
        }
        for old in before where old.level == nil {
            let replaced = before.filter { $0.level != nil && $0.season == old.season }
            let gone = replaced.compactMap(trusted).map(\.state)
            for ranking in replaced { keep(ownFallback(in: ranking), of: user, in: whole, &record) }
            var candidates = [trusted(old)].compactMap(\.self).filter { !gone.contains($0.state) }
            candidates += levels.compactMap {
                trusted(
                    RankedEntry(
                        level: $0.rankedLevel, season: old.season, entry: $0.storedEntry(of: user, in: old.season)))
            }
            var mix = RankedEntry(level: nil, season: old.season, entry: best(of: candidates, in: whole))
            let now = whole.storedEntry(of: user, in: old.season)
            if now.map({ whole.unverifiedScores(of: user, matching: $0).isEmpty }) != false { mix.entry = nil }
            mix.copiedAt = record.time
            keep(mix, of: user, in: whole, &record)
        }
    }

    /// The pieces to load for a verdict on a run that was entered.
    func missing(toReject run: Run, in whole: Leaderboard) -> [MissingPiece] {
        guard let score = unverifiedScore(of: run, in: whole) else { return [] }
        let levels = score.levels.compactMap { levelNumber(of: $0, in: whole).flatMap(shard.missing(numbered:)) }
        guard levels.isEmpty else { return levels }
        if !whole.clears(affecting: run.user).isEmpty, case let all = shard.missingLevels(of: whole), !all.isEmpty {
            return all
        }
        return owners(of: score, in: whole).flatMap { owner in
            owner.missingBoards(of: owner.slots(thatMayHave: score).filter { !$0.isDraft })
        }
    }

    func confirm(_ run: Run, in whole: Leaderboard, into record: inout RecordBuilder) {
        guard let score = unverifiedScore(of: run, in: whole) else { return }
        let leads = withheldLeads(of: score, in: whole)
        shard.removeNotes(score.key, of: whole, &record)
        trust(score, metadata: run.metadata, build: run.build, in: whole, &record)
        announce(leads, into: &record)
    }

    /// Where a player is at rank 1 without having been announced, among the rankings of one of their scores.
    struct WithheldLeads {
        let user: [UInt8]
        let rankings: [(owner: Leaderboard, boards: [Board])]
    }

    func withheldLeads(before operation: SubmissionOperation, in whole: Leaderboard) -> WithheldLeads {
        withheldLeads(of: describe(operation, as: nil, in: whole), in: whole)
    }

    /// Call this when the player's entries may have become trusted.
    func announce(_ leads: WithheldLeads, into record: inout RecordBuilder) {
        for (owner, boards) in leads.rankings {
            shard.announceLeader(leads.user, releasedIn: boards, of: owner, &record)
        }
    }

    private func withheldLeads(of score: UnverifiedScore, in whole: Leaderboard) -> WithheldLeads {
        let rankings = owners(of: score, in: whole).map { ($0, shard.boards(withholdingLeader: score.user, in: $0)) }
        return WithheldLeads(user: score.user, rankings: rankings)
    }

    /// Takes a rejected run out of all rankings, as a strike does.
    func withdraw(_ run: Run, from whole: Leaderboard, into record: inout RecordBuilder) throws(Refusal) {
        guard let score = unverifiedScore(of: run, in: whole) else { return }
        if whole.hasLaggingLevels || whole.isClearingLevel { throw .objection(.busy) }
        // Folding a level would drop the seasons that were loaded for this.
        let pinned = owners(of: score, in: whole).map(\.members)
        defer { withExtendedLifetime(pinned) {} }
        let rewrites = rewrites(without: score, in: whole)
        var count = record.room.scoreByteCountMax
        for (_, change) in rewrites { count += 64 + run.user.count + change.encoded.count }
        try record.reserve(count)
        withdraw(score, by: rewrites, from: whole, &record)
    }

    func withdraw(
        _ score: UnverifiedScore, by rewrites: [(Leaderboard, RankedEntry)], from whole: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        let user = score.user
        let leaders = owners(of: score, in: whole).map { shard.leaders(of: $0, watching: user) }
        for (owner, change) in rewrites {
            shard.rewriteEntry(of: user, in: change.season, of: owner, to: change.entry, into: &record)
        }
        shard.removeNotes(score.key, of: whole, &record)
        shard.setNote(Note.rejectedScores + score.key.dropFirst(), score.run.encoded, in: whole, &record)
        shard.drafts.refreshDraft(of: user, in: whole, into: &record)
        for former in leaders { shard.announceLeaders(since: former, into: &record) }
        whole.recheck()
    }

    /// For a run that was rejected after it had been entered, and is accepted after all.
    func forgetRejection(of run: Run, in whole: Leaderboard, _ record: inout RecordBuilder) {
        guard whole.hasVoidScores else { return }
        shard.removeNotes(
            Note.key(Note.rejectedScores, run.user, run.score, at: run.at) + run.id.encoded, of: whole, &record)
    }

    func unverifiedScore(of run: Run, in whole: Leaderboard) -> UnverifiedScore? {
        whole.members.notes.decoded(Note.key(Note.unverifiedScores, run.user, run.score, at: run.at) + run.id.encoded)
    }

    /// Deletes an unverified run that holds no entry. A ranking on disk is presumed to have one.
    func freeIfSuperseded(_ score: UnverifiedScore, in whole: Leaderboard, _ record: inout RecordBuilder) {
        let (user, isMember) = (score.user, whole.members.find(score.user) != nil)
        if isMember {
            for level in score.levels where levelNumber(of: level, in: whole).flatMap(shard.missing(numbered:)) != nil {
                return
            }
            for owner in owners(of: score, in: whole) {
                if score.matches(owner.storedEntry(of: user, in: nil)) { return }
                // Undoing the level's clear brings it back.
                if owner.clearedPlayer(user)?.entries.contains(where: { score.matches($0.entry) }) == true { return }
                for slot in owner.slots(thatMayHave: score) {
                    if slot.board == nil || score.matches(owner.storedEntry(of: user, in: slot.name)) { return }
                }
            }
            // Undoing the strike brings it back.
            if whole.strikes(of: user).contains(where: { $0.score.at == score.at }) { return }
        }
        if let state = whole.storedRun(score.run)?.run.state {
            // A verdict that is under way can still make it the player's fallback.
            guard state == .unverified || whole.storedEntry(of: user, in: nil) == nil else { return }
            delete(score.run, in: whole, &record)
        }
        shard.removeNotes(score.key, of: whole, &record)
        guard isMember else { return }
        var superseded = whole.members.notes.supersededScores(of: user)
        superseded.append(score)
        shard.setNote(Note.key(Note.supersededScores, user), superseded.encoded, in: whole, &record)
        // Under a draft's other columns, such as a sum, it may still be part of an entry.
        if let state = whole.draft?.state, case let other = whole.definition.merging(state.rules, since: state.base),
            !Scoring(other, excluding: []).hasSameEntries(as: Scoring(whole.definition, excluding: []))
        {
            shard.drafts.refreshDraft(of: user, in: whole, into: &record)
        }
    }

    /// Whether one of the player's unverified scores counts in a fallback's ranking.
    func needs(_ fallback: RankedEntry, of user: [UInt8], in whole: Leaderboard) -> Bool {
        let scores = whole.unverifiedScores(of: user, on: fallback.level)
        guard let season = fallback.season else { return !scores.isEmpty }
        return scores.contains { $0.seasons.contains(season) }
    }

    /// The new entries of the rankings that a score holds. An owner's all-time ranking comes after its seasons.
    func rewrites(without score: UnverifiedScore, in whole: Leaderboard) -> [(Leaderboard, RankedEntry)] {
        let user = score.user
        let others = whole.unverifiedScores(of: user).filter { $0.run != score.run }
        let rejected = StoredEntry(score: score.score, at: score.at)
        let lastClear = whole.clears(affecting: user).map(\.at).max()
        var rewrites: [(Leaderboard, RankedEntry)] = []
        // Levels come first, because the whole may fall back on their entries.
        for owner in owners(of: score, in: whole).reversed() {
            let level = owner.rankedLevel
            func remaining(in board: Leaderboard, _ season: SeasonName?) -> StoredEntry? {
                let planned = rewrites.first { $0.0 === board && $0.1.season == season }
                return planned.map(\.1.entry) ?? board.storedEntry(of: user, in: season)
            }
            let slots: [Leaderboard.SeasonSlot?] = owner.slots(thatMayHave: score).filter { !$0.isDraft }
            for slot in slots + [nil] where score.matches(owner.storedEntry(of: user, in: slot?.name)) {
                // The next player would be paid the same prize, which only a moderator may bring about.
                if let slot, whole.hasPaid(user, in: slot, on: level) { continue }
                let scoring = owner.scoring(of: slot)
                let isSnapshot = slot.map { whole.showsAllTime($0.window) } ?? false
                let source = RankedEntry(level: level, season: isSnapshot ? nil : slot?.name)
                var candidates = fallback(in: source, of: user, by: scoring, whole).map { [$0] } ?? []
                let fallsBack = !candidates.isEmpty && lastClear == nil
                // A window that a replay has added since has no fallback of its own.
                if let slot, !isSnapshot, !score.seasons.contains(slot.name) {
                    candidates += ([nil] + score.seasons.map(Optional.some)).compactMap {
                        fallback(in: RankedEntry(level: level, season: $0), of: user, by: scoring, whole)
                    }.filter { slot.season.contains($0.at) }
                }
                for other in others where level.map(other.levels.contains) ?? true {
                    guard source.season.map(other.seasons.contains) ?? true, let run = whole.storedRun(other.run)?.run
                    else { continue }
                    let entry = StoredEntry(score: run.score, at: run.at, metadata: run.metadata)
                    // A better one would be the entry, unless it has expired or was overwritten.
                    guard best(of: [rejected, entry], in: whole)?.score == score.score else { continue }
                    if whole.counts(entry, build: run.build, of: user, by: scoring) { candidates.append(entry) }
                }
                // An older score may be from a cleared level, so only the levels' own entries vouch for one.
                if let lastClear, slot?.isClosed != true {
                    let own = level.map { whole.clears(of: $0, affecting: user).last?.at } ?? lastClear
                    if let own { candidates.removeAll { $0.at <= own } }
                    for number in level == nil ? shard.levelNumbers(of: whole) : [] {
                        let levelBoard = shard.residentLeaderboard(number)
                        guard user.withUnsafeBytes(levelBoard.hasMember),
                            let entry = remaining(in: levelBoard, slot?.name)
                        else {
                            continue
                        }
                        candidates.append(entry)
                    }
                }
                candidates.removeAll { isSnapshot && $0.at >= slot?.closesAt ?? .never }
                // An entry in an open season needs an all-time entry. But a correction may have replaced it there.
                for open in owner.seasons where slot == nil && !fallsBack && !open.isClosed && !open.isDraft {
                    if let entry = remaining(in: owner, open.name) { candidates.append(entry) }
                }
                var entry = best(of: candidates, in: whole)
                entry?.values = []
                if isSnapshot { entry?.metadata = [] }
                rewrites.append((owner, RankedEntry(level: level, season: slot?.name, entry: entry)))
            }
        }
        return rewrites
    }

    /// Makes a score the fallback where an unverified one is ahead of it.
    private func trust(
        _ score: UnverifiedScore, metadata: [UInt8], build: String?, in whole: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        let new = StoredEntry(score: score.score, at: score.at, metadata: metadata)
        for var ranking in entries(of: score, in: whole) {
            guard let entry = ranking.entry,
                !whole.unverifiedScores(of: score.user, matching: entry, on: ranking.level).isEmpty
            else { continue }
            let old = fallback(in: ranking, of: score.user, by: whole.scoring, whole)
            ranking.build = build ?? ""
            ranking.entry = best(of: [old, new].compactMap(\.self), in: whole)
            if ranking.entry != old { keep(ranking, of: score.user, in: whole, &record) }
        }
    }

    private func keep(_ fallback: RankedEntry, of user: [UInt8], in whole: Leaderboard, _ record: inout RecordBuilder) {
        guard let count = fallback.entry?.metadata.count else {
            return shard.removeNotes(fallback.key(of: user), of: whole, &record)
        }
        var fallback = fallback
        fallback.entry?.values = []
        // One score can replace dozens of entries, each with metadata of its own.
        if !record.hasRoom(for: count + record.room.closingByteCountMax) { fallback.entry?.metadata = [] }
        shard.setNote(fallback.key(of: user), fallback.encoded, in: whole, &record)
    }

    /// Nil if a strike or a replay may have taken it out.
    private func fallback(in ranking: RankedEntry, of user: [UInt8], by scoring: Scoring, _ whole: Leaderboard)
        -> StoredEntry?
    {
        guard let kept: RankedEntry = whole.members.notes.decoded(ranking.key(of: user)), let entry = kept.entry
        else { return nil }
        if let time = kept.copiedAt, scoring.exclusions.contains(where: { !$0.builds.isEmpty && time <= $0.arrivedBy })
        {
            return nil
        }
        return whole.counts(entry, build: kept.build, of: user, by: scoring) ? entry : nil
    }

    private func best(of entries: [StoredEntry], in whole: Leaderboard) -> StoredEntry? {
        var best: StoredEntry?
        for entry in entries {
            let state = best.map { EntryState(score: $0.score, at: $0.at) }
            let change = try? whole.form.definition.combine(entry.score, at: entry.at, with: state)
            if change?.isAccepted == true { best = entry }
        }
        return best
    }

    private func describe(_ operation: SubmissionOperation, as id: RunID?, in whole: Leaderboard) -> UnverifiedScore {
        let slots = whole.slots(at: operation.at).filter {
            !$0.isClosed && whole.form.windowNames.contains($0.window) && !whole.showsAllTime($0.window)
                && operation.lateSeason(of: $0.window) == nil
        }
        return UnverifiedScore(
            run: id ?? RunID(value: 0), user: Array(operation.user), score: operation.score, at: operation.at,
            levels: whole.levels(of: operation.attributes).map { .init(name: $0.dimension, value: $0.value) },
            seasons: slots.map(\.name))
    }

    /// The player's present entries in the rankings that a score counts in.
    private func entries(of score: UnverifiedScore, in whole: Leaderboard) -> [RankedEntry] {
        var entries: [RankedEntry] = []
        for level in [nil] + score.levels.map(Optional.some) {
            for season in [nil] + score.seasons.map(Optional.some) {
                var ranking = RankedEntry(level: level, season: season)
                ranking.entry = entry(of: score.user, in: ranking, of: whole)
                entries.append(ranking)
            }
        }
        return entries
    }

    private func entry(of user: [UInt8], in ranking: RankedEntry, of whole: Leaderboard) -> StoredEntry? {
        let owner = if let level = ranking.level { loadedLevel(of: level, in: whole) } else { Optional(whole) }
        return owner?.storedEntry(of: user, in: ranking.season)
    }

    private func owners(of score: UnverifiedScore, in whole: Leaderboard) -> [Leaderboard] {
        [whole] + score.levels.compactMap { loadedLevel(of: $0, in: whole) }
    }

    func loadedLevel(of level: FeedEvent.Dimension, in whole: Leaderboard) -> Leaderboard? {
        guard let number = levelNumber(of: level, in: whole),
            case .resident(let levelBoard)? = shard.leaderboards[number]
        else { return nil }
        return levelBoard
    }

    private func levelNumber(of level: FeedEvent.Dimension, in whole: Leaderboard) -> UInt32? {
        shard.number(of: LevelKey(whole: whole.key, dimension: level.name, value: level.value), in: whole)
    }
}

extension Leaderboard {
    /// Whether a re-ranking would have taken a waiting run out, had it been entered.
    func isExcluded(_ stored: StoredRun) -> Bool {
        let arrival = self.arrival(of: stored)
        if let cutoff = excludedUntil(stored.run.user), arrival <= cutoff { return true }
        var event = ReplayedEvent(user: stored.run.user, order: 0, arrivedAt: arrival)
        (event.score, event.at, event.build) = (stored.run.score, stored.run.at, stored.run.build)
        return scoring.excludes(event)
    }

    fileprivate func counts(_ entry: StoredEntry, build: String?, of user: [UInt8], by scoring: Scoring) -> Bool {
        var event = ReplayedEvent(user: user, order: 0, arrivedAt: form.definition.realTime(of: entry.at))
        (event.score, event.at, event.build) = (entry.score, entry.at, build)
        if let cutoff = excludedUntil(user), event.arrivedAt <= cutoff { return false }
        return !scoring.excludes(event)
            && !strikes(of: user).contains { $0.score.score == entry.score && $0.score.at == entry.at }
    }

    /// Whether a player has claimed a reward that depends on their entry in a season.
    fileprivate func hasPaid(_ user: [UInt8], in slot: SeasonSlot, on level: FeedEvent.Dimension?) -> Bool {
        let scopes: [RewardScope] =
            level.map { [.level(dimension: $0.name, value: $0.value), .standings] }
            ?? [.leaderboard] + form.definition.dimensions.map { .clans(dimension: $0) }
        return slot.isClosed && scopes.contains { claim(of: user, in: slot, $0) != nil }
    }

    /// The seasons at a score's time, including the draft's, and later snapshots.
    fileprivate func slots(thatMayHave score: UnverifiedScore) -> [SeasonSlot] {
        guard form.hasSnapshots else { return slots(at: score.at) }
        // A score may be dated five minutes ahead.
        return seasons.filter {
            showsAllTime($0.window)
                ? $0.isClosed && score.at < $0.closesAt.advanced(by: .seconds(300)) : $0.season.contains(score.at)
        }
    }
}
