internal import ClusterTopology
internal import NIOCore
internal import NIOPosix
import ShardModel
internal import StoragePorts

// A follower lends its shard to a thread, which applies the log's records.
extension ShardActor {
    /// The state of a call to `beginApplying`.
    enum Application {
        case unneeded
        case begun(EventLoopFuture<Result<Void, RecoveryError>>)
        /// The shard is in use or lacks earlier records: call `apply`.
        case mustWait
    }

    /// Like `apply`, without a task. Each suspension of a task wakes a thread of the global executor.
    func beginApplying(_ entries: [LogEntry]) -> Application {
        guard state.tenure == .following, !isTakingCheckpoint,
            let next = entries.first(where: { $0.record.number > tail.number })
        else { return .unneeded }
        guard next.record.number == tail.number + 1, !isHeld, transition(.lend) else { return .mustWait }
        let (recovery, lent) = (ShardRecovery(environment: environment), RecoveredShard(shard: shard, tail: tail))
        let applied = environment.threads.runIfActive(eventLoop: eventLoop) {
            Result { () throws(RecoveryError) in try recovery.applying(entries, to: lent) }
        }
        return .begun(
            applied.recover { _ in .failure(.stopping) }.map { result in
                self.assumeIsolated { $0.takeBack((try? result.get()) ?? lent, after: result.map { _ in }) }
            })
    }

    /// Applies new records of the log. Records applied before are skipped, and missing ones before those given are read
    /// from the log.
    func apply(_ entries: [LogEntry]) async throws(RecoveryError) {
        // Waiting for a checkpoint would delay the claims and records of other shards. The keeper catches up after it.
        guard let last = entries.last, !isTakingCheckpoint else { return }
        try await advance(to: last.record.number) { recovered throws(RecoveryError) in
            let next = entries.first { $0.record.number > recovered.tail.number }
            let recovery = ShardRecovery(environment: self.environment)
            guard next?.record.number == recovered.tail.number + 1 else {
                return try await recovery.applyShared(to: &recovered, through: last.position)
            }
            recovered = try await recovery.applyShared(entries, to: recovered)
        }
    }

    /// Applies the log up to its last known record.
    func catchUp(through last: LastWord, evenIfHeld: Bool = false) async throws(RecoveryError) {
        try await advance(to: last.number, evenIfHeld: evenIfHeld) { recovered throws(RecoveryError) in
            try await ShardRecovery(environment: self.environment).applyShared(to: &recovered, through: last.position)
        }
    }

    private func advance(
        to number: UInt64, evenIfHeld: Bool = false,
        _ body: (inout RecoveredShard) async throws(RecoveryError) -> Void
    ) async throws(RecoveryError) {
        guard state.tenure == .following, number > tail.number else { return }
        await borrow()
        var recovered = RecoveredShard(shard: shard, tail: tail)
        var result = Result<Void, RecoveryError>.success(())
        if role == .follower, number > tail.number, evenIfHeld || !isHeld {
            do throws(RecoveryError) { try await body(&recovered) } catch { result = .failure(error) }
        }
        try takeBack(recovered, after: result).get()
    }

    /// Ends the loan, and passes the result on.
    private func takeBack(
        _ recovered: RecoveredShard, after result: Result<Void, RecoveryError>
    ) -> Result<Void, RecoveryError> {
        if case .failure(let failure) = result, !failure.leavesRecordsWhole {
            dropMemory()
        } else {
            commits.tail = recovered.tail
            checkpoint.bytesSinceLast += recovered.checkpoint.bytesSinceLast
            if recovered.damage != nil { dropMemory() }
        }
        endLending()
        tellMoves()
        return result
    }
}
