import Leaderboards
import ShardModel

/// A second set of boards in a leaderboard, for the rankings that a replay changes (docs/internals/players.md).
///
/// They are season slots under window names that no client can write. So they share members, bans and notes with the
/// real boards, and are stored, moved and cleared of removed members by the same code.
/// Invariant: outside `rebuiltWindows`, each has a real counterpart, and is sealed exactly if that is.
final class Draft {
    /// How many rankings a fill may create.
    static let rankingCountMax = 4000
    /// The slot of the all-time board.
    static let allTime = SeasonName(window: "".otherSide, id: Season.allTime.id)

    let state: DraftState
    let scoring: Scoring
    /// Windows whose seasons differ between both sides, and this side's definitions of them.
    let rebuiltWindows: Set<String>
    let ownWindows: [WindowDefinition]

    // Only the shard's owner has the rest.
    var fill: DraftFill?
    /// Keeps the leaderboard and its sealed seasons in memory.
    var isInUse = false { didSet { if !isInUse { hasLevelsInMemory = false } } }
    var hasLevelsInMemory = false
    /// What exchanging the levels adds to the project's holdings.
    var levelGrowth = Holdings()
    var levelsMeasuredAt = Timestamp(milliseconds: 0)
    /// The next member of an older version's draft to be imported.
    var nextImported: UInt32 = 0

    init(_ state: DraftState) {
        self.state = state
        scoring = Scoring(state.rules, excluding: state.exclusions)
        let rebuilt = state.base.windowsRebuilt(by: state.rules)
        rebuiltWindows = rebuilt
        ownWindows = state.rules.windows.filter { rebuilt.contains($0.name) }
    }

    /// Call this when another node has written to the leaderboard, since a fill must see every score.
    func abandonFill() { (fill, isInUse) = (nil, false) }

    /// The draft's name for a real ranking.
    static func name(of ranking: SeasonName?) -> SeasonName { ranking?.counterpart ?? allTime }
}

extension Leaderboard {
    /// The season in which a score counts in one of the draft's own windows, whether it has a slot or not.
    func draftSeason(of window: WindowDefinition, for score: ReplayedEvent) -> Season? {
        let name = window.name.otherSide
        let season =
            index(ofSeasonAt: score.at, window: name).map { seasons[$0].season }
            ?? unopenedSeason(of: window, storedAs: name, at: score.at)
        return season.flatMap { score.counts(in: $0, of: window.name) ? $0 : nil }
    }

    /// The other side of a replay, as the notes describe it.
    var draft: Draft? {
        get { states.draft }
        set { states.draft = newValue }
    }

    /// Whether some levels may still have the rankings from before an exchange.
    var hasLaggingLevels: Bool { form.hasLevels && hasNotes && members.notes.contains(prefix: Note.laggingLevels) }

    func draftIndex(of ranking: SeasonName?) -> Int? {
        let name = Draft.name(of: ranking)
        return index(ofSeason: name.id, window: name.window)
    }

    /// The slot whose dates and notes apply to one that may be the draft's.
    func original(of slot: SeasonSlot) -> SeasonSlot {
        guard let draft, slot.isDraft, let name = slot.ranking, !draft.rebuiltWindows.contains(name.window),
            let index = index(ofSeason: name.id, window: name.window)
        else { return slot }
        return seasons[index]
    }

    /// The slots on both sides that an exchange replaces.
    var exchangedSlots: [SeasonSlot] {
        guard let draft else { return [] }
        let drafted = Set(seasons.lazy.filter(\.isDraft).map(\.ranking))
        return seasons.filter { drafted.contains($0.ranking) || draft.rebuiltWindows.contains($0.window) }
    }
}

extension ReplayedEvent {
    /// Whether it counts in a season that contains its time, but may not have existed when it arrived.
    func counts(in season: Season, of window: String) -> Bool {
        season.contains(deviceAt ?? at)
            && !placements.contains { $0.isLate && $0.season == SeasonName(window: window, id: season.id) }
    }
}
