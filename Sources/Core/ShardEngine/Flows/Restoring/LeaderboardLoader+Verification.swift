package import ShardModel

extension LeaderboardLoader {
    /// Reads and checks all boards and names, without keeping them. Returns the number of entries.
    package func verify(_ stored: StoredLeaderboard) throws(LoadError) -> Int { try examine(stored).entries }

    /// The same, with the fingerprint that replicas compare.
    package func examine(_ stored: StoredLeaderboard) throws(LoadError) -> (entries: Int, fingerprint: ChainHash) {
        let leaderboard = try load(stored).leaderboard
        try readAttachments(of: leaderboard, keeping: false)
        var entries = leaderboard.allTime.count
        for slot in leaderboard.seasons {
            entries += try (slot.isClosed ? sealedBoard(of: slot, in: leaderboard) : slot.board)?.count ?? 0
        }
        return (entries, leaderboard.fingerprint)
    }
}
