package import Leaderboards
package import ShardModel

/// A log that calls back after an append, so that no task has to wait for it.
///
/// A suspended task comes back to its actor by way of a thread of the global pool, which costs as much as several small
/// commands.
package protocol CallableLog: CommitLog {
    /// Like `append`. `completion` is called once: on any thread, where it must not block, or before this returns.
    func enqueue(
        _ record: EncodedRecord, after expected: LogPosition?, completion: @escaping AppendCompletion)

    /// Enqueues independent appends with one call.
    func enqueue(each appends: [LogAppend])

    /// Enqueues appends that become durable all together or not at all, also in a power cut. They are `.invalid` unless
    /// their shards are distinct and have no append in flight, and their records fit into `togetherByteCountMax`.
    func enqueue(together appends: [LogAppend])

    var togetherByteCountMax: Int { get }
}

extension CallableLog {
    package func enqueue(each appends: [LogAppend]) {
        for append in appends { enqueue(append.record, after: append.expected, completion: append.completion) }
    }
}

/// The arguments of one append.
package struct LogAppend: Sendable {
    package let record: EncodedRecord
    package let expected: LogPosition?
    package let completion: AppendCompletion

    package init(record: EncodedRecord, expected: LogPosition?, completion: @escaping AppendCompletion) {
        self.record = record
        self.expected = expected
        self.completion = completion
    }
}

/// Called with the result of an append.
package typealias AppendCompletion = @Sendable (Result<LogPosition, AppendError>) -> Void
