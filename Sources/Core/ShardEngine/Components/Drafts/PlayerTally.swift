import Leaderboards
import ShardModel

/// One player's history, combined for each ranking twice: by the draft's rules, and by the real ones as a check.
struct PlayerTally {
    struct Ranking {
        /// The real entry that the scores imply.
        var witness: EntryState?
        var entry: StoredEntry?
        /// What the levels have given to both, if the ranking mixes them.
        var shares = (witness: LevelEntries(), entry: LevelEntries())
        /// The arrival of the last score that changed `entry`.
        var order: UInt64 = 0
        /// The player had an entry before the first known score.
        var lacksBeginning = false
        /// The player has left the open rankings, of which this may have been one.
        var mayHaveLeft = false
        /// `entry` began as that of an older version's draft.
        var isImported = false
        /// Set in the draft's own windows, which have no witness.
        var own: (window: WindowDefinition, season: Season)?
    }

    /// By the real name. Nil is all-time.
    private(set) var rankings: [SeasonName?: Ranking] = [:]
    private(set) var counts = DraftCounts()
    /// Whether the draft leaves the player out.
    let isLeftOut: Bool
    /// Scores that arrived by then count on neither side, and not on the real side.
    private let cutoff: Timestamp?
    private let realCutoff: Timestamp?
    private var lastOrder: UInt64 = 0
    private var firstArrival = Timestamp.never

    /// Whether the draft has scores that the real rankings leave out.
    var regainsScores: Bool { cutoff != realCutoff }

    init(of user: [UInt8], _ recount: Recount) {
        let leaderboard = recount.whole
        isLeftOut = !recount.draft.state.isAdopted && leaderboard[Note.leftOut(user)] != nil
        (cutoff, realCutoff) = (leaderboard[Note.cutoff(of: user)]?.time, leaderboard.excludedUntil(user))
        guard let legacy = recount.legacy else { return }
        rankings[nil] = Ranking(entry: legacy.storedEntry(of: user, in: nil), isImported: true)
        for slot in legacy.seasons {
            let window = recount.draft.ownWindows.first { $0.name == slot.window }
            rankings[slot.name] = Ranking(
                entry: legacy.storedEntry(of: user, in: slot.name), isImported: true,
                own: window.map { ($0, slot.season) })
        }
    }

    /// Skips an event that it has seen.
    mutating func add(_ event: ReplayedEvent, isStruck: Bool, _ recount: Recount) {
        guard event.order > lastOrder else { return }
        lastOrder = event.order
        // Removals aren't held back with the scores, so only the next score tells of one.
        if event.kind != .score || (event.id.isEmpty && event.isFirst) { leave(at: event, recount) }
        guard event.kind == .score else { return }
        let levels = event.levels(in: recount.whole)
        if let level = recount.level {
            // A level that was freed may have had the same name.
            guard levels.contains(level), event.arrivedAt >= recount.leaderboard.createdAt else { return }
        }
        let clearedAt = recount.whole.clearTime(ofRunOn: levels, by: event.user, receivedAt: event.arrivedAt)
        counts.scores += 1
        let mixed = recount.level == nil ? recount.whole.inOrder(levels) : []
        firstArrival = min(firstArrival, event.arrivedAt)
        let state = recount.draft.state
        var isRefused = state.hasExclusion && !state.isAdopted && state.exclusions.last?.refuses(event) == true
        for target in recount.targets(of: event) {
            var ranking = rankings[target.ranking] ?? Ranking(lacksBeginning: target.isFirst == false, own: target.own)
            if ranking.mayHaveLeft, target.isFirst ?? event.isFirst { ranking = Ranking(own: target.own) }
            ranking.mayHaveLeft = false
            defer { rankings[target.ranking] = ranking }
            if isStruck { continue }
            if let clearedAt, !recount.wasSealed(target, at: clearedAt) { continue }
            if target.own == nil, recount.whole.undoMissed(target.ranking, ofRunOn: levels, receivedAt: event.arrivedAt)
            {
                continue
            }
            if let real = target.real, event.counts(after: realCutoff, by: real),
                case let old = ranking.witness.map({ StoredEntry(score: $0.score, at: $0.at) }),
                let change = try? real.combine(event, on: mixed, &ranking.shares.witness, with: old)
            {
                ranking.witness = change.state
            }
            guard event.counts(after: cutoff, by: target.new), !ranking.hasImported(event, state) else { continue }
            if !ranking.enter(event, on: mixed, by: target.new, recount) { isRefused = true }
        }
        if isRefused { counts.refused += 1 }
    }

