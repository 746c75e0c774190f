internal import Leaderboards
internal import StoragePorts
internal import Synchronization

/// Lets in one append per shard at a time, in order of arrival, and none once the log is closed.
final class ShardGates: Sendable {
    private struct State {
        var isClosed = false
        /// Appends that begin to wait for replies give up at once.
        var isAbandoned = false
        /// The shards with an append under way, and the appends waiting behind it.
        var waiting: [ShardID: [CheckedContinuation<Bool, Never>]] = [:]
        var mailboxes: [ShardID: AppendMailbox] = [:]
        var quarantined: [ShardID: String] = [:]
        var waitingForIdle: [CheckedContinuation<Void, Never>] = []

        mutating func enterIfFree(_ shard: ShardID) -> Bool {
            guard !isClosed, waiting[shard] == nil else { return false }
            waiting[shard] = []
            return true
        }
    }

    private let state = Mutex(State())

    /// Returns when it is the caller's turn. The caller must then call `leave`.
    func enter(_ shard: ShardID) async throws(AppendError) {
        // Even a continuation that is resumed at once costs two thread switches.
        if state.withLock({ $0.enterIfFree(shard) }) { return }
        let isOpen = await withCheckedContinuation { (continuation: CheckedContinuation<Bool, Never>) in
            let answer: Bool? = state.withLock { state in
                if state.isClosed { return false }
                if state.enterIfFree(shard) { return true }
                state.waiting[shard]!.append(continuation)
                return nil
            }
            if let answer { continuation.resume(returning: answer) }
        }
        guard isOpen else { throw .closed }
    }

    func leave(_ shard: ShardID) {
        let (next, refused, idle) = state.withLock { state in
            state.mailboxes[shard] = nil
            var waiting = state.waiting[shard] ?? []
            // Refused callers don't call `leave`, so the shard must be free after this.
            let next = waiting.isEmpty || state.isClosed ? nil : waiting.removeFirst()
            let refused = state.isClosed ? waiting : []
            state.waiting[shard] = next == nil ? nil : waiting
            var idle: [CheckedContinuation<Void, Never>] = []
            if state.waiting.isEmpty { swap(&idle, &state.waitingForIdle) }
            return (next, refused, idle)
        }
        next?.resume(returning: true)
        for continuation in refused { continuation.resume(returning: false) }
        for continuation in idle { continuation.resume() }
    }

    func waitingCount(_ shard: ShardID) -> Int { state.withLock { $0.waiting[shard]?.count ?? 0 } }

    // MARK: Quarantine

    func quarantine(_ shard: ShardID, _ reason: String) { state.withLock { $0.quarantined[shard] = reason } }

    func endQuarantine(_ shard: ShardID) { state.withLock { $0.quarantined[shard] = nil } }

    func checkQuarantine(_ shard: ShardID) throws(AppendError) {
        if let reason = state.withLock({ $0.quarantined[shard] }) { throw .quarantined(reason) }
    }

    // MARK: Closing

    /// Registers an append that waits for replies, so that it can be abandoned if closing takes too long.
    func register(_ mailbox: AppendMailbox, for shard: ShardID) {
        let isAbandoned = state.withLock { state in
            state.mailboxes[shard] = mailbox
            return state.isAbandoned
        }
        if isAbandoned { mailbox.post(.abandon) }
    }

    var isClosed: Bool { state.withLock { $0.isClosed } }

    /// Refuses all further appends.
    func close() { state.withLock { $0.isClosed = true } }

    /// Tells waiting appends to give up.
    func abandon() {
        let mailboxes = state.withLock { state in
            state.isAbandoned = true
            return Array(state.mailboxes.values)
        }
        for mailbox in mailboxes { mailbox.post(.abandon) }
    }

    func waitUntilIdle() async {
        await withCheckedContinuation { continuation in
            let isIdle = state.withLock { state in
                if !state.waiting.isEmpty { state.waitingForIdle.append(continuation) }
                return state.waiting.isEmpty
            }
            if isIdle { continuation.resume() }
        }
    }
}
