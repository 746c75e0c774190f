import Leaderboards
import ShardModel

/// Findings that closings in a row share, so that only the first one looks at all seasons.
///
/// Valid for one leaderboard and one record, while nothing but closings changes them.
struct ClosingSeries {
    /// The windows whose surplus seasons have all been dropped, or have to stay.
    fileprivate var trimmedWindows: Set<String> = []
    /// The sealed seasons that are only on disk. Nil until one of them is dropped.
    fileprivate var onDisk: (metadataBytes: Int, entryCount: Int)?

    /// The bytes of metadata that go with a sealed season. What one on disk has isn't known without reading it, so
    /// each counts by its entries.
    fileprivate mutating func takeMetadataBytes(of slot: Leaderboard.SeasonSlot, in leaderboard: Leaderboard) -> Int {
        if let board = slot.board { return board.metadataByteCount }
        let all = onDisk ?? leaderboard.measureSeasonsOnDisk()
        let bytes = all.entryCount == 0 ? 0 : all.metadataBytes * slot.entryCount / all.entryCount
        onDisk = (all.metadataBytes - bytes, all.entryCount - slot.entryCount)
        return bytes
    }
}

extension Shard {
    /// Removes the sealed seasons of a window that are too many, the oldest first, and returns their names. One that a
    /// result needs stays. Those that the record has no room for go with the next closing.
    func dropSeasons(
        after closed: Leaderboard.SeasonSlot, of leaderboard: Leaderboard, _ series: inout ClosingSeries,
        into record: inout RecordBuilder
    ) -> [SeasonName] {
        guard let kept = leaderboard.seasonsKept(of: closed.window) else { return [] }
        let isSnapshot = leaderboard.showsAllTime(closed.window)
        if isSnapshot { series.onDisk = nil }
        let isFirst = series.trimmedWindows.insert(closed.window).inserted
        var dropped: [SeasonName] = []
        // A level has no results of its own.
        var holder = leaderboard
        if leaderboard.kind.isLevel, let number = numbers[whole(of: leaderboard.key)],
            case .resident(let owner)? = leaderboards[number]
        {
            holder = owner
        }
        for slot in leaderboard.surplus(after: closed, keeping: kept, includingEarlier: isFirst)
        where record.hasSpareRoom && !Components.needs(slot, of: leaderboard, whole: holder, at: record.time) {
            Components.willDrop(slot, of: leaderboard, in: self, into: &record)
            startCleanupIfLarge(of: leaderboard, into: &record)
            var operation = DropSeasonOperation(
                leaderboard: leaderboard.number, window: slot.window, season: slot.season.id)
            if !isSnapshot { operation.metadataBytes = series.takeMetadataBytes(of: slot, in: leaderboard) }
            let cause = EventCause(
                .dropping, in: leaderboard, number: slot.closesAt.milliseconds, name: slot.name.encoded)
            let outer = setCause(cause, &record)
            if apply(log(operation, into: &record)) { dropped.append(slot.name) }
            setCause(outer, &record)
        }
        return dropped
    }

    /// False if there is no such sealed season.
    func apply(_ operation: DropSeasonOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        guard let index = leaderboard.index(ofSeason: operation.season, window: operation.window),
            leaderboard.seasons[index].isClosed
        else { return false }
        leaderboard.dropSeason(at: index, metadataBytes: operation.metadataBytes ?? 0)
        changed(leaderboard)
        return true
    }
}

extension Leaderboard {
    /// The sealed seasons of a window but the latest ones, by start.
    ///
    /// - Parameter includingEarlier: false for only the one that this closing has added
    fileprivate func surplus(after closed: SeasonSlot, keeping kept: Int, includingEarlier: Bool) -> [SeasonSlot] {
        let surplus = closedCells(of: closed.window).dropLast(kept)
        let cells = seasonSlots.cells
        guard !includingEarlier, let last = surplus.last,
            let own = index(ofSeason: closed.season.id, window: closed.window).map(seasonSlots.cell)
        else { return surplus.map { cells[$0] } }
        // It is too old itself, or has displaced the oldest of those that were kept.
        return [cells[(closed.season.start, own) < (cells[last].season.start, last) ? own : last]]
    }

    fileprivate func measureSeasonsOnDisk() -> (metadataBytes: Int, entryCount: Int) {
        let entryCount = seasons.reduce(0) { $0 + (!$1.isDraft && $1.board == nil ? $1.entryCount : 0) }
        return (members.size.storedBytes - measureSize().storedBytes, entryCount)
    }
}
