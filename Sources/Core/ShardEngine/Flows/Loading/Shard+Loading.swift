import Leaderboards

extension Shard {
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
        if loaded.leaderboard.hasNotes {
            mayHaveNotes = true
            // Checkpoints of 0.3.0 don't say which results are held.
            results.watch(stored.key)
        }
        largeSnapshots.watch(loaded.leaderboard)
    }

    /// Whether a piece is still only on disk. It may have been loaded or deleted in the meantime.
    package func isMissing(_ piece: MissingPiece) -> Bool {
        switch piece {
        case .leaderboard(let stored): return leaderboards[stored.number]?.stored == stored
        case .season(let number, let window, let id): return season(id, of: window, leaderboard: number) != nil
        case .standings(let number): return overall.hasTables(number)
        case .snapshot: return largeSnapshots.isUncopied(piece)
        case .lookup(let lookup): return lookup.base.isCurrent(in: self)
        case .hold(let number, let user):
            guard case .resident(let leaderboard)? = leaderboards[number] else { return false }
            return leaderboard.isHeld(user)
        }
    }
}
