import Leaderboards
import ShardModel

/// One player's entries on each level of one ranking, as their scores imply them.
///
/// Whatever combines the scores of the history for a mix of levels needs them, because `set` replaces only a level's share.
struct LevelEntries {
    private var entries: [FeedEvent.Dimension: StoredEntry] = [:]

    /// Enters a score. Returns the new entry of the mix if the score has set a level, and otherwise nil.
    ///
    /// - Parameter levels: those of the score, as `Leaderboard.inOrder` gives them
    mutating func enter(
        _ score: StoredEntry, by other: SubmissionTerms.Override?, on levels: [FeedEvent.Dimension],
        mix: StoredEntry?, under rules: LeaderboardDefinition
    ) throws(ScoreError) -> StoredEntry? {
        guard let first = levels.first else { return nil }
        let old = entries[first]
        for level in levels {
            entries[level] = try rules.entry(entries[level], after: score, by: other) ?? entries[level]
        }
        guard other == .setOnLevel, let new = entries[first] else { return nil }
        return try LevelRemainder(rules).entry(mix, replacing: old, with: new) {
            entries.filter { $0.key.name == first.name && $0.key != first }.sorted { $0.key.value < $1.key.value }.map(
                \.value)
        }
    }
}

extension LeaderboardDefinition {
    /// Nil if the score changes nothing.
    func entry(_ current: StoredEntry?, after score: StoredEntry, by other: SubmissionTerms.Override?)
        throws(ScoreError) -> StoredEntry?
    {
        let change: EntryChange
        if let current, let other {
            change = try combine(score.score, at: score.at, with: current.state, by: other)
        } else {
            change = try combine(score.score, at: score.at, with: current?.state)
        }
        guard change.isAccepted else { return nil }
        let metadata = change.takesMetadata ? score.metadata : current?.metadata ?? []
        return StoredEntry(score: change.state.score, at: change.state.at, metadata: metadata)
    }
}

extension Leaderboard {
    /// In the order of the definition. The mix is derived from the first one's dimension.
    func inOrder(_ levels: [FeedEvent.Dimension]) -> [FeedEvent.Dimension] {
        levels.count < 2 ? levels : form.definition.dimensions.compactMap { name in levels.first { $0.name == name } }
    }

    /// The levels of the same dimension as one.
    func isSibling(_ other: Leaderboard, of level: LevelKey) -> Bool {
        form.definition.runDimensions.count == 1 || other.rankedLevel?.name == level.dimension
    }
}
