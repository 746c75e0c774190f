internal import CommitLogs
internal import Leaderboards
internal import NIOCore

/// Appends records by calls to the log while `run` sleeps, which switches threads less often than its task would. Only
/// a standalone node's log can be called.
extension ShardActor {
    /// Whether the log can be called for the next record. Everything unusual is left to `run`.
    private var mayCallLog: Bool {
        callableLog != nil && tail.isClaimed && state.isSteady && damagedGeneration == nil
            && failedAppend == nil
    }

    /// Makes sure that the open record is appended soon, or lets `run` look at what else has changed.
    func continueAppending() {
        guard idle != nil, recordOnItsWay == nil, !isCallScheduled else { return }
        guard mayCallLog else { return endSleep() }
        isCallScheduled = true
        // After everything that is ready, so that one sync serves all of it.
        eventLoop.execute { [self] in
            assumeIsolated { actor in
                actor.isCallScheduled = false
                actor.appendByCall()
            }
        }
    }

    private func appendByCall() {
        // An answer may have brought a command that asked for this, while the next record was already begun.
        guard recordOnItsWay == nil else { return }
        guard mayCallLog else { return endSleep() }
        guard let log = callableLog, let record = sealRecord() else { return startCheckpointIfWanted() }
        recordOnItsWay = record
        log.enqueue(record.encoded, after: tail.position) { [self] result in
            eventLoop.execute { self.assumeIsolated { $0.appendEnded(result) } }
        }
    }

    private func appendEnded(_ result: Result<LogPosition, AppendError>) {
        guard let record = recordOnItsWay.take() else { return }
        switch result {
        case .success(let position):
            advance(by: record.encoded, epoch: tail.epoch, at: position)
            settle(record)
        case .failure(let error): failedAppend = error
        }
        appendByCall()
    }

    private func endSleep() {
        guard let idle else { return }
        self.idle = nil
        idle.resume()
    }
}
