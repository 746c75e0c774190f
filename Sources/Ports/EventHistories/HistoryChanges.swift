package import Leaderboards

/// Reports what has changed in a history, for continuous backups.
package protocol HistoryChangeSource: Sendable {
    /// - Parameter cursor: that of the last changes that were stored, or nil to begin a chain
    func changes(since cursor: HistoryCursor?, at now: Timestamp) async throws(FeedError) -> HistoryChanges
}

package struct HistoryChanges: Sendable {
    /// Empty if nothing has changed. A restore reads the concatenation of consecutive changes.
    package var bytes: [UInt8]
    package var cursor: HistoryCursor
    /// Whether a new chain begins here, which can only continue a later snapshot.
    package var needsSnapshot: Bool

    package init(bytes: [UInt8], cursor: HistoryCursor, needsSnapshot: Bool) {
        (self.bytes, self.cursor, self.needsSnapshot) = (bytes, cursor, needsSnapshot)
    }
}

/// The end of the changes that were reported.
package struct HistoryCursor: Sendable, Codable {
    package var turn: Int64
    package var milliseconds: Int64
    /// Values that stay the same unless the database is replaced.
    package var identity: [Int64]
    /// What the source has reported already. It isn't encoded: without it, small tables are sent whole.
    package var cache: (any Sendable)?

    private enum CodingKeys: String, CodingKey { case turn, milliseconds, identity }

    package init(turn: Int64, at time: Timestamp, identity: [Int64]) {
        (self.turn, milliseconds, self.identity) = (turn, time.milliseconds, identity)
    }
}

/// The last record of a shard that a restore includes.
package struct RestoredEnd: Sendable {
    package var record: UInt64
    package var time: Timestamp

    /// Of a shard without records.
    package static let empty = RestoredEnd(record: 0, time: Timestamp(milliseconds: 0))

    package init(record: UInt64, time: Timestamp) { (self.record, self.time) = (record, time) }
}