    /// A level lacks its beginning where the whole does, unless it is younger than the player's first known score.
    mutating func noteGaps(of whole: PlayerTally, since start: Timestamp) {
        guard start <= whole.firstArrival else { return }
        for name in rankings.keys where whole.rankings[name]?.lacksBeginning == true {
            rankings[name]?.lacksBeginning = true
        }
    }

    private mutating func leave(at event: ReplayedEvent, _ recount: Recount) {
        let hasOwnTime = event.kind != .score && event.at != event.arrivedAt
        let time = hasOwnTime ? event.at : recount.leaderboard.time(at: event.arrivedAt)
        // A test clock may have moved since the event.
        let isTimeKnown = event.kind == .departure && (hasOwnTime || time == event.arrivedAt)
        for (name, ranking) in rankings {
            if ranking.isImported, event.order <= recount.draft.state.importedOrder { continue }
            if event.kind == .score, rankings[nil]?.witness == nil { continue }
            if event.kind == .removal || ranking.own.map({ !$0.window.isFinal($0.season, at: time) }) == true {
                rankings[name] = nil
            } else if ranking.own == nil {
                if isTimeKnown, let name, recount.leaderboard.wasSealed(name, at: time) { continue }
                rankings[name]?.mayHaveLeft = true
            }
        }
    }
}

extension PlayerTally.Ranking {
    /// False if the rules refuse the score.
    fileprivate mutating func enter(
        _ event: ReplayedEvent, on levels: [FeedEvent.Dimension], by scoring: Scoring, _ recount: Recount
    ) -> Bool {
        let new: StoredEntry?
        do { new = try scoring.combine(event, on: levels, &shares.entry, with: entry) } catch { return false }
        guard let change = new else { return true }
        let values = recount.leaderboard.form.definition.dimensions.map { name -> [UInt8] in
            if recount.leaderboard.form.definition.runDimensions.contains(name) { return [] }
            let index = stride(from: 1, to: event.dimensions.count, by: 2).first { event.dimensions[$0 - 1] == name }
            return index.map { Array(event.dimensions[$0].utf8) } ?? []
        }
        entry = StoredEntry(
            score: change.score, at: change.at,
            metadata: change.metadata,
            values: event.id.isEmpty ? [] : values)
        order = event.order
        return true
    }

    /// The older version stored its place only now and then, so the entry's time is evidence too.
    fileprivate func hasImported(_ event: ReplayedEvent, _ state: DraftState) -> Bool {
        guard isImported else { return false }
        if event.order <= state.importedOrder { return true }
        return order == 0 && event.at == event.arrivedAt && entry.map { event.at <= $0.at } == true
    }
}

extension Scoring {
    /// The entry after a score. Nil if it stays as it is. Throws if the score doesn't count.
    ///
    /// - Parameter levels: those of the score, if the ranking mixes them
    fileprivate func combine(
        _ event: ReplayedEvent, on levels: [FeedEvent.Dimension], _ shares: inout LevelEntries, with entry: StoredEntry?
    ) throws(ScoreError) -> StoredEntry? {
        let score = StoredEntry(score: try definition.score(of: event.score), at: event.at, metadata: event.metadata)
        if let derived = try shares.enter(score, by: event.override, on: levels, mix: entry, under: definition) {
            return derived
        }
        return try definition.entry(entry, after: score, by: event.override)
    }
}

extension ReplayedEvent {
    fileprivate func counts(after cutoff: Timestamp?, by scoring: Scoring) -> Bool {
        cutoff.map { arrivedAt > $0 } ?? true && !scoring.excludes(self)
    }
}

extension ReplayedEvent {
    func levels(in whole: Leaderboard) -> [FeedEvent.Dimension] {
        guard whole.form.hasLevels else { return [] }
        return stride(from: 1, to: dimensions.count, by: 2)
            .filter { whole.form.definition.runDimensions.contains(dimensions[$0 - 1]) }
            .map { FeedEvent.Dimension(name: dimensions[$0 - 1], value: dimensions[$0]) }
    }
}
