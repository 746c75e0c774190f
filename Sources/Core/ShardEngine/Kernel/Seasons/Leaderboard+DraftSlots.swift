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

extension SeasonName {
    /// The draft's name for a real ranking, and the reverse.
    var counterpart: SeasonName { SeasonName(window: window.otherSide, id: id) }
}
