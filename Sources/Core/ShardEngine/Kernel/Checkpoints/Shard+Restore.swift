package import Leaderboards
package import RankTrees
import ShardModel

extension Shard {
    /// Restores a shard from a checkpoint, with all leaderboards still on disk.
    package convenience init(
        id: ShardID, _ manifest: ShardManifest, settings: ShardSettings = ShardSettings(),
        limits: RankForest.Limits = .full
    ) throws(ReplayError) {
        self.init(id: id, settings: settings, limits: limits)
        time = manifest.time
        nextNumber = manifest.nextNumber
        checkpoints.nextSerial = manifest.nextSerial
        checkpoints.retiredByLast = manifest.retired
        for stored in manifest.leaderboards {
            leaderboards[stored.number] = .stored(stored)
            numbers.insert(stored.key, stored.kind, number: stored.number)
            if stored.reviews != nil { reviews.listAsReviewed(stored.key) }
            if stored.runBacklog != nil { runs.updateList(stored.key, hasBacklog: true) }
            deadlines[stored.number] = stored.deadline
            let account = usage.account(of: stored.key.project)
            account.count(stored.kind)
            if stored.kind.policy.counted != .nothing { account.count(stored.size, insteadOf: LeaderboardSize()) }
        }
        bookkeeping.storedCount = manifest.leaderboards.count
        if !manifest.hasUsage { usage.countedSince = manifest.number }
        try manifest.tables.withBytes { bytes throws(ReplayError) in
            var reader = ByteReader(bytes)
            for table in tables where table.section.version <= manifest.version {
                do { try table.read(from: &reader, of: manifest) } catch { throw ReplayError(error) }
            }
        }
    }

    /// Finds the Redis keys among the stored keys that are named like parts, which takes their definitions. Call this
    /// before serving a restored shard. An unreadable key is identified when it's loaded.
    package func identifyParts<Failure>(definition: (StoredLeaderboard) throws(Failure) -> LeaderboardDefinition?)
        throws(Failure)
    {
        for case .stored(let stored) in leaderboards.values where stored.kind.isPart && stored.kind.mayBeClientKey {
            if let definition = try definition(stored) { identify(stored, as: KeyKind(stored.key, definition)) }
        }
    }

    private func identify(_ stored: StoredLeaderboard, as kind: KeyKind) {
        guard stored.kind.isPart, !kind.isPart else { return }
        var stored = stored
        stored.kind = .clientKey
        leaderboards[stored.number] = .stored(stored)
        numbers.insert(stored.key, kind, number: stored.number)
        usage.account(of: stored.key.project).count(kind)
    }

    /// Pieces with this serial or a higher one may be left over from an unfinished checkpoint.
    package var firstUnusedSerial: UInt64 { checkpoints.nextSerial }

    /// Adds a loaded leaderboard to the shard, unless it's already there.
    package func install(_ loaded: LoadedLeaderboard) {
        let number = loaded.leaderboard.number
        guard case .stored(let stored)? = leaderboards[number], stored.manifest == loaded.manifest else { return }
        identify(stored, as: loaded.leaderboard.kind)
        loaded.leaderboard.lastUse = time
        loaded.leaderboard.countedSize = stored.size
        loaded.leaderboard.join(usage.account(of: stored.key.project))
        loaded.leaderboard.followBans()
        reviews.returnChecker(to: loaded.leaderboard)
        loaded.leaderboard.settle()
        leaderboards[number] = .resident(loaded.leaderboard)
        bookkeeping.storedCount -= 1
        dimensionValues.noteChange(of: loaded.leaderboard, isLoaded: true)
        if loaded.leaderboard.hasNotes { mayHaveNotes = true }
        largeSnapshots.watch(loaded.leaderboard)
    }

    /// Whether a piece is still only on disk. It may have been loaded or deleted in the meantime.
    package func isMissing(_ piece: MissingPiece) -> Bool {
        switch piece {
        case .leaderboard(let stored): return leaderboards[stored.number]?.stored == stored
        case .season(let number, let window, let id): return season(id, of: window, leaderboard: number) != nil
        case .standings(let number): return overall.hasTables(number)
        case .snapshot: return largeSnapshots.isUncopied(piece)
        case .requests(let lookup): return idempotencyKeys.isCurrent(lookup)
        case .hold(let number, let user):
            guard case .resident(let leaderboard)? = leaderboards[number] else { return false }
            return leaderboard.isHeld(user)
        }
    }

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
