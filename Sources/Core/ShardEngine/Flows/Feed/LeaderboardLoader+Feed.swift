package import ShardModel

extension LeaderboardLoader {
    /// The facts that the feed needs about a stored leaderboard. Nil if it has no events. Reads only its manifest.
    package func feedBoard(of stored: StoredLeaderboard) throws(LoadError) -> FeedBoard? {
        let manifest = try manifest(of: stored)
        return manifest.definition.isPlainSet ? nil : FeedBoard(key: manifest.key, definition: manifest.definition)
    }
}
