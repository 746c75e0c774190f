internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// Appends records through the event loop's `Committer` while `run` sleeps, which switches threads less often than its
/// task would. Only a standalone node's log can be called.
extension ShardActor: @preconcurrency CommittingShard {
    /// Whether the log can be called for the next record. Everything unusual is left to `run`.
    var mayCallLog: Bool {
        guard case .none = failedAppend else { return false }
        return isLogCallable && tail.isClaimed && state.isSteady && damagedGeneration == nil
    }

    /// Whether no client waits for the open record. It then grows, so that the log has less to do for each command.
    private var mayGather: Bool {
        environment.configuration.durability == .relaxed && state.isSteady && checkpointStart == nil
            && commits.openByteCount < environment.configuration.relaxedBytesMax / 4
    }

    /// Makes sure that the open record is appended, or lets `run` look at what else has changed.
    func wake() {
        guard idle != nil else { return endDelayIfUrgent() }
        guard mayGather else { return continueAppending() }
        if isGathering { return }
        isGathering = true
        committer.gather(self, for: environment.configuration.relaxedDelay)
    }

    func endGathering() {
        isGathering = false
        continueAppending()
    }

    func continueAppending() {
        guard !isCalling, idle != nil else { return }
        guard mayCallLog else { return endSleep() }
        isCalling = true
        committer.appendSoon(self)
    }

    func beginAppend() -> LogAppend? {
        guard mayCallLog, let record = sealRecord() else {
            isCalling = false
            if mayCallLog { startCheckpointIfWanted() } else { endSleep() }
            return nil
        }
        recordOnItsWay = record
        let append = LogAppend(record: record.encoded, expected: tail.position) { self.committer.post($0, to: self) }
        guard let tie = tie.take() else { return append }
        tie.add(append)
        return nil
    }

    func appendEnded(_ result: Result<LogPosition, AppendError>) {
        guard let record = recordOnItsWay.take() else { return }
        switch result {
        case .success(let position):
            advance(by: record.encoded, epoch: tail.epoch, at: position)
            settle(record)
            committer.memory.keep(buffer: record.encoded.bytes)
        case .failure(let error): failedAppend = error
        }
        isCalling = false
        let isRecordDue = commits.hasRecord && !(isGathering && mayGather && commits.waiters.isEmpty)
        if isRecordDue || checkpointStart != nil || !mayCallLog { continueAppending() }
    }

    private func endSleep() { idle.take()?.resume() }
}
