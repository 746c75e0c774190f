internal import ClusterTopology
internal import Leaderboards
internal import Logging
internal import NIOCore
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import StoragePorts
internal import Telemetry

extension ShardActor {
    /// Appends records as they fill, one at a time, until the shard stops or fails. While nothing else is to be done, it
    /// sleeps and the `Committer` calls the log.
    func run() async {
        while await hasWork() {
            if let error = failedAppend.take() {
                endFingerprints(nil)
                await recover(from: error)
                continue
            }
            if !commits.hasRecord, isReloadDue {
                endFingerprints(nil)
                await reload(before: damagedGeneration)
                continue
            }
            if mayCallLog {
                await withUnsafeContinuation { continuation in
                    idle = continuation
                    continueAppending()
                }
                continue
            }
            do {
                if state.isHandingOver {
                    if !commits.hasRecord {
                        try await appendRelease()
                        continue
                    }
                    closeForHandOver()
                }
                try await claimIfNeeded()
                try await appendRecordInTurn()
            } catch {
                endFingerprints(nil)
                await recover(from: error)
            }
        }
        endFingerprints(nil)
    }

    private var isReloadDue: Bool { damagedGeneration != nil || overflow != nil }

    /// Waits for a record to append. False if the shard takes no more and has appended everything.
    private func hasWork() async -> Bool {
        while !commits.hasRecord {
            if failedAppend != nil { return true }
            startCheckpointIfWanted()
            if isReloadDue, state.isReloading { return true }
            if state.isHandingOver { return true }
            switch state.admission {
            case .stopping, .failed: return false
            case .serving, .refusingWrites: await withUnsafeContinuation { idle = $0 }
            }
        }
        if state.failure != nil {
            endCheckpointStart(nil)
            return false
        }
        return true
    }

    /// Stops taking commands. `run` returns when the last record is durable.
    func stop() {
        guard transition(.stop) else { return }
        endTurns()
        endWaiting(.stopping)
        wake()
    }

    /// Appends a claim as the first record of a process. After it, no other process can append under this epoch.
    private func claimIfNeeded() async throws(AppendError) {
        guard !tail.isClaimed, environment.ownership == nil else { return }
        let epoch = tail.epoch + 1
        try await append(encode(kind: .claim, epoch: epoch, payload: []), epoch: epoch)
        commits.tail.isClaimed = true
    }

    /// Tells the shard which operations all nodes can read.
    func followRevision() {
        if isShared, let revision = environment.ownership?.revision { shard.limitWrites(toRevision: revision.value) }
    }

    func makeRecord() -> RecordBuilder {
        let (shard, now) = (shard, max(environment.clock.now(), recordTimeMin))
        followRevision()
        var record =
            if let spare = committer.memory.takeBuilder() { shard.makeRecord(at: now, reusing: spare) } else {
                shard.makeRecord(at: now)
            }
        if shard.journal != nil { record.trackOperations() }
        return record
    }

    /// Appends a record without commands, if no other is open. It renews the lease, and brings the shard's last record
    /// forward so that old segments can be removed.
    func appendLease() {
        guard !commits.hasRecord else { return }
        commits.put(makeRecord())
        wake()
    }

    func appendRecord() async throws(AppendError) {
        guard let record = SlowLog.measure("seal log records", { sealRecord() }) else { return }
        try await append(record.encoded, epoch: tail.epoch, tiedBy: tie.take())
        SlowLog.measure("send responses") { settle(record) }
    }

    /// Closes the open record, to be appended. Nil if there is nothing to append. The caller takes `tie` with it.
    func sealRecord() -> SealedRecord? {
        guard let builder = commits.seal() else { return nil }
        shard.recordInTheMaking = commits.open
        let isLease = builder.isEmpty
        keeping.isAppendingLease = isLease
        // Memory equals the log without a lease. A full log may refuse it, and needs the checkpoint to be truncated.
        if isLease, isShared { startCheckpointIfWanted() }
        let record = nextRecord(kind: isLease ? .lease : .data, epoch: tail.epoch, payload: [])
        let encoded = isLease ? record.encoded() : builder.encoded(as: record, reusing: committer.memory.takeBuffer())
        shard.journal?.add(builder, number: encoded.number)
        committer.memory.keep(builder)
        shard.strikes.noteSealedRecord(encoded.number)
        guard overflow == nil else { return SealedRecord(encoded: encoded, startsCheckpoint: false, fingerprint: nil) }
        // At this point, memory equals the log with this record.
        let startsCheckpoint = checkpointStart != nil
        if startsCheckpoint { beginCheckpoint(at: .start, number: encoded.number, hash: encoded.hash) }
        return SealedRecord(encoded: encoded, startsCheckpoint: startsCheckpoint, fingerprint: beginFingerprints())
    }

    /// Gives the answers that waited for a record, which is now the last one in the log.
    func settle(_ record: SealedRecord) {
        if let stopwatch = record.stopwatch { Instrument.appendDuration.add(stopwatch.seconds) }
        if let fingerprint = record.fingerprint { endFingerprints(fingerprint) }
        commits.settle()
        answerWaiters(upTo: commits.durable, .success(tail.position ?? .start))
        if record.startsCheckpoint { endCheckpointStart(tail.position) }
        servePutOff()
    }

    func encode(kind: LogRecord.Kind, epoch: UInt64, payload: [UInt8]) -> EncodedRecord {
        nextRecord(kind: kind, epoch: epoch, payload: payload).encoded()
    }

