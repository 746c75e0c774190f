import Leaderboards
import ShardModel

/// Decides a member's entries in the draft. Valid for one step.
///
/// The real entry is the truth. The history replaces it only where the rules differ, and only if the same scores
/// reproduce it under the real rules. Otherwise it is carried over.
struct Recount {
    /// A ranking that both sides have.
    struct Pair {
        let ranking: SeasonName?
        let isClosed: Bool
        let real: (board: Board, scoring: Scoring)
        let new: (board: Board, scoring: Scoring)
    }

    /// A ranking that a score counts in.
    struct Target {
        let ranking: SeasonName?
        /// Whether the score made the entry. Nil if the event doesn't say.
        var isFirst: Bool?
        var real: Scoring?
        let new: Scoring
        var own: (window: WindowDefinition, season: Season)?
    }

    struct Row {
        let ranking: SeasonName?
        var entry: StoredEntry?
        var order: UInt64 = 0
        /// The board whose order of arrival applies. Without one, `order` does.
        var model: Board?
        var own: (window: WindowDefinition, season: Season)?
    }

    struct Verdict {
        var rows: [Row] = []
        var carriedCount = 0
    }

    let leaderboard: Leaderboard
    /// Differs from `leaderboard` for a level. It has the replay's state, strikes and the players who are left out.
    let whole: Leaderboard
    let level: FeedEvent.Dimension?
    let draft: Draft
    let legacy: Leaderboard?
    /// All-time comes first.
    private var pairs: [Pair] = []
    private var indices: [SeasonName?: Int] = [:]
    private let scoring: Scoring
    private let rebuiltAt: [String: Timestamp]
    private let now: Timestamp

    init(
        _ leaderboard: Leaderboard, _ draft: Draft, legacy: Leaderboard?, at time: Timestamp,
        levelOf whole: Leaderboard? = nil
    ) {
        (self.whole, level) = (whole ?? leaderboard, whole == nil ? nil : leaderboard.rankedLevel)
        (self.leaderboard, self.draft, self.legacy) = (leaderboard, draft, legacy)
        (scoring, rebuiltAt, now) = (leaderboard.scoring, leaderboard.replays.rebuiltAt, leaderboard.time(at: time))
        let slots = Dictionary(leaderboard.seasons.map { ($0.name, $0) }) { $1 }
        for slot in leaderboard.seasons where slot.isDraft && !draft.rebuiltWindows.contains(slot.window.otherSide) {
            let real = slot.ranking.flatMap { slots[$0] }
            guard let new = slot.board, let board = slot.ranking == nil ? leaderboard.allTime : real?.board else {
                continue
            }
            let own = real.flatMap { leaderboard[$0.note.scoring] }
            indices[slot.ranking] = pairs.count
            pairs.append(
                Pair(
                    ranking: slot.ranking, isClosed: slot.isClosed, real: (board, own ?? scoring),
                    new: (new, leaderboard.scoring(of: slot))))
        }
    }

    /// A score stays in the seasons that it counted in. Its time decides only in windows that were built later.
    func targets(of score: ReplayedEvent) -> [Target] {
        var targets = [Target(ranking: nil, isFirst: score.isFirst, real: scoring, new: draft.scoring)]
        for (name, isFirst) in leaderboard.seasons(of: score, rebuiltAt: rebuiltAt) {
            guard let pair = indices[name].map({ pairs[$0] }) else { continue }
            targets.append(Target(ranking: name, isFirst: isFirst, real: pair.real.scoring, new: pair.new.scoring))
        }
        for window in draft.ownWindows {
            guard let season = leaderboard.draftSeason(of: window, for: score) else { continue }
            let name = SeasonName(window: window.name, id: season.id)
            targets.append(Target(ranking: name, new: draft.scoring, own: (window, season)))
        }
        // An event doesn't say whether it made a level's entry: see `PlayerTally.noteGaps`.
        for index in targets.indices where level != nil { targets[index].isFirst = true }
        return targets
    }

