import Leaderboards
import ShardModel

extension String {
    var isDraftWindow: Bool { utf8.first == 1 }

    /// A window's name in the draft, and the reverse. The all-time ranking has the empty name.
    var otherSide: String { isDraftWindow ? String(dropFirst()) : "\u{1}" + self }
}

extension Leaderboard.SeasonSlot {
    var isDraft: Bool { window.isDraftWindow }

    /// The real ranking that the slot has or stands for. Nil for all-time.
    var ranking: SeasonName? {
        if !isDraft { return name }
        return window.utf8.count == 1 ? nil : SeasonName(window: window.otherSide, id: season.id)
    }
}

extension Leaderboard {
    /// Whether some levels may still have the rankings from before an exchange.
    var hasLaggingLevels: Bool { form.hasParts && hasNotes && members.notes.contains(prefix: Note.laggingLevels) }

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

extension SeasonName {
    /// The draft's name for a real ranking, and the reverse.
    var counterpart: SeasonName { SeasonName(window: window.otherSide, id: id) }
}
