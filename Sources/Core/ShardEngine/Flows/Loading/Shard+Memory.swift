package import Leaderboards

// Memory of leaderboards, and how it's released.
extension Shard {
    /// Memory of all leaderboards, including the references to those on disk.
    package var memoryBytes: Int {
        idempotencyKeys.requestMemoryBytes + deadlines.memoryBytes + usage.memoryBytes + usage.residents.memoryBytes
            + numbers.memoryBytes
            + leaderboards.capacity * (MemoryLayout<UInt32>.stride + MemoryLayout<Residency>.stride)
            + bookkeeping.storedCount * StoredLeaderboard.memoryBytes + reviews.evictedPaceBytes + overall.memoryBytes
    }

    /// Folds small leaderboards that haven't been used for a second, and measures the others.
    package func settleDown(at now: Timestamp) {
        usage.residents.lookAtUnused(since: max(now, time).advanced(by: .seconds(-1)))
        reviews.dropIdleCheckers(at: max(now, time))
        overall.dropUnused(at: max(now, time))
    }

    /// Folds all small leaderboards. Call this after a checkpoint, during which those in use stay unfolded.
    package func restAll() { usage.residents.lookAtUnused(since: .never) }

    /// Evicts the least recently used leaderboards that haven't changed since they were stored, until about `byteCount`
    /// bytes are free. Returns how many were freed.
    package func evict(byteCount: Int, sparing awaited: AwaitedLevels? = nil) -> Int {
        guard checkpoints.snapshot == nil else { return 0 }
        var candidates: [Leaderboard] = []
        for case .resident(let leaderboard) in leaderboards.values
        where leaderboard.isClean && leaderboard.stored != nil && !drafts.isInUse(leaderboard) {
            if awaited?.contains(leaderboard) != true { candidates.append(leaderboard) }
        }
        candidates.sort { ($0.lastUse, $0.number) < ($1.lastUse, $1.number) }
        var freed = 0
        for leaderboard in candidates where freed < byteCount && !overall.hasTables(leaderboard.number) {
            let kept = StoredLeaderboard.memoryBytes + reviews.keepChecker(ofEvicted: leaderboard)
            freed += max(leaderboard.memoryBytes - kept, 1)
            leaderboards[leaderboard.number] = .stored(leaderboard.entry(manifest: leaderboard.stored!.manifest))
            bookkeeping.storedCount += 1
            bookkeeping.evictionCount += 1
            usage.residents.leave(leaderboard)
        }
        recent.removeAll()
        return freed
    }

    /// Evicts the boards of sealed seasons that are on disk. Folded leaderboards have none in memory.
    package func evictSealedSeasons(sparing awaited: AwaitedLevels? = nil) {
        guard checkpoints.snapshot == nil else { return }
        for case .resident(let leaderboard) in leaderboards.values
        where !leaderboard.isResting && !drafts.isInUse(leaderboard) {
            for (index, slot) in leaderboard.seasons.enumerated()
            where slot.isClosed && slot.chunks != nil && slot.board != nil {
                if awaited?.contains(slot, of: leaderboard) == true { continue }
                leaderboard.setBoard(nil, at: index)
                leaderboard.enlist()
            }
        }
    }

    /// Memory of leaderboards that have changed since the last checkpoint, and can be evicted only after the next one.
    package var unstoredBytes: Int {
        var bytes = 0
        for case .resident(let leaderboard) in leaderboards.values where !leaderboard.isClean {
            bytes += leaderboard.memoryBytes
        }
        return bytes
    }
}
