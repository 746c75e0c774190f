package import Leaderboards
package import ShardModel

/// The score events of one project in one shard that the feed has skipped, to store them later.
///
/// Invariant: the project's score events of the records `next...last` aren't stored, and all other events are.
package struct FeedBacklog: Hashable, Sendable {
    /// A record of the shard that this one was split from.
    package struct Parent: Hashable, Sendable {
        package var shard: ShardID
        package var record: UInt64

        package init(shard: ShardID, record: UInt64) { (self.shard, self.record) = (shard, record) }
    }

    package var project: String
    package var shard: ShardID
    package var next: UInt64
    /// The shard's place, unless an older node has moved that since.
    package var last: UInt64
    /// Record `next` isn't before this position.
    package var position: LogPosition
    /// No deferred score is older.
    package var since: Timestamp
    /// The project's backlog in the parent must pass this record first.
    package var parent: Parent?

    package init(of project: String, in shard: ShardID, next: UInt64, at position: LogPosition, since: Timestamp) {
        (self.project, self.shard, self.next, last) = (project, shard, next, next)
        (self.position, self.since) = (position, since)
    }
}

/// A change in a record that a backlog hasn't reached, and that affects the scores before it.
package struct BacklogNote: Hashable, Sendable {
    package enum Change: Hashable, Sendable {
        /// A leaderboard as it was until it was redefined or deleted.
        case formerBoard(UInt32, FeedBoard)
        /// The `PlayerDigest` of an erased player, and the place of the erasure in its record.
        case erasure(digest: String, operation: Int)
    }

    package var record: UInt64
    package var change: Change

    package init(_ change: Change, in record: UInt64) { (self.change, self.record) = (change, record) }
}

/// The backlogs of a shard before and after a `FeedPart`.
package struct BacklogUpdate: Sendable {
    /// The part is left out unless the store has exactly these.
    package var expected: Set<FeedBacklog>
    package var current: Set<FeedBacklog>
    /// Each is kept until all backlogs of the shard have passed its record.
    package var newNotes: [BacklogNote]

    package init(from expected: Set<FeedBacklog>, to current: Set<FeedBacklog>, adding notes: [BacklogNote] = []) {
        (self.expected, self.current, newNotes) = (expected, current, notes)
    }
}

/// Lists the score events that a history has yet to get.
package protocol BacklogStore: Sendable {
    func backlogs() async throws(FeedError) -> [FeedBacklog]
}

extension BacklogStore {
    /// Whether scores that a project received up to a time may still be deferred.
    package func defersScores(of project: String, upTo time: Timestamp) async throws(FeedError) -> Bool {
        try await backlogs().contains { $0.project == project && $0.since <= time }
    }
}
