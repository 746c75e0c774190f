import Leaderboards
import ShardModel

/// Limits of a shard. All nodes of a cluster must have the same ones, because outcomes depend on them.
package struct ShardSettings: Hashable, Sendable {
    /// How long the outcome of a request key is stored.
    package var requestHorizon: Duration = .seconds(24 * 60 * 60)
    /// Maximum number of outcomes in a shard's `RequestTable`.
    package var requestCountMax = 65_536
    /// Maximum size of one project's archived request keys in a shard. The owner logs it, so nodes may differ.
    package var requestByteCountMax = 8 << 30
    /// Maximum size of a leaderboard's attachments, with its levels. Affects only what is refused, so nodes may differ.
    package var attachmentByteCountMax = 256 << 20
    /// How far in the future a score's time may be, relative to the node's clock.
    package var futureTolerance: Duration = .seconds(5 * 60)
    /// How long a season stays open if its first score arrives after its end.
    package var backfillGrace: Duration = .seconds(24 * 60 * 60)
    /// Maximum number of one project's leaderboards in a shard.
    package var leaderboardCountMax = 1 << 20
    /// A backfill opens no more seasons while a window has this many open ones.
    package var openSeasonCountMax = WindowDefinition.openSeasonCountMax
    /// How many players of a leaderboard its rules can hide, and its number of open reviews from which they are merged.
    package var flaggedCountMax = 100_000
    /// Maximum number of values of a run dimension.
    package var levelCountMax = LevelKey.countMax
    /// Maximum number of uploads whose progress a shard remembers.
    package var uploadCountMax = 10_000
    /// Maximum number of a project's API keys whose requests are counted separately.
    package var keyAccountCountMax = 4096
    /// How long a deleted leaderboard can be brought back. The owner logs it, so nodes may differ.
    package var trashRetention = Duration.zero

    /// How commands share the space of a log record. Affects what is refused but no outcomes, so nodes may differ.
    package var records = RecordRoom()
    /// The latest `LogRevision` that the owner may write. In a cluster, it is set before each record.
    package var logRevision = Int.max

    package init() {}

    /// Shrinks the limits, so that tests reach them with a few small requests.
    package mutating func shrink() {
        records = .small
        // Not `requestCountMax`: the table has to hold all keys until the archive takes over.
        uploadCountMax = 8
        (leaderboardCountMax, levelCountMax, flaggedCountMax) = (256, 12, 200)
        // Enough for two windows to need a `SeasonIndex`.
        openSeasonCountMax = 10
    }
}

/// A log record has a maximum size, and a command can't be split between two. So everything that adds to a record
/// leaves room for the next command. Longer commands reserve their room: see `RecordBuilder+Room.swift`.
package struct RecordRoom: Hashable, Sendable {
    /// Maximum size of a record's payload.
    package let byteCountMax: Int

    /// For tests. The longest closing of a season still fits.
    package static let small = RecordRoom(byteCountMax: 256 << 10)

    package init(byteCountMax: Int = LogRecord.payloadByteCountMax) { self.byteCountMax = byteCountMax }

    /// If the current record is larger, new requests wait until it's appended.
    package var pendingByteCountMax: Int { byteCountMax / 8 * 3 }
    /// Maximum size of an HTTP request. A batch of scores may still take several records.
    package var requestByteCountMax: Int { byteCountMax / 8 * 3 }
    /// If the current record is larger, the remaining commands of a batch wait for the next one.
    package var fullByteCount: Int { byteCountMax / 8 * 5 }
    /// Maximum size that one command, or a whole transaction, may add.
    package var commandByteCountMax: Int { byteCountMax / 4 }
}