    /// Whether a ranking was over at a time, so that clearing a level left it alone.
    func wasSealed(_ target: Target, at time: Timestamp) -> Bool {
        if let own = target.own { return own.window.isFinal(own.season, at: time) }
        return target.ranking.map { whole.wasSealed($0, at: time) } ?? false
    }

    func verdict(on member: UInt32, _ tally: PlayerTally) -> Verdict {
        var verdict = Verdict()
        if tally.isLeftOut { return verdict }
        var isRanked = leaderboard.allTime.slot(of: member) != nil
        for pair in pairs(of: member, tally) {
            var row = row(of: member, in: pair, tally, carriedCount: &verdict.carriedCount)
            if pair.ranking == nil { isRanked = row.entry != nil } else if !isRanked, !pair.isClosed { row.entry = nil }
            if row.model == nil, keepsTieByName(of: member, in: pair, row.entry) { row.model = pair.real.board }
            let isDrafted = pair.new.board.slot(of: member) != nil
            // An entry that the real side left out keeps its groups, which may differ from those of its last score.
            if isDrafted, draft.state.isFilled, tally.regainsScores || pair.real.board.slot(of: member) == nil {
                row.entry?.values = []
            }
            if row.entry != nil || isDrafted { verdict.rows.append(row) }
        }
        if !draft.ownWindows.isEmpty { addOwnRows(of: member, tally, isRanked: isRanked, to: &verdict) }
        return verdict
    }

    /// Erased players have no names, so only the real order says on which side of them an unchanged score belongs.
    private func keepsTieByName(of member: UInt32, in pair: Pair, _ entry: StoredEntry?) -> Bool {
        let real = pair.real.board
        guard real.hasNamelessTies, pair.new.board.rules.tie == .member, let slot = real.slot(of: member) else {
            return false
        }
        return pair.new.scoring.rounded(real.storedEntry(at: slot).score) == entry?.score
    }

    /// In how many rankings a member is looked up, apart from their own.
    var lookupCount: Int { min(pairs.count, leaderboard.seasonsByMember?.crowded.count ?? .max) }

    /// Includes all in which a member has an entry or a score.
    private func pairs(of member: UInt32, _ tally: PlayerTally) -> [Pair] {
        if lookupCount == pairs.count { return pairs }
        var names = Set(tally.rankings.keys)
        names.insert(nil)
        for slot in leaderboard.slots(withEntryOf: member, includingClosed: true) { names.insert(slot.ranking) }
        return names.compactMap { indices[$0] }.sorted().map { pairs[$0] }
    }

    private func row(of member: UInt32, in pair: Pair, _ tally: PlayerTally, carriedCount: inout Int) -> Row {
        let real = pair.real.board.slot(of: member).map(pair.real.board.storedEntry)
        var row = Row(ranking: pair.ranking, entry: real, model: pair.real.board)
        if real == nil, tally.rankings[pair.ranking] == nil { return row }
        let counted = tally.rankings[pair.ranking] ?? PlayerTally.Ranking()
        let keepsEntries = pair.real.scoring.hasSameEntries(as: pair.new.scoring)
        if keepsEntries, !tally.regainsScores, !counted.isImported { return row }
        if !keepsEntries, !draft.state.isFilled, legacy == nil { row.model = nil }
        // A player leaves both sides at once, so an entry on either shows that they have stayed.
        if counted.mayHaveLeft, real == nil, !pair.isClosed || pair.new.board.slot(of: member) == nil { return row }
        guard counted.isImported || counted.accounts(for: real) else {
            guard let real else { return row }
            carriedCount += 1
            row.entry?.score = pair.new.scoring.rounded(real.score)
            row.order = pair.real.board.arrival(of: member) ?? 0
            return row
        }
        row.order = counted.order
        let keepsColumns = pair.real.scoring.definition.columns == pair.new.scoring.definition.columns
        if keepsColumns, !counted.isImported,
            counted.entry.map({ EntryState(score: $0.score, at: $0.at) }) == counted.witness
        {
            return row
        }
        row.entry = counted.entry
        if real != nil || !(pair.isClosed || counted.isImported) { row.entry?.values = real?.values ?? [] }
        return row
    }

