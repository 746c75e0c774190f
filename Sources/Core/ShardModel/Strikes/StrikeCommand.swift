package import Leaderboards

/// Strikes or restores a score, with the history's evidence.
package struct StrikeCommand: Hashable, FieldCoded {
    /// How many of a player's latest scores are used.
    package static let scoreCountMax = 5000

    package var isStriking: Bool
    package var user: [UInt8]
    package var target: RecordedScore
    /// The player's scores before `mark`, in order of arrival. The shard has the later ones.
    package var scores: [RecordedScore]
    package var mark: LogMark
    /// Since when the history has every score, even those that changed nothing. Nil if it doesn't.
    package var completeSince: Timestamp?
    package var isForced = false
    package var isDryRun = false
    /// Whether `scores` lacks some because their events are damaged.
    package var hasUnreadableScores = false

    package init(
        striking: Bool, _ target: RecordedScore, of user: [UInt8], scores: [RecordedScore], before mark: LogMark
    ) {
        (isStriking, self.user, self.target, self.scores, self.mark) = (striking, user, target, scores, mark)
    }

    package static let layout = Layout(
        { Self(striking: $0, $2, of: $1, scores: $3, before: $4) }, .flag(\.isStriking), .bytes(\.user),
        .value(\.target), .value(\.scores), .value(\.mark)
    ).then(.optionalTime(\.completeSince), .flag(\.isForced), .flag(\.isDryRun), .flag(\.hasUnreadableScores))
}

/// The place of an operation in the log.
package struct LogMark: Hashable, FieldCoded {
    package let shard: ShardID
    package var record: UInt64
    package let operation: Int
    package let time: Timestamp

    package init(shard: ShardID, record: UInt64, operation: Int, time: Timestamp) {
        (self.shard, self.record, self.operation, self.time) = (shard, record, operation, time)
    }

    /// The operation that made an event. Nil if the text isn't an `EventID`.
    package init?(event id: String, at time: Timestamp) {
        let parts = id.split(separator: "_")
        guard parts.count == 6, let shard = UInt16(parts[1]), let record = UInt64(parts[2]),
            let operation = Int(parts[3])
        else { return nil }
        self.init(shard: ShardID(shard), record: record, operation: operation, time: time)
    }

    /// Time comes first, because record numbers start again when a leaderboard moves to another shard.
    package func precedes(_ other: LogMark) -> Bool {
        (time, record, operation) < (other.time, other.record, other.operation)
    }

    package static let layout = Layout(
        { Self(shard: ShardID($0), record: $1, operation: $2, time: $3) }, .fixed(\.shard.number), .fixed(\.record),
        .count(\.operation), .time(\.time))
}