    private func nextRecord(kind: LogRecord.Kind, epoch: UInt64, payload: [UInt8]) -> LogRecord {
        LogRecord(
            kind: kind, shard: id, epoch: epoch, node: environment.configuration.node,
            incarnation: environment.configuration.incarnation, number: tail.number + 1, previousHash: tail.hash,
            payload: payload)
    }

    func append(_ encoded: EncodedRecord, epoch: UInt64, tiedBy tie: RecordTie? = nil) async throws(AppendError) {
        lease?.beginAppend(at: environment.clock.uptime())
        let position: LogPosition
        do throws(AppendError) {
            if let tie {
                position = try await tie.append(encoded, after: tail.position)
            } else {
                position = try await environment.log(of: id).append(encoded, after: tail.position)
            }
        } catch {
            lease?.endAppend(isAccepted: false)
            throw error
        }
        lease?.endAppend(isAccepted: true)
        advance(by: encoded, epoch: epoch, at: position)
    }

    /// The log has accepted a record.
    func advance(by encoded: EncodedRecord, epoch: UInt64, at position: LogPosition) {
        commits.advanceTail(by: encoded, epoch: epoch, at: position)
        checkpoint.bytesSinceLast += encoded.bytes.count
        recent.add(encoded, at: position)
    }

    /// Gives the answers that wait for a record up to this one.
    func answerWaiters(upTo record: UInt64, _ result: Result<LogPosition, ServiceError>) {
        let due = commits.takeWaiters(upTo: record)
        logShares.reset()
        for waiter in due { waiter.answer(result) }
        commits.reuse(consume due)
    }

    private func recover(from error: AppendError) async {
        endHandOver(false)
        let record: AppendRecovery.Record =
            role != .owner ? .release : keeping.isAppendingLease ? .lease : .data
        switch AppendRecovery(from: error, of: record, shard: id, isShared: environment.ownership != nil) {
        case .refuseWrites:
            refuseWrites()
            commits.settle()
            answerWaiters(upTo: commits.durable, .failure(.noSpace))
            servePutOff()
        case .reload:
            environment.logger.error("disk full: shard \(id) refuses writes", metadata: ["shard": "\(id)"])
            refuseWrites()
            transition(.reload(.noSpace))
            await reload(before: nil)
        case .rollBack(let error):
            environment.logger.warning("reloading shard \(id): \(error.text)", metadata: ["shard": "\(id)"])
            transition(.reload(error))
            await reload(before: nil)
        case .stepDownForNewOwner: await stepDownForNewOwner()
        case .stepDown(let error): await stepDown(with: error)
        case .quarantine(let reason):
            damage = reason
            await stepDown(with: .corrupted(reason))
        case .fail(let error): failShard(error)
        }
    }

    private func refuseWrites() {
        diskReserve?.noteRefusedAppend()
        transition(.refuseWrites(until: environment.clock.now().advanced(by: .seconds(1))))
    }

    /// Ends the shard, and with it a standalone node. Acknowledged commands are in the log; waiting ones get the
    /// error.
    func failShard(_ error: ServiceError) {
        transition(.fail(error))
        tie.take()?.abandon(error)
        commits.dropRecord()
        endCheckpointStart(nil)
        endReload()
        environment.logger.critical("shard \(id) failed: \(error)")
        answerWaiters(upTo: .max, .failure(error))
        endTurns()
        endWaiting(error)
        wake()
        // In a cluster the node's other shards go on.
        if environment.ownership == nil { environment.fail("shard \(id): \(error)") }
    }

    /// Drops memory, which may be ahead of the log, and reads the shard again from the newest checkpoint, or from one
    /// before `generation`. Writes are refused meanwhile, and reads wait.
    private func reload(before generation: UInt64?) async {
        commits.dropRecord()
        let reason = state.reloading ?? .unavailable("the shard is being reloaded", retryAfter: 1)
        tie.take()?.abandon(reason)
        answerWaiters(upTo: .max, .failure(reason))
        // The entries that they wait for may come back with what was lost.
        endWaiting(reason)
        endCheckpointStart(nil)
        // A checkpoint under way is of the memory that is dropped. It gives up, but may be in the middle of a commit.
        while isTakingCheckpoint { await withCheckedContinuation { checkpointEnd = $0 } }
        do {
            let recovered = try await ShardRecovery(environment: environment).recover(id, before: generation)
            // Another node has become owner meanwhile.
            if environment.ownership != nil, recovered.tail.epoch != tail.epoch {
                endReload()
                return await stepDownForNewOwner()
            }
            shard = recovered.shard
            environment.limit(shard)
            shard.transactions.holdInterruptedProjects()
            var end = recovered.tail
            end.isClaimed = tail.isClaimed
            commits.restart(behind: end)
            checkpoint = recovered.checkpoint
            shard.recordInTheMaking = commits.open
            endReload()
        } catch {
            failShard(.corrupted("\(error)"))
        }
    }

    private func endReload() {
        transition(.reloaded)
        (damagedGeneration, overflow) = (nil, nil)
        reloadShares.reset()
        for waiter in exchange(&reloadWaiters, with: []) { waiter.resume() }
    }
}

/// A record on its way to the log.
struct SealedRecord {
    let encoded: EncodedRecord
    let startsCheckpoint: Bool
    let fingerprint: TakenFingerprint?
    let stopwatch = Stopwatch()
}
