internal import Leaderboards
internal import Logging
import NodeCalls
import ShardEngine
internal import ShardModel

// Commands that don't fit the open record.
extension ShardActor {
    /// How many records a command may take or wait for. After that its client is told to retry.
    static var attemptCountMax: Int { 64 }

    /// Waits for the open record to be appended, even if durability is relaxed, and for one that admits writes.
    func awaitNextRecord() async throws(ServiceError) {
        for _ in 0..<Self.attemptCountMax {
            guard commits.hasRecord else { return }
            let result: Result<_, ServiceError> = await withCheckedContinuation {
                answer(.task($0), after: commits.open)
            }
            _ = try result.get()
            if commits.openByteCount < environment.configuration.pendingBytesMax { return }
        }
    }

    /// Takes back a step that wrote more than it reserved, which is a bug. The record's earlier commands are appended as
    /// usual, and the shard is then read again from its log.
    @inline(never)
    func abandonStep(
        from start: RecordBuilder.StepStart, in record: consuming RecordBuilder, wasOpen: Bool, wasTied: Bool
    )
        -> UInt64
    {
        let (byteCount, room) = (record.byteCount - start.byteCount, shard.settings.records)
        let retry = ServiceError.overloaded(retryAfter: 1)
        if overflow == nil {
            environment.logger.error(
                "reloading shard \(id): a step of \(byteCount) bytes overflowed its record",
                metadata: ["shard": "\(id)"])
            overflow = byteCount > room.byteCountMax ? .refused(room.refusal) : retry
            transition(.reload(retry))
        }
        record.removeOperations(since: start)
        if wasOpen { commits.put(record) }
        if !wasTied { tie.take()?.abandon(retry) }
        if waiting.hasServed { answerServed(after: CommitQueue.never) }
        wake()
        return CommitQueue.never
    }
}
