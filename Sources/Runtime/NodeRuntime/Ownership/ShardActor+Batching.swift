import NodeCalls
internal import StoragePorts
internal import Synchronization

/// A shared shard's part in a bulk load.
struct BulkState {
    /// A pipeline with this many commands for one shard starts a bulk load, or keeps it going for `duration`.
    static let commandCountMin = 4
    static let duration = Duration.milliseconds(500)
    /// A larger record gains little from growing further.
    static let byteCountMax = 64 << 10

    var load: BulkLoad?
    var until = Duration.zero
    /// Wakes `run` while it delays the open record.
    var delay: UnsafeContinuation<Void, Never>?
}

// A record is *bulk* while only the pipelines of a bulk load wait for it. Any other waiter ends its delay.
extension ShardActor {
    /// Whether the work belongs to a bulk load.
    func joinsBulkLoad(_ work: any ShardWork) -> Bool {
        guard isShared, work.isChanging, case let count = work.pipelinedCount, count > 0 else { return false }
        let now = BulkLoad.now
        if count >= BulkState.commandCountMin {
            if now >= bulk.until, !commits.isBulk {
                bulk.load = environment.ownership?.bulkLoads.load(of: work.project)
            }
            if bulk.load?.project == work.project { bulk.until = now + BulkState.duration }
        }
        guard now < bulk.until, let load = bulk.load, load.project == work.project else { return false }
        load.delay.withLock { $0.noteArrival(ofCommands: count, at: now) }
        return true
    }

    /// Gives the recipient its answer once a record is durable.
    func answer(_ recipient: CommitQueue.Waiter.Recipient, after record: UInt64, isBulk: Bool = false) {
        commits.wait(for: record, recipient, isBulk: isBulk)
        endDelayIfUrgent()
    }

    func endDelayIfUrgent() { if bulk.delay != nil, !mayDelay { endDelay() } }

    func endDelay() { bulk.delay.take()?.resume() }

    private var mayDelay: Bool {
        commits.isBulk && commits.openByteCount < BulkState.byteCountMax && state.isSteady && !state.isHandingOver
    }

    /// Appends the open record with the next bulk batch, or else at the log's pace.
    func appendRecordInTurn() async throws(AppendError) {
        guard let ownership = environment.ownership else { return try await appendRecord() }
        let (clock, load) = (environment.clock, mayDelay ? bulk.load : nil)
        defer { load?.delay.withLock { $0.leave(at: BulkLoad.now) } }
        let isDelayed = load?.enter(self) ?? false
        if isDelayed { await withUnsafeContinuation { bulk.delay = $0 } }
        let pace = ownership.lanes.pace(
            inGroup: ownership.group(of: id), byteCount: commits.openByteCount, isLease: commits.isLease)
        let ticket = isDelayed && mayDelay ? nil : await pace.enter(at: clock.uptime())
        defer { if let ticket { pace.leave(ticket, at: clock.uptime()) } }
        guard commits.hasRecord else { return }
        let (start, isBulk) = (BulkLoad.now, commits.isBulk)
        try await appendRecord()
        // The history gets the record by reading it back, which must not wait for another project's bulk load.
        if !isBulk, let position = tail.position { ownership.log(of: id).hurry(through: position) }
        ownership.bulkLoads.noteAppend(taking: BulkLoad.now - start, for: load)
    }
}
