import Leaderboards
import ShardModel

/// What decides who wins what, as it was just before a change. It applies to the seasons that had ended by then.
struct SeasonTerms: FieldCoded {
    /// By the leaderboard's clock.
    let replacedAt: Timestamp
    let contest: Contest
    /// The levels that were retired, as `Contest.hash` gives them.
    let retired: [IDHash]

    static let layout = Layout(
        Self.init(replacedAt:contest:retired:), .time(\.replacedAt), .value(\.contest), .value(\.retired))

    /// Sorts by time.
    var key: [UInt8] { Note.formerTerms + withUnsafeBytes(of: replacedAt.milliseconds.bigEndian) { Array($0) } }

    func apply(to season: Season, of window: String) -> Bool { contest.end(of: season, window: window) <= replacedAt }

    func isRetired(_ level: LevelID, in whole: Leaderboard) -> Bool { retired.contains(contest.hash(level, in: whole)) }
}

extension Note {
    static let formerTerms = NoteKey<SeasonTerms>("%").bytes
}

extension Leaderboard {
    var hasFormerTerms: Bool { hasNotes && members.notes.contains(prefix: Note.formerTerms) }

    /// The oldest first.
    var formerTerms: some Collection<SeasonTerms> {
        members.notes.values(withPrefix: Note.formerTerms).lazy.map { Note.value(validated: $0) }
    }

    /// The terms under which a season ended. Nil while the present ones apply. They may be gone once it has closed.
    func formerTerms(of season: Season, window: String) -> SeasonTerms? {
        guard hasFormerTerms, members.notes[SeasonNote(window: window, season: season.id).backfill] == nil else {
            return nil
        }
        return formerTerms.first { $0.apply(to: season, of: window) }
    }

    /// The rules of a season that is open, or just closing.
    func contest(of season: Season, window: String) -> Contest {
        formerTerms(of: season, window: window)?.contest ?? form.definition.contest
    }

    func contest(of slot: SeasonSlot) -> Contest { contest(of: slot.season, window: slot.window) }

    /// Whether a season is over, but still takes late scores or waits for verdicts.
    func awaitsClosing(_ slot: SeasonSlot, at now: Timestamp) -> Bool {
        guard !slot.isClosed, !slot.isDraft, !isBackfill(slot) else { return false }
        return contest(of: slot).end(of: slot.season, window: slot.window) <= now
    }
}

extension Contest {
    /// Of the bare value in the dimension of the standings, which look their levels up by it.
    func hash(_ level: LevelID, in whole: Leaderboard) -> IDHash {
        IDHash(of: whole.form.definition.dimensions[level.dimension] == standings?.dimension ? level.value : level.note)
    }

    fileprivate func end(of season: Season, window: String) -> Timestamp {
        min(season.end ?? .never, earlyClosing(of: season, window: window) ?? .never)
    }
}

extension Leaderboard {
    /// Whether a time is in a season that had ended, but hasn't closed, when a level was retired.
    func stillCounts(_ level: LevelID, at instant: Timestamp) -> Bool {
        slots(at: instant).contains { slot in
            !slot.isClosed && !slot.isDraft
                && formerTerms(of: slot.season, window: slot.window)?.isRetired(level, in: self) == false
        }
    }
}
