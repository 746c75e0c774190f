import Leaderboards
import ShardModel

// Windows of snapshots: each season shows the all-time ranking as it was at the season's end.
//
// The first score in such a season opens it, with an empty board. Before the first change after its end, and soon after
// the end in any case, the season gets a copy of the all-time board and is sealed like any other. A season without
// scores has no snapshot, because the one before shows the same ranking.
extension Leaderboard {
    /// Whether the window has snapshots instead of rankings of its own.
    func showsAllTime(_ window: String) -> Bool {
        form.hasSnapshots && definition.windows.contains { $0.name == window && $0.snapshotsKept != nil }
    }

    /// Gives an open season of snapshots its entries. Returns nil for any other season.
    func takeSnapshot(for slot: SeasonSlot) -> Board? {
        guard showsAllTime(slot.window), let index = index(ofSeason: slot.season.id, window: slot.window) else {
            return nil
        }
        let copy = currentCopy(for: slot) ?? startCopy(for: slot)
        allTime.copies[slot.window] = nil
        while !copy.isComplete { copy.advance(from: allTime) }
        let board = copy.board
        board.end(slot.season, closesAt: slot.closesAt)
        members.size.entries += board.count
        members.size.storedBytes += board.count * rules.entryBytes
        setBoard(board, at: index)
        return board
    }

    /// The copy that was begun for a snapshot, unless something that it has read has changed.
    func currentCopy(for slot: SeasonSlot) -> BoardCopy? {
        allTime.copies[slot.window].flatMap { $0.board.rules === rules && $0.matches(allTime) ? $0 : nil }
    }

    func startCopy(for slot: SeasonSlot) -> BoardCopy {
        let board = Board(
            window: slot.window, season: slot.season, closesAt: slot.closesAt, rules: rules, members: members)
        let copy = BoardCopy(of: allTime, into: board)
        if let outdated = allTime.copies.updateValue(copy, forKey: slot.window) { Allocator.free(outdated) }
        return copy
    }

    /// Whether the selected season hasn't ended, so that the all-time ranking itself is asked for.
    func isRunning(_ selector: BoardSelector, now: Timestamp) throws(Refusal) -> Bool {
        guard let season = try season(of: selector, now: now) else { return false }
        return season.end.map { now < $0 } ?? true
    }

    /// The snapshot that shows how the ranking was at the end of the selected season. Nil if it is older than the first
    /// one, or if the season hasn't ended.
    func indexOfSnapshot(_ selector: BoardSelector, now: Timestamp) throws(Refusal) -> Int? {
        guard let wanted = try season(of: selector, now: now), try !isRunning(selector, now: now) else { return nil }
        return seasons.indices.filter {
            seasons[$0].window == selector.window && seasons[$0].isClosed && seasons[$0].season.start <= wanted.start
        }.max { seasons[$0].season.start < seasons[$1].season.start }
    }
}