    /// No real entry can vouch for a season of a new window, so the all-time entry does.
    private func addOwnRows(of member: UInt32, _ tally: PlayerTally, isRanked: Bool, to verdict: inout Verdict) {
        let real = leaderboard.allTime.slot(of: member).map(leaderboard.allTime.storedEntry)
        let allTime = tally.rankings[nil] ?? PlayerTally.Ranking()
        // The player was removed after the mark.
        if real == nil, allTime.witness != nil, !allTime.mayHaveLeft { return }
        var rows: [SeasonName: Row] = [:]
        for case (let name?, let counted) in tally.rankings where counted.own != nil {
            rows[name] = Row(ranking: name, entry: counted.entry, order: counted.order, own: counted.own)
        }
        if !draft.state.isAdopted, !allTime.accounts(for: real) || tally.rankings.isEmpty {
            verdict.carriedCount += carryOver(member, into: &rows)
        }
        for (name, var row) in rows.sorted(by: { ($0.key.window, $0.key.id) < ($1.key.window, $1.key.id) }) {
            if let own = row.own, !own.window.isFinal(own.season, at: now) {
                if isRanked { row.entry?.values = [] } else { row.entry = nil }
            }
            if row.entry != nil || leaderboard.draftIndex(of: name) != nil { verdict.rows.append(row) }
        }
    }

    /// Moves a rescheduled window's entries into the new seasons of their times, where the history has nothing.
    private func carryOver(_ member: UInt32, into rows: inout [SeasonName: Row]) -> Int {
        let known = Set(rows.keys)
        let slots = leaderboard.slots(withEntryOf: member, includingClosed: true)
        var count = 0
        for window in draft.ownWindows {
            for slot in slots where slot.window == window.name {
                guard let board = slot.board, var entry = board.slot(of: member).map(board.storedEntry),
                    let season = window.season(at: entry.at)
                else { continue }
                let name = SeasonName(window: window.name, id: season.id)
                if known.contains(name) { continue }
                entry.score = draft.scoring.rounded(entry.score)
                if let other = rows[name]?.entry { entry = merged(entry, other) }
                rows[name] = Row(
                    ranking: name, entry: entry, order: board.arrival(of: member) ?? 0, own: (window, season))
                count += 1
            }
        }
        return count
    }

    /// One entry for two, when their seasons become one.
    private func merged(_ entry: StoredEntry, _ other: StoredEntry) -> StoredEntry {
        var rules = draft.scoring.definition
        for index in rules.columns.indices where rules.columns[index].operator == .count {
            rules.columns[index].operator = .sum
        }
        let old = EntryState(score: other.score, at: other.at)
        guard let change = Scoring(rules, excluding: []).combine(entry.score, at: entry.at, by: nil, with: old) else {
            return other
        }
        var result = change.takesMetadata ? entry : other
        (result.score, result.at) = (change.state.score, change.state.at)
        return result
    }
}

extension PlayerTally.Ranking {
    fileprivate func accounts(for real: StoredEntry?) -> Bool { !lacksBeginning && witness?.score == real?.score }
}

extension Leaderboard {
    /// The real seasons that a past score counts in, and whether it made the entry there, if that is known.
    func seasons(of score: ReplayedEvent, rebuiltAt: [String: Timestamp]) -> [(name: SeasonName, isFirst: Bool?)] {
        let later = rebuiltAt.filter { score.arrivedAt <= $0.value }
        var found: [(name: SeasonName, isFirst: Bool?)] = []
        for placement in score.placements where !placement.isLate && later[placement.season.window] == nil {
            found.append((placement.season, placement.isFirst))
        }
        for window in later.keys.sorted() {
            guard let slot = index(ofSeasonAt: score.at, window: window).map({ seasons[$0] }) else { continue }
            if score.counts(in: slot.season, of: window) { found.append((slot.name, nil)) }
        }
        return found
    }
}
