package import Leaderboards
package import ShardModel

/// A commit log that several nodes use: what followers, leases and changes of owners need beyond `CommitLog`.
///
/// Only appends decide who owns a shard, never reads, which may be behind what was acknowledged. So a new owner first
/// appends a claim, naming the record it follows, and then reads up to the claim's position. The claim is a barrier:
/// everything acknowledged before it is found by reading up to it. A claim is an ordinary append.
package protocol SharedLog: CommitLog {
    /// The shard's last known record. Never one before a record that this log has acknowledged, read or been told
    /// about.
    func tail(of shard: ShardID) async throws(ReadError) -> LogTail?

    /// The last known end of the log, and how recent that is.
    func end() async throws(ReadError) -> LogEnd

    /// The records of one shard from `position` through `barrier`, the position of a committed record.
    ///
    /// Each record must continue the one before, and the first must follow `predecessor` if given, which is the record
    /// that a checkpoint reflects. Ends with the record at `barrier`, and waits for it if necessary. If that record was
    /// lost, the read must fail eventually: a follower can't drop its shard while it reads.
    func entries(
        of shard: ShardID, from position: LogPosition, through barrier: LogPosition, following predecessor: LogTail?
    ) async throws(ReadError) -> any LogEntries

    /// The records of one shard or of all from `position` on, including new ones. Doesn't end by itself.
    func watch(_ scope: WatchScope, from position: LogPosition) async throws(ReadError) -> any LogEntries

    /// Delivers the records of the selected shards from `position` on, until the task is cancelled.
    ///
    /// A shard that is selected later gets every record appended after that. Around a change of the selection, records
    /// may be delivered twice, and those of other shards too.
    func follow(
        _ selection: ShardSelection, from position: LogPosition,
        _ take: @escaping @Sendable (LogProgress) async -> Void
    ) async throws(ReadError)

    /// Has `follow` deliver the records up to this one soon. Otherwise it may gather those of a bulk load for a while.
    func hurry(through position: LogPosition)

    /// The last record of each of these shards that has one from `position` on. Much cheaper than `tail`, but only a
    /// hint: it may be outdated.
    func survey(_ shards: [ShardID], from position: LogPosition) async throws(ReadError) -> LogSurvey

    /// Delivers newly committed claims and releases of all shards, until the task is cancelled. Any may be missing.
    func listenForOwners(_ hear: @escaping @Sendable (LogEntry) async -> Void) async

    /// For a shard that continues another history: its next record, appended after the foundation's position, must
    /// follow the foundation. Precondition: nothing is known of the shard, or it was forgotten.
    func found(_ shard: ShardID, on foundation: LogFoundation)

    /// The log's size and its limit.
    func fill() async throws(ReadError) -> LogFill

    /// Frees the space of one shard's records below `position`. Never removes its last one.
    func truncate(_ shard: ShardID, below position: LogPosition) async throws(AppendError)

    /// The log's consumers, ordered by name. Throws if they can't be listed.
    func consumers() async throws(ReadError) -> [LogConsumer]

    /// Removes a consumer, so that nothing is kept for it. Returns false if there is none of that name.
    func removeConsumer(_ name: String) async throws(AppendError) -> Bool

    /// Accepts appends of a quarantined shard again. If it is still damaged, it is quarantined again.
    func endQuarantine(of shard: ShardID)

    /// The shard's last record as the log has it now, regardless of what was known before. Nil if there is none.
    ///
    /// To inspect a damaged log; not a basis for appends. Fails unless all replicas have answered.
    func visibleTail(of shard: ShardID) async throws(ReadError) -> LogTail?

    /// Drops what is known about the shard's records and the log's end, after an operator has accepted the loss of
    /// acknowledged records.
    func forget(_ shard: ShardID)

    func condition() async -> LogCondition
}

extension SharedLog {
    package func hurry(through position: LogPosition) {}
    package func consumers() async throws(ReadError) -> [LogConsumer] { [] }
    package func removeConsumer(_ name: String) async throws(AppendError) -> Bool { false }
    package func endQuarantine(of shard: ShardID) {}
    package func visibleTail(of shard: ShardID) async throws(ReadError) -> LogTail? { try await tail(of: shard) }
    package func forget(_ shard: ShardID) {}
    package func condition() async -> LogCondition { LogCondition(name: "memory") }
}

/// The last known end of a log.
package struct LogEnd: Hashable, Sendable {
    /// Position of the last record. Nil if the log is empty.
    package var last: LogPosition?
    /// How old the information may be: records acknowledged before that aren't after `last`.
    package var age: Duration

    package init(last: LogPosition?, age: Duration) {
        self.last = last
        self.age = age
    }
}

package enum WatchScope: Hashable, Sendable {
    case shard(ShardID)
    case everything
}

package struct LogFill: Hashable, Sendable {
    package var byteCount: Int
    /// Above this, appends fail with `.noSpace`. Nil if unlimited.
    package var byteCountMax: Int?
    /// The position after the last record.
    package var end: LogPosition

    package init(byteCount: Int, byteCountMax: Int?, end: LogPosition) {
        self.byteCount = byteCount
        self.byteCountMax = byteCountMax
        self.end = end
    }
}

/// The last record of a shard: its writer, and what the next record must follow.
package struct LogTail: Hashable, Sendable {
    package var point: ShardPoint
    package var kind: LogRecord.Kind
    package var node: UInt64
    package var incarnation: UInt64

    package var position: LogPosition { point.position }
    package var number: UInt64 { point.number }
    package var epoch: UInt64 { point.epoch }
    package var hash: ChainHash { point.hash }

    package init(_ entry: LogEntry) {
        point = ShardPoint(
            position: entry.position, number: entry.record.number, hash: entry.hash, epoch: entry.record.epoch)
        kind = entry.record.kind
        node = entry.record.node
        incarnation = entry.record.incarnation
    }
}

extension LogTail {
    /// Why `record` can't follow, or nil.
    package static func problem(of record: LogRecord, following tail: LogTail?) -> String? {
        let due = (tail?.number ?? 0) + 1
        guard record.number == due else {
            return "record \(record.number) of shard \(record.shard) where \(due) was due"
        }
        guard record.previousHash == tail?.hash ?? .zero else {
            return "record \(record.number) of shard \(record.shard) does not continue the hash chain"
        }
        guard record.epoch >= tail?.epoch ?? 0 else {
            return
                "record \(record.number) of shard \(record.shard) has epoch \(record.epoch) after \(tail?.epoch ?? 0)"
        }
        return nil
    }
}
