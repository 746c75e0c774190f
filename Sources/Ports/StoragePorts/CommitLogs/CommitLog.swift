package import Leaderboards
package import ShardModel

/// The source of truth: an ordered, durable sequence of records, to which the owners of shards append.
///
/// Everything else in Laurel is derived from it and can be rebuilt. Every implementation guarantees the following,
/// which `CommitLogConformance` checks:
///
/// - `append` returns a position only once the record would survive a power cut.
/// - A shard's records keep the order of their appends. The caller has at most one append in flight for each shard; a
///   second one is decided after the first, which usually makes it a conflict.
/// - A record that doesn't continue its shard's chain (number, previous hash, epoch) is `.invalid` and isn't written.
/// - An append names the record it follows. If the shard's last record is a different one, nothing is written and the
///   error names that record. This is how a deposed owner finds out.
/// - After `.failed` or `.outcomeUnknown` the log accepts no more records of the shard until it is reopened (or, for a
///   replicated log, until the outcome has been read back), since it can't know what reached the disk.
///
/// A log can continue another one (`LogFoundation`): then the shard's first append names `.start`, and its record
/// follows the foundation.
package protocol CommitLog: Sendable {
    /// Appends `record` to its shard, after the record at `expected`, or as the first if that is nil. Returns once it
    /// is durable.
    func append(_ record: EncodedRecord, after expected: LogPosition?) async throws(AppendError) -> LogPosition

    /// Size limit for a record, including its header. Larger ones are `.invalid`.
    var recordByteCountMax: Int { get }

    /// The position of each shard's last record.
    func lastPositions() async -> [ShardID: LogPosition]

    /// The oldest position that can still be read.
    func firstPosition() async -> LogPosition

    /// The records from `position` on, oldest first, up to what is durable now.
    func entries(from position: LogPosition) async throws(ReadError) -> any LogEntries

    /// Frees the space of records below `position`. Never removes a shard's last record.
    func truncate(below position: LogPosition) async throws(AppendError)

    /// Rejects new appends, waits for those in flight, and releases files and locks.
    func close() async
}

extension CommitLog {
    package var recordByteCountMax: Int { LogRecord.byteCountMax }
}

/// A record with its position in the log.
package struct LogEntry: Sendable {
    package let position: LogPosition
    package let record: LogRecord
    /// The chain hash after this record.
    package let hash: ChainHash

    package init(position: LogPosition, record: LogRecord, hash: ChainHash) {
        self.position = position
        self.record = record
        self.hash = hash
    }
}

/// Records of the log, in batches, so that a replay doesn't suspend for each record.
package protocol LogEntries: AsyncSequence where Element == [LogEntry], Failure == ReadError {}

package enum AppendError: Error, Hashable, Sendable {
    /// The shard's last record isn't the expected one: another owner has written.
    case conflict(last: LogPosition?)
    /// The log is full. Nothing was written; a later append may succeed.
    case noSpace
    /// The record will never be accepted.
    case invalid(String)
    /// The log has failed and accepts no more records. This record may or may not be in it.
    case outcomeUnknown(String)
    /// The log failed earlier and accepts no more records. This record isn't in it.
    case failed(String)
    /// Acknowledged records at the end of the log are missing or damaged. The shard accepts no more records until an
    /// operator has looked, since that would start a second history. This record isn't in the log.
    case quarantined(String)
    /// The record was tied to others that can't be appended, so it isn't in the log. A later append may succeed.
    case withdrawn(String)
    case closed
}

package enum ReadError: Error, Hashable, Sendable {
    /// A durable record can't be read back as it was written. The shard must not be served from this log.
    case corrupted(at: LogPosition, String)
    /// The position was truncated.
    case truncated(first: LogPosition)
    /// The record is intact, but written by a newer version.
    case newer(ShardID, at: LogPosition, String)
    case failed(String)
}
