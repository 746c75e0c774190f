package import Events
package import Leaderboards
package import ShardModel

/// Adds the events that a history lacks, from records that somebody still has.
package protocol GapFilling: Sendable {
    /// Stores events of the first records of a gap, which is shorter by them afterwards, or gone. They come behind all
    /// others, so programs that read in order get them, too.
    ///
    /// Returns false and does nothing if the history doesn't have this gap any more.
    ///
    /// - Parameter erased: people of whom nothing is kept that came before
    func fill(
        _ gap: ShardGap, through record: UInt64, with events: [FeedEvent], _ plays: PlayTally,
        erasing erased: [ErasedUser],
        at now: Timestamp
    ) async throws(FeedError) -> Bool
}

extension ShardGap {
    /// What is left after its first records were filled in. Nil if nothing is.
    package func rest(after record: UInt64) -> ShardGap? {
        guard record < gap.records.upperBound else { return nil }
        var rest = self
        rest.gap.records = max(record + 1, gap.records.lowerBound)...gap.records.upperBound
        return rest
    }
}
