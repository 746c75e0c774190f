extension Leaderboard {
    /// Memory in use, including the allocator's overhead for many small blocks. O(seasons).
    var memoryBytes: Int {
        let own =
            384 + keptPages.byteCount + folded.capacity + (stored?.memoryBytes ?? 0)
            + seasonSlots.memoryBytes
        guard let awake else { return own }
        let copyBytes: Int = awake.allTime.copies.values.reduce(0) { $0 + $1.board.memoryBytes }
        return seasonSlots.reduce(own + 768 + copyBytes + awake.members.memoryBytes + awake.allTime.memoryBytes) {
            $0 + ($1.board?.memoryBytes ?? 0)
        }
    }
}

extension StoredPieces {
    fileprivate var memoryBytes: Int { 64 + (memberChunks.capacity + entryChunks.capacity) * 8 }
}

extension StoredLeaderboard {
    /// Memory for the reference to a stored leaderboard, without its place in the shard's tables.
    static var memoryBytes: Int { 144 }
}
