package import Events
package import Leaderboards
package import ShardModel

/// Takes the events of a node's shards, in the order of each shard, and remembers how far it is.
///
/// Every implementation guarantees the following, which `HistoryConformance` checks:
///
/// - `take` stores what a part says together with its place, or nothing of it. So after a crash, of the node or of a
///   database, the reader goes on where it was: no event is missing, none is stored twice.
/// - A part whose `after` isn't the shard's place any more is left out: another reader was faster.
///   So is one that expects other backlogs.
package protocol FeedReader: BacklogStore {
    func places() async throws(FeedError) -> FeedPlaces

    /// A leaderboard as of the shard's place. Nil if it has no events: a plain sorted set, or one that is gone.
    func board(_ number: UInt32, of shard: ShardID) async throws(FeedError) -> FeedBoard?

    /// The same for reading ahead. It may leave out any, so a missing one must be asked for alone.
    func boards(_ numbers: ClosedRange<UInt32>, of shard: ShardID) async throws(FeedError) -> [UInt32: FeedBoard]

    /// In the order of their records.
    func backlogNotes(of shard: ShardID) async throws(FeedError) -> [BacklogNote]

    /// Returns the shards whose parts were taken.
    ///
    /// - Parameter end: everything before it in the log has been taken with these parts. Nil in a log that other nodes
    ///   write, too.
    func take(_ parts: [FeedPart], upTo end: LogPosition?, at now: Timestamp) async throws(FeedError) -> Set<ShardID>
}

extension FeedReader {
    package func boards(_ numbers: ClosedRange<UInt32>, of shard: ShardID) async throws(FeedError) -> [UInt32:
        FeedBoard]
    { [:] }
}

package struct FeedPlaces: Hashable, Sendable {
    /// The last record that was taken of each shard.
    package var shards: [ShardID: ShardPoint]
    /// The reader has taken everything before.
    package var end: LogPosition?

    package init(shards: [ShardID: ShardPoint] = [:], end: LogPosition? = nil) {
        self.shards = shards
        self.end = end
    }
}

/// What some consecutive records of a shard say.
package struct FeedPart: Sendable {
    package var shard: ShardID
    /// The place that it continues. Nil for the first part of a shard.
    package var after: ShardPoint?
    package var place: ShardPoint
    package var events: [FeedEvent] = []
    /// Scores that aren't events, kept for strikes to fall back to.
    package var reserve: [FeedEvent] = []
    package var plays = PlayTally()
    package var boards: [FeedBoards.Change] = []
    /// People whose stored events go. Those in `events` came later.
    package var erased: [ErasedUser] = []
    /// Records in front of this part that nobody can read any more.
    package var gap: FeedGap?
    /// Nil if the shard has no backlog before or after. A part that only drains backlogs doesn't move the place.
    package var backlogs: BacklogUpdate?
    /// Gaps in records that were read in part: the score events of single projects, and unreadable operations.
    package var scoreGaps: [FeedGap] = []

    package init(shard: ShardID, after: ShardPoint?, place: ShardPoint) {
        self.shard = shard
        self.after = after
        self.place = place
    }
}

/// Records whose events are missing.
package struct FeedGap: Hashable, Sendable {
    package var records: ClosedRange<UInt64>
    package var reason: Reason
    /// Set if only this project's score events are missing.
    package var project: String?
    /// The times of the missing events are in this range. Nil if it isn't known.
    package var period: ClosedRange<Timestamp>?

    package enum Reason: String, Sendable {
        /// The log was cut before the reader had taken them.
        case cut
        /// The log has other records than those that the reader took before, as after a restore.
        case otherHistory = "other_history"
        /// Some of the records could only be decoded in part.
        case unreadable
    }

    package init(
        records: ClosedRange<UInt64>, reason: Reason, project: String? = nil, period: ClosedRange<Timestamp>? = nil
    ) {
        self.period = period
        self.records = records
        self.reason = reason
        self.project = project
    }

    /// Grows to include another gap.
    package mutating func merge(_ other: FeedGap) {
        records = min(records.lowerBound, other.records.lowerBound)...max(records.upperBound, other.records.upperBound)
        guard let own = period.take(), let added = other.period else { return }
        period = min(own.lowerBound, added.lowerBound)...max(own.upperBound, added.upperBound)
    }

    package func affects(_ project: String) -> Bool { self.project ?? project == project }
}

package enum FeedError: Error, Hashable, Sendable, CustomStringConvertible {
    /// Worth another try, for hours if necessary.
    case unavailable(String)
    /// A mistake in the data or in the program.
    case failed(String)

    package var description: String { reason }

    package var reason: String {
        switch self {
        case .unavailable(let reason), .failed(let reason): reason
        }
    }
}
