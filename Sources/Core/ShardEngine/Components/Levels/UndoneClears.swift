import Leaderboards
import ShardModel

/// A level's clear that was undone. It still holds for the seasons that the undo came too late for.
struct UndoneClear: FieldCoded {
    let clear: StoredLevel.Clear
    /// Only its times are used.
    let undo: StoredLevel.Clear
    /// The seasons that had ended by the undo, and were waiting for their results.
    let waiting: [SeasonName]

    static let layout = Layout(Self.init, .value(\.clear), .value(\.undo), .value(\.waiting))
}

extension Levels {
    func remember(
        undone clears: [StoredLevel.Clear], of id: LevelID, missing waiting: [SeasonName], in whole: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        let undo = StoredLevel.Clear(arrivedBy: record.time, at: whole.time(at: record.time), request: nil)
        let new = clears.map { UndoneClear(clear: $0, undo: undo, waiting: waiting) }
        let all = Array((whole.undoneClears(of: id) + new).suffix(StoredLevel.clearCountMax))
        shard.setNote(id.undoneNote, all.encoded, in: whole, &record)
    }
}

extension Leaderboard {
    var hasUndoneClears: Bool { form.hasLevels && hasNotes && members.notes.contains(prefix: Note.undoneClears) }

    /// The latest last.
    func undoneClears(of id: LevelID) -> [UndoneClear] { members.notes.decoded(id.undoneNote) ?? [] }

    func undoneClears(of levels: some Sequence<FeedEvent.Dimension>) -> [UndoneClear] {
        guard hasUndoneClears else { return [] }
        return levels.flatMap { level in
            form.dimension(named: level.name.utf8).map {
                undoneClears(of: LevelID(dimension: $0, value: Array(level.value.utf8)))
            } ?? []
        }
    }

    /// Whether a clear took a score out of a season, and its undo didn't bring it back there.
    func undoMissed(_ season: SeasonName?, ofRunOn levels: [FeedEvent.Dimension], receivedAt: Timestamp) -> Bool {
        guard let season else { return false }
        return undoneClears(of: levels).contains { each in
            receivedAt <= each.clear.arrivedBy && !wasSealed(season, at: each.clear.at)
                && (wasSealed(season, at: each.undo.at) || each.waiting.contains(season))
        }
    }
}
