internal import Leaderboards
import NodeCalls
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// Records of several shards that must enter the log together or not at all.
///
/// Each shard calls either `add` or `abandon`, once. The last call appends the records, or fails all of them.
final class RecordTie: Sendable {
    private struct State {
        var appends: [LogAppend] = []
        var pendingCount: Int
        var failure: AppendError?
    }

    let number = UInt64.random(in: 0 ... .max)
    private let log: any CallableLog
    private let ended: @Sendable () -> Void
    private let state: Mutex<State>

    /// - Parameter ended: called on any thread when the records have their result
    init(recordCount: Int, log: any CallableLog, ended: @escaping @Sendable () -> Void) {
        self.log = log
        self.ended = ended
        state = Mutex(State(pendingCount: recordCount))
    }

    func add(_ append: LogAppend) { report { $0.appends.append(append) } }

    func append(_ record: EncodedRecord, after expected: LogPosition?) async throws(AppendError) -> LogPosition {
        try await withCheckedContinuation { continuation in
            add(LogAppend(record: record, expected: expected) { continuation.resume(returning: $0) })
        }.get()
    }

    /// A shard has lost its record, or couldn't run its parts.
    func abandon(_ error: ServiceError) {
        report { $0.failure = $0.failure ?? (error == .noSpace ? .noSpace : .withdrawn(error.text)) }
    }

    private func report(_ change: (inout State) -> Void) {
        let complete: State? = state.withLock { state in
            change(&state)
            state.pendingCount -= 1
            return state.pendingCount == 0 ? exchange(&state, with: State(pendingCount: 0)) : nil
        }
        guard let complete else { return }
        if let failure = complete.failure { fail(complete.appends, failure) } else { append(complete.appends) }
    }

    private func append(_ appends: consuming [LogAppend]) {
        guard appends.reduce(0, { $0 + $1.record.bytes.count }) <= log.togetherByteCountMax else {
            return fail(appends, .withdrawn("the log is too far behind"))
        }
        let last = appends.removeLast()
        appends.append(
            LogAppend(record: last.record, expected: last.expected) { [ended] result in
                last.completion(result)
                ended()
            })
        log.enqueue(together: appends)
    }

    private func fail(_ appends: [LogAppend], _ error: AppendError) {
        for append in appends { append.completion(.failure(error)) }
        ended()
    }
}
