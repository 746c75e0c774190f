import Leaderboards
import RankTrees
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
        let board = Board(
            window: slot.window, season: slot.season, closesAt: slot.closesAt, rules: rules, members: members)
        board.copyEntries(of: allTime)
        setBoard(board, at: index)
        return board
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

extension Board {
    /// Copies another board's entries in their order, without metadata. This board must be empty.
    fileprivate func copyEntries(of other: Board) {
        var slot: UInt32 = 0
        other.ranking.forest.forEach(in: 0) { entry in
            let member = other.member(of: entry.slot)
            memberOfSlot[Int(slot)] = member
            slotOfMember[Int(member)] = slot
            ranking.forest.insert(slot, key: entry.key, in: 0)
            if rules.keepsTimes { updatedAt[Int(slot)] = other.updatedAt[Int(entry.slot)] }
            for column in 1..<max(rules.columns.count, 1) {
                further[furtherIndex(slot, column)] = other.further[other.furtherIndex(entry.slot, column)]
            }
            for (slice, source) in zip(slices, other.slices) {
                if let tree = source.forest.tree(of: entry.slot) { slice.forest.insert(slot, key: entry.key, in: tree) }
            }
            slot += 1
            return true
        }
        slotCount = slot
        latestTime = other.latestTime
        ranking.representAll(in: self)
        for slice in slices { slice.representAll(in: self) }
        for slot in 0..<slot { content += hash(of: slot) }
        for member in members.marks.keys.sorted() { setHidden(true, member) }
        members.size.entries += Int(slot)
        members.size.storedBytes += Int(slot) * rules.entryBytes
    }
}
