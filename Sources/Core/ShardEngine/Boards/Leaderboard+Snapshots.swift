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
        let (keepsTimes, furtherColumns) = (rules.keepsTimes, 1..<max(rules.columns.count, 1))
        ranking.copyTrees(of: other.ranking) { source in
            let (slot, member) = (slotCount, other.member(of: source))
            slotCount += 1
            memberOfSlot[Int(slot)] = member
            slotOfMember[Int(member)] = slot
            if keepsTimes { updatedAt[Int(slot)] = other.updatedAt[Int(source)] }
            for column in furtherColumns {
                further[furtherIndex(slot, column)] = other.further[other.furtherIndex(source, column)]
            }
            return slot
        }
        for (slice, source) in zip(slices, other.slices) {
            slice.copyTrees(of: source) { slotOfMember[Int(other.member(of: $0))] }
        }
        latestTime = other.latestTime
        ranking.representAll(in: self)
        for slice in slices { slice.representAll(in: self) }
        if other.metadata.isEmpty {
            content = other.content
        } else {
            for slot in 0..<slotCount { content += hash(of: slot) }
        }
        for member in members.marks.keys.sorted() { setHidden(true, member) }
        members.size.entries += count
        members.size.storedBytes += count * rules.entryBytes
    }
}

extension Ranking {
    /// Builds each tree from its sorted entries, which is many times faster than inserting them.
    fileprivate func copyTrees(of other: Ranking, slot: (_ source: UInt32) -> UInt32) {
        for tree in 0..<UInt32(other.forest.treeCount) {
            let count = other.forest.count(in: tree)
            guard count > 0 else { continue }
            withUnsafeTemporaryAllocation(of: UInt64.self, capacity: count) { keys in
                withUnsafeTemporaryAllocation(of: UInt32.self, capacity: count) { slots in
                    other.forest.copyEntries(at: 0..<count, in: tree, keys: keys, slots: slots)
                    for index in 0..<count { slots[index] = slot(slots[index]) }
                    forest.append(
                        keys: UnsafeBufferPointer(rebasing: keys[..<count]),
                        slots: UnsafeBufferPointer(rebasing: slots[..<count]), to: tree)
                }
            }
        }
    }
}
