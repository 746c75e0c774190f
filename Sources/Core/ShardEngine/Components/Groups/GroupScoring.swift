import Leaderboards
import ShardModel

/// How the groups of one dimension are ranked. A season keeps what applied when it ended.
struct GroupScoring: Equatable, FieldCoded {
    var rule: GroupRule
    /// False for seasons that closed under an older log revision.
    var ranksIncompleteLast = true

    static let layout = Layout(Self.init, .value(\.rule), .flag(\.ranksIncompleteLast))
}

extension Leaderboard {
    /// A rule that was added after a season ended applies as it is now.
    ///
    /// - Parameters:
    ///   - dimension: nil for that of the first rule
    ///   - slot: nil for all-time, and for a season without scores
    func groupScoring(by dimension: String?, in slot: SeasonSlot?) -> GroupScoring? {
        var scorings = form.definition.contest.groupScorings
        if let slot, slot.isClosed {
            // The past seasons of a window that a replay built never closed under any rules.
            let isRebuilt = replays.rebuiltAt[slot.window] != nil
            scorings = (self[slot.note.groupScorings] ?? (isRebuilt ? [] : earlyScorings)) + scorings
        } else if let slot, let terms = formerTerms(of: slot.season, window: slot.window) {
            scorings = terms.contest.groupScorings + scorings
        }
        return scorings.first { $0.rule.dimension == dimension ?? $0.rule.dimension }
    }

    /// For closed seasons without their own.
    fileprivate var earlyScorings: [GroupScoring] {
        self[Note.earlyGroupScorings]
            ?? form.definition.contest.groups.map { GroupScoring(rule: $0, ranksIncompleteLast: false) }
    }
}

extension Contest {
    fileprivate var groupScorings: [GroupScoring] { groups.map { GroupScoring(rule: $0) } }
}

extension Groups {
    /// Stores the rules for groups with a season that closes.
    func fixGroupRules(
        _ contest: Contest, of slot: Leaderboard.SeasonSlot, in leaderboard: Leaderboard,
        into record: inout RecordBuilder
    ) {
        let scorings = contest.groupScorings
        guard !leaderboard.kind.isLevel, scorings != leaderboard.earlyScorings else { return }
        shard.note(slot.note.groupScorings, scorings, in: leaderboard, &record)
    }

    /// Before the rules for groups first change, stores them once for all the seasons that closed without a note.
    func keepGroupRules(
        of leaderboard: Leaderboard, before definition: LeaderboardDefinition, into record: inout RecordBuilder
    ) {
        guard leaderboard.definition.contest.groups != definition.contest.groups,
            leaderboard[Note.earlyGroupScorings] == nil, leaderboard.seasons.contains(where: \.isClosed)
        else { return }
        shard.note(Note.earlyGroupScorings, leaderboard.earlyScorings, in: leaderboard, &record)
    }
}

extension Note {
    /// The rules for groups of the closed seasons that have none of their own.
    static let earlyGroupScorings = NoteKey<[GroupScoring]>("W")
}

extension SeasonNote {
    /// The rules for groups when the season ended.
    var groupScorings: NoteKey<[GroupScoring]> { NoteKey(in: prefix, "W") }
    /// An empty note: entries stay in their groups from the season's end on.
    var groupLock: [UInt8] { NoteKey<Never>(in: prefix, "g").bytes }
}
