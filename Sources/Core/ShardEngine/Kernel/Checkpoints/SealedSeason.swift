import Leaderboards
import RankTrees

extension Shard {
    /// A sealed season to be loaded; nil if it's in memory.
    package func season(_ season: String, of window: String, leaderboard number: UInt32) -> SealedSeason? {
        guard case .resident(let leaderboard)? = leaderboards[number],
            let index = leaderboard.index(ofSeason: season, window: window), leaderboard.seasons[index].board == nil
        else { return nil }
        return SealedSeason(leaderboard: leaderboard, slot: leaderboard.seasons[index])
    }

    /// Adds the checked board of a sealed season, unless its leaderboard has been deleted or evicted.
    package func install(_ season: SealedSeason) {
        guard case .resident(let leaderboard)? = leaderboards[season.leaderboard.number],
            leaderboard === season.leaderboard,
            let index = leaderboard.index(ofSeason: season.slot.season.id, window: season.slot.window),
            // It may have been rewritten in the meantime.
            leaderboard.seasons[index].chunks == season.slot.chunks
        else { return }
        // Empty seasons of both sides of a replay have the same chunks.
        if leaderboard.seasons[index].board != nil { return }
        leaderboard.setSealedBoard(season.restoration.board, at: index)
        leaderboard.enlist()
    }
}

extension Leaderboard {
    /// Takes a board from disk, without those who were removed or hidden since.
    func setSealedBoard(_ board: Board, at index: Int) {
        for member in board.candidates(among: members.withdrawn) { board.leaveOut(member) }
        hideMarked(in: board)
        setBoard(board, at: index)
    }
}

/// The board of a sealed season while it's being loaded: created by the shard, read by a loader on any thread, then
/// checked in slices by the shard, because that needs the members.
///
/// Sendable because reading accesses only the new board.
package struct SealedSeason: @unchecked Sendable {
    let leaderboard: Leaderboard
    /// Keeps the leaderboard from being folded, because the board refers to its members.
    private let members: Members
    let slot: Leaderboard.SeasonSlot
    let restoration: BoardRestoration

    init(leaderboard: Leaderboard, slot: Leaderboard.SeasonSlot) {
        self.leaderboard = leaderboard
        members = leaderboard.members
        self.slot = slot
        restoration = BoardRestoration(
            leaderboard.emptyBoard(for: slot), slot.storedBoard, members: members.table.slotCapacity)
    }

    /// Checks about `slotsMax` more entries. True when all are done.
    package func check(slotsMax: Int = .max) throws(LoadError) -> Bool {
        try restoration.check(slotsMax: slotsMax, leaderboard.members)
    }
}
