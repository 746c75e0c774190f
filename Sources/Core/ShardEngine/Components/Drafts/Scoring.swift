import Leaderboards
import ShardModel

/// The rules by which one ranking follows from scores. A closed season that a replay has kept has its own, in a note.
struct Scoring: Hashable, FieldCoded {
    /// Only the tie rule and the columns, without bounds: those were checked when each score arrived.
    let definition: LeaderboardDefinition
    let exclusions: [Exclusion]

    /// Whether both make the same entries of any scores, in whichever order.
    func hasSameEntries(as other: Scoring) -> Bool {
        definition.columns == other.definition.columns && exclusions == other.exclusions
    }

    func excludes(_ score: ReplayedEvent) -> Bool { exclusions.contains { $0.covers(score) } }

    /// Nil if the score doesn't fit the columns, or a sum overflows. Such a score doesn't count.
    func combine(_ score: Score, at: Timestamp, by other: SubmissionTerms.Override?, with entry: EntryState?)
        -> EntryChange?
    {
        do {
            let score = try definition.score(of: score)
            guard let other, let entry else { return try definition.combine(score, at: at, with: entry) }
            return try definition.combine(score, at: at, with: entry, by: other)
        } catch {
            return nil
        }
    }

    /// An entry's score with the columns' decimals. One that has too many digits for them stays as it is.
    func rounded(_ score: Score) -> Score {
        guard definition.columns.contains(where: { $0.decimals != nil }) else { return score }
        var plain = definition
        for index in plain.columns.indices { plain.columns[index].operator = .latest }
        do { return try plain.score(of: score) } catch { return score }
    }

    static let layout = Layout(Self.init(definition:exclusions:), .value(\.definition), .value(\.exclusions))
}

extension Scoring {
    init(_ whole: LeaderboardDefinition, excluding exclusions: [Exclusion]) {
        var columns = whole.columns
        for index in columns.indices { (columns[index].minimum, columns[index].maximum) = (nil, nil) }
        definition = LeaderboardDefinition(columns: columns, tie: whole.tie)
        self.exclusions = exclusions
    }
}

/// The scores that one replay took out. They stay in the history, so later replays and strikes must skip them.
struct Exclusion: Hashable, FieldCoded {
    static let countMax = 100

    /// The real time of the adoption, after which scores count again.
    var arrivedBy = Timestamp.never
    var until: Timestamp?
    var builds: [String]
    /// Columns with only the bounds that the replay has set.
    var bounds: LeaderboardDefinition?

    func covers(_ score: ReplayedEvent) -> Bool {
        score.arrivedAt <= arrivedBy && (score.at > until ?? .never || refuses(score))
    }

    func refuses(_ score: ReplayedEvent) -> Bool {
        if let build = score.build, builds.contains(build) { return true }
        do { _ = try bounds?.score(of: score.score) } catch { return true }
        return false
    }

    static let layout = Layout(
        Self.init, .time(\.arrivedBy), .optionalTime(\.until), .texts(\.builds), .optional(\.bounds))
}

extension Exclusion {
    /// Nil if the plan leaves nothing out, apart from users.
    init?(_ plan: DraftPlan, from old: LeaderboardDefinition, to new: LeaderboardDefinition) {
        until = plan.until
        builds = new.contest.builds.refused.filter {
            plan.builds.contains($0) || !old.contest.builds.refused.contains($0)
        }
        var columns = new.columns
        for (index, column) in old.columns.enumerated() {
            if columns[index].minimum == column.minimum { columns[index].minimum = nil }
            if columns[index].maximum == column.maximum { columns[index].maximum = nil }
        }
        if columns.contains(where: { $0.minimum != nil || $0.maximum != nil }) {
            bounds = LeaderboardDefinition(columns: columns)
        }
        if until == nil, builds.isEmpty, bounds == nil { return nil }
    }
}

extension Leaderboard {
    /// The scoring of all rankings that have none of their own.
    var scoring: Scoring { Scoring(definition, excluding: replays.exclusions) }

    /// - Parameter slot: nil for all-time
    func scoring(of slot: SeasonSlot?) -> Scoring {
        slot.flatMap { specialScoring(window: $0.window, season: $0.season.id) } ?? scoring
    }

    /// The order of a season's board, if it has a scoring of its own.
    func specialRules(window: String, season: String) -> BoardRules? {
        guard let own = specialScoring(window: window, season: season) else { return nil }
        var definition = definition
        (definition.columns, definition.tie) = (own.definition.columns, own.definition.tie)
        return BoardRules(definition, limits: rules.limits)
    }

    private func specialScoring(window: String, season: String) -> Scoring? {
        guard hasNotes else { return nil }
        return self[SeasonNote(window: window, season: season).scoring] ?? (window.isDraftWindow ? draft?.scoring : nil)
    }

    /// The real time up to which adopted replays took a user's scores out.
    func excludedUntil(_ user: [UInt8]) -> Timestamp? {
        guard hasNotes else { return nil }
        if let time = draft?.state.adoptedAt, self[Note.leftOut(user)] != nil { return time }
        return self[Note.cutoff(of: user)]?.time
    }

    /// Whether a replay has left a closed season under its former rules.
    func hasOwnScoring(_ slot: SeasonSlot) -> Bool { members.notes[slot.note.scoring.bytes] != nil }
}
