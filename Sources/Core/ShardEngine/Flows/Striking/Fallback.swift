import Leaderboards
import ShardModel

/// Computes a player's entry in one ranking after one score is struck or restored.
///
/// The history is only evidence. Its scores are combined again if they reproduce the current entry. Otherwise the one
/// score is taken out of the entry or added to it, as far as the operators allow.
struct Fallback {
    let definition: LeaderboardDefinition
    let current: StoredEntry?
    let target: RecordedScore
    /// The ids of the player's struck scores before this change.
    let struck: Set<String>
    /// Set if the ranking mixes its levels.
    var mixOf: Leaderboard?

    struct Outcome {
        var entry: StoredEntry?
        var warning: StrikeWarning?
        /// The id of the score whose metadata and attachment the entry has, if that is known.
        var source: String?
        /// Whether the entry came from the score that is being struck. An identical one may take its place.
        var losesSource = false
    }

    private var isStriking: Bool { !struck.contains(target.id) }
    private var struckAfter: Set<String> { struck.symmetricDifference([target.id]) }

    /// Combines scores again. Nil if they don't reproduce the current entry.
    ///
    /// - Parameter base: the entry before them, of which only the score is certain
    func recompute(_ scores: some Collection<RecordedScore>, from base: StoredEntry? = nil) throws(ScoreError)
        -> Outcome?
    {
        let before: Outcome
        // An overflow shows that these aren't the scores that made the entry.
        do { before = try fold(scores, from: base, without: struck) } catch { return nil }
        guard before.entry?.score == current?.score, base != nil || before.entry?.at == current?.at else { return nil }
        let after = try fold(scores, from: base, without: struckAfter)
        var outcome = after.entry == before.entry ? Outcome(entry: current) : after
        outcome.losesSource = before.source == target.id
        return outcome
    }

    /// Changes the current entry by the target alone. `scores` are those that are known to have counted.
    func adjust(knowing scores: [RecordedScore]) throws(ScoreError) -> Outcome {
        // With another operator in between, the order of scores matters.
        let hasOverride = scores.drop { $0.id != target.id }.contains { $0.override != nil }
        guard let current else {
            let wasRemoved = scores.contains { !struck.contains($0.id) }
            return wasRemoved ? Outcome() : try fold([target], from: nil, without: [])
        }
        guard isStriking else {
            let entry = try fold([target], from: current, without: []).entry
            return Outcome(entry: entry, warning: hasOverride ? .missingScores : nil)
        }
        let rest = try fold(scores, from: nil, without: struckAfter).entry
        var outcome =
            hasOverride ? Outcome(entry: rest, warning: .missingScores) : try takeOut(of: current, leaving: rest)
        // An overflow shows that these aren't the scores that made the entry.
        let source = (try? fold(scores, from: nil, without: struck))?.source
        outcome.losesSource = source == target.id && current.at == target.at
        return outcome
    }

    /// - Parameter rest: the entry that the other known scores give
    private func takeOut(of current: StoredEntry, leaving rest: StoredEntry?) throws(ScoreError) -> Outcome {
        var (entry, warning) = (current, StrikeWarning?.none)
        let columns = definition.columns
        let isEqual = { (index: Int) in current.score[index] == target.score[index] }
        let isBestRun = columns.indices.allSatisfy { columns[$0].operator != .best || isEqual($0) }
        for (index, column) in columns.enumerated() {
            switch column.operator {
            case .sum, .count:
                entry.score[index] = try difference(in: index, of: current.score)
                // A huge double has rounded away the digits of the other scores.
                if case .decimal(let left) = entry.score.value(index),
                    case .decimal(let taken) = target.score.value(index),
                    column.decimals == nil, taken.magnitude > max(left.magnitude, 1) * 0x1p20
                {
                    warning = .missingScores
                }
            case .best where !isBestRun, .latest where current.at != target.at: continue
            case .best, .latest, .min, .max:
                guard isEqual(index) else { continue }
                guard let rest else { return Outcome(warning: .missingScores) }
                (entry.score[index], warning) = (rest.score[index], .missingScores)
            }
        }
        // A zero changes no sum, so an entry with its time is one that it has created.
        if rest == nil, current.at == target.at, current.score == target.score, entry.score == current.score {
            return Outcome()
        }
        if current.at == target.at, entry.score != current.score {
            (entry.at, entry.metadata) = (rest?.at ?? current.at, rest?.metadata ?? [])
            warning = warning ?? .estimatedTime
        }
        return Outcome(entry: entry, warning: warning)
    }

    /// Adds the negated value, so that a column's fixed decimals apply.
    private func difference(in index: Int, of total: Score) throws(ScoreError) -> UInt64 {
        var adding = definition
        adding.columns = [definition.columns[index]]
        adding.columns[0].operator = .sum
        let negated: Column.Value
        switch target.score.value(index) {
        case .integer(.min): throw .overflow(column: index)
        case .integer(let value): negated = .integer(-value)
        case .decimal(let value): negated = .decimal(-value)
        }
        return try adding.combine(Score([negated]), with: Score([total.value(index)]))[0]
    }

    private func fold(_ scores: some Collection<RecordedScore>, from base: StoredEntry?, without struck: Set<String>)
        throws(ScoreError) -> Outcome
    {
        var outcome = Outcome(entry: base, warning: base == nil ? nil : .estimatedTime)
        var levels = LevelEntries()
        let hasCorrection = scores.contains { $0.override == .setOnLevel }
        for score in scores where !struck.contains(score.id) {
            if hasCorrection, let mixOf,
                let derived = try levels.enter(
                    StoredEntry(score: score.score, at: score.at, metadata: score.metadata), by: score.override,
                    on: mixOf.inOrder(score.runDimensions ?? []), mix: outcome.entry, under: definition)
            {
                if derived != outcome.entry { outcome.source = derived.at == score.at ? score.id : nil }
                outcome.entry = derived
                continue
            }
            let state = outcome.entry.map { EntryState(score: $0.score, at: $0.at) }
            let change = try definition.combine(score, with: state)
            guard change.isAccepted else { continue }
            // A score without metadata clears the entry's.
            let metadata = change.takesMetadata ? score.metadata : outcome.entry?.metadata ?? []
            outcome.entry = StoredEntry(score: change.state.score, at: change.state.at, metadata: metadata)
            if change.takesMetadata { (outcome.warning, outcome.source) = (nil, score.id) }
        }
        return outcome
    }
}

extension LeaderboardDefinition {
    func combine(_ score: RecordedScore, with current: EntryState?) throws(ScoreError) -> EntryChange {
        guard let current, let other = score.override else {
            return try combine(score.score, at: score.at, with: current)
        }
        return try combine(score.score, at: score.at, with: current, by: other)
    }
}
