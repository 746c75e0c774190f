package import EventHistories
package import Leaderboards

/// The reader of a node's events, and how much the log may grow for it.
package struct NodeFeed: Sendable {
    package var reader: any FeedReader
    /// Which events of a project are kept.
    package var choice: @Sendable (_ project: String) -> HistoryChoice
    /// When the days of a project begin.
    package var zone: @Sendable (_ project: String) -> TimeZoneRules = { _ in .utc }
    /// Records of up to this size are kept for a reader that is behind. Then it loses score events.
    package var heldBytesMax = 8 << 30
    /// Keeps the other events of records that are cut. Without one, the reader loses those too.
    package var spool: (any SpoolStore)?
    /// Keeps the places during an outage, in case the reader returns empty.
    package var bookmarks: (any SpoolStore)?
    /// Whether a project prefers refused scores to a gap. The spool then keeps all that it has sent.
    package var hasBackpressure: @Sendable (_ project: String) -> Bool = { _ in false }
    /// After this many scores on its way to the end of the log, the feed defers those of the heaviest projects.
    package var roundScoreCountMax = 10_000
    /// Whether the log's disk has no room for records that only the reader needs.
    package var isDiskNearlyFull: @Sendable () -> Bool = { false }
    /// Whether the reader's own disk is needed for more important things.
    package var mustNotWrite: @Sendable () -> Bool = { false }
    /// Rises whenever the reader is found to have lost events that it had stored.
    package var lossCount: @Sendable () -> Int = { 0 }
    /// Whether the reader has lost all of a shard, as opposed to never having had it.
    package var hasForgotten: @Sendable (ShardID) -> Bool = { _ in false }

    package init(
        reader: any FeedReader, choice: @escaping @Sendable (_ project: String) -> HistoryChoice = { _ in .changes }
    ) {
        self.reader = reader
        self.choice = choice
    }
}
