internal import ClusterTopology
internal import Leaderboards
internal import Logging
internal import NIOCore
internal import NIOPosix
import NodeCalls
import ShardEngine
internal import ShardModel
internal import StoragePorts
internal import Telemetry

/// The checkpoints of a shard, and how much has happened since.
struct CheckpointProgress {
    /// The stored generations, oldest first; at most two.
    var generations: [UInt64] = []
    /// The number of the last record that the newest one reflects.
    var lastNumber: UInt64 = 0
    /// The position of that record.
    var lastPosition: LogPosition?
    /// The last position that the one before reflects. The log is needed from here on.
    var previousPosition: LogPosition?
    /// When the last one was taken.
    var lastTime: Timestamp?
    /// The uptime at which telemetry first saw a change that the last one lacks.
    var changedAt: Duration?
    /// Why the last attempt failed.
    var failure: String?
    /// How much log was written since.
    var bytesSinceLast = 0
    /// How much the last checkpoint wrote, or the one under way.
    var writtenBytes = 0
}

extension ShardActor {
    /// Whether a checkpoint is due.
    func needsCheckpoint() -> Bool {
        resumeWrites()
        guard role != .vacant, !state.isLent, !isTakingCheckpoint, !state.isReloading, tail.number > 0 else {
            return false
        }
        switch state.admission {
        case .failed: return false
        case .stopping: return shard.isDirty
        // A shared log has room again only after checkpoints.
        case .refusingWrites: if environment.ownership == nil { return false }
        case .serving: break
        }
        if isKeepingCheckpoints { return false }
        if hasLogToGiveBack { return true }
        // Half a parcel would be written as a part of the manifest.
        guard shard.isDirty, !shard.moves.isReceiving else { return false }
        if checkpoint.bytesSinceLast >= checkpointDistance { return true }
        let now = environment.clock.now()
        guard let last = checkpoint.lastTime else {
            checkpoint.lastTime = now
            return false
        }
        return last.advanced(by: environment.configuration.checkpointAge) <= now
    }

    /// How much log makes a checkpoint due. After one that wrote a great deal, because changes are spread over a large
    /// shard, the log must grow as much: at most half of all writes are for checkpoints.
    private var checkpointDistance: Int {
        max(environment.configuration.checkpointBytes, wasLastCheckpointLarge ? checkpoint.writtenBytes : 0)
    }

    private var wasLastCheckpointLarge: Bool {
        checkpoint.writtenBytes >= environment.configuration.largeCheckpointBytes
    }

    /// Stores the shard as it is now, a few chunks at a time with commands in between. False if that failed.
    func takeCheckpoint() async -> Bool {
        guard !isTakingCheckpoint, !state.isLent, role != .vacant, !state.isReloading,
            !state.isStopping || !commits.hasRecord
        else {
            return false
        }
        isTakingCheckpoint = true
        defer {
            SlowLog.measure("end checkpoint") { shard.restAll() }
            endCheckpoint()
        }
        let slowStart = wasLastCheckpointLarge ? Self.slowStart : .zero
        guard let position = await startCheckpoint() else { return false }
        shard.setCheckpointPosition(position)
        do throws(CheckpointStoreError) {
            try await storeChunks(slowlyUntil: .now() + slowStart)
            try await storeManifests()
        } catch {
            shard.abandonCheckpoint()
            if error == Self.stopping {
                environment.logger.info("skipping the checkpoint of shard \(id): the node is stopping")
            } else {
                checkpoint.failure = "\(error)"
                environment.logger.error("checkpoint of shard \(id) failed; the data is safe in the log: \(error)")
            }
            return false
        }
        (checkpoint.changedAt, checkpoint.failure) = (nil, nil)
        warnOfRequestLimit()
        await removePieces()
        return true
    }

    func endCheckpoint() {
        isTakingCheckpoint = false
        checkpointEnd.take()?.resume()
        endLending()
    }

    /// Fixes the content of a checkpoint. Returns the position of the last record that it reflects, once that record is
    /// durable.
    ///
    /// A checkpoint reflects a record, so it begins when memory equals the log with that record. If no record is open
    /// or on its way, that is now. Otherwise it is the moment at which `run` seals the open record: under load there is
    /// never a moment of rest.
    private func startCheckpoint() async -> LogPosition? {
        if state.failure != nil { return nil }
        if !commits.hasRecord, commits.durable + 1 >= commits.open {
            beginCheckpoint(at: tail.position ?? .start, number: tail.number, hash: tail.hash)
            return tail.position ?? .start
        }
        return await withCheckedContinuation { checkpointStart = $0 }
    }

    /// Called by `run` when the log has caught up with memory.
    func startCheckpointIfWanted() {
        guard checkpointStart != nil, !state.isReloading else { return }
        if state.failure != nil { return endCheckpointStart(nil) }
        beginCheckpoint(at: tail.position ?? .start, number: tail.number, hash: tail.hash)
        endCheckpointStart(tail.position ?? .start)
    }

    func beginCheckpoint(at position: LogPosition, number: UInt64, hash: ChainHash) {
        let timer = OperationTimer()
        defer { timer.end("begin checkpoint") }
        shard.beginCheckpoint(
            generation: (checkpoint.generations.last ?? 0) + 1, position: position, number: number, hash: hash,
            epoch: tail.epoch)
        checkpoint.bytesSinceLast = 0
        checkpoint.writtenBytes = 0
        checkpoint.lastTime = environment.clock.now()
        keeping.isWanted = false
    }

    func endCheckpointStart(_ position: LogPosition?) { checkpointStart.take()?.resume(returning: position) }

    /// Throws if the checkpoint under way is of no use any more.
    func checkUse() throws(CheckpointStoreError) {
        if state.isReloading { throw .failed("the shard is being reloaded") }
        if role == .vacant { throw .failed("the shard is another node's") }
        if state.failure != nil { throw .failed("the shard failed") }
    }

    private func storeChunks(slowlyUntil slowEnd: NIODeadline) async throws(CheckpointStoreError) {
        // Chunks that commands have set aside come all at once, and can fill many batches.
        var pieces: [(piece: StoredPiece, bytes: [UInt8])] = []
        while true {
            let begin = NIODeadline.now()
            let restFactor = environment.configuration.checkpointRest * (begin < slowEnd ? 4 : 1)
            let stepsBefore = stepCount
            var waited = TimeAmount.zero
            // How much longer commands may run for the work on this batch.
            var owed: TimeAmount { (NIODeadline.now() - begin - waited) * restFactor - waited }
            var batch = CheckpointBatch()
            while !batch.isFull {
                if pieces.isEmpty {
                    let byteCount = environment.configuration.checkpointSliceBytes
                    pieces = SlowLog.measure("checkpoint") { shard.takePieces(byteCount: byteCount) }.reversed()
                }
                if pieces.isEmpty { break }
                while !batch.isFull, let (piece, bytes) = pieces.popLast() {
                    batch.write(bytes, to: CheckpointKey(piece, of: id))
                }
                // Commands go first, unless they have left the checkpoint less than its share of the event loop.
                let (pause, pauseBegin) = (owed, NIODeadline.now())
                if pause < .zero { continue }
                await giveWay()
                if stepCount != stepsBefore { await rest(for: pauseBegin + pause - NIODeadline.now()) }
                waited = waited + min(NIODeadline.now() - pauseBegin, pause + Self.countedWaitMax)
                try checkUse()
            }
            if batch.isEmpty { return }
            try await commit(batch)
            if stepCount != stepsBefore { await rest(for: owed) }
        }
    }

    /// Leaves processor and disk to commands for a while.
    private func rest(for time: TimeAmount) async {
        guard time > .zero, state.isServing, !state.isFrozen else { return }
        let pause = min(time, Self.restMax)
        await withCheckedContinuation { continuation in
            eventLoop.scheduleTask(in: pause) { continuation.resume() }
        }
    }

    /// When a large checkpoint begins, scattered commands each copy a twig. Until most are copied, it rests longer.
    private static let slowStart = TimeAmount.seconds(2)
    /// Upper limit, so that a node doesn't wait longer when it stops.
    private static let restMax = TimeAmount.milliseconds(500)
    /// So that catching up after one long step of others isn't a long step itself.
    private static let countedWaitMax = TimeAmount.milliseconds(20)

    private func storeManifests() async throws(CheckpointStoreError) {
        let (manifest, leaderboards, removals) = SlowLog.measure("end checkpoint") { shard.finishCheckpoint() }
        var batch = CheckpointBatch()
        for (piece, bytes) in leaderboards {
            batch.write(bytes, to: CheckpointKey(piece, of: id))
            // A leaderboard's manifest has no effect until the shard's manifest names it.
            if batch.isFull {
                try await commit(batch)
                batch = CheckpointBatch()
            }
        }
        environment.ownership?.exchange.shelf.forget(id, manifest.generation)
        batch.write(
            SlowLog.measure("end checkpoint") { manifest.encoded() },
            to: CheckpointKey(manifest: manifest.generation, of: id))
        if checkpoint.generations.count > 1 {
            batch.remove(CheckpointKey(manifest: checkpoint.generations[0], of: id))
        }
        try await commit(batch)
        SlowLog.measure("end checkpoint") { shard.completeCheckpoint() }
        checkpoint.generations.append(manifest.generation)
        if checkpoint.generations.count > 2 { checkpoint.generations.removeFirst() }
        checkpoint.previousPosition = checkpoint.lastPosition
        checkpoint.lastPosition = manifest.position
        checkpoint.lastNumber = manifest.number
        unusedPieces += removals
    }

    /// Deletes pieces that only a removed checkpoint needed. The new checkpoint is valid even if this fails; what is
    /// left is deleted after the next checkpoint, or when the shard is recovered.
    private func removePieces() async {
        while !unusedPieces.isEmpty {
            var batch = CheckpointBatch()
            var count = 0
            while count < unusedPieces.count, !batch.isFull {
                batch.remove(CheckpointKey(unusedPieces[count], of: id))
                count += 1
            }
            do throws(CheckpointStoreError) {
                try await commit(batch)
            } catch {
                if error != Self.stopping {
                    environment.logger.warning("can't delete old checkpoint data of shard \(id) yet: \(error)")
                }
                return
            }
            unusedPieces.removeFirst(count)
        }
    }

    /// - Parameter isCounted: whether it adds to the size of the current checkpoint
    func commit(_ batch: CheckpointBatch, isCounted: Bool = true) async throws(CheckpointStoreError) {
        if isCounted { checkpoint.writtenBytes += batch.byteCount }
        let store = environment.store
        try await environment.threads.run(or: Self.stopping) { () throws(CheckpointStoreError) in
            try store.commit(batch)
        }
    }

    private static var stopping: CheckpointStoreError { .failed(ServiceError.stoppingReason) }

    /// The position from which the log is needed; nil if this shard needs none of it.
    func neededLogPosition() -> LogPosition? {
        guard tail.number > 0 else { return nil }
        return checkpoint.previousPosition ?? .start
    }

    /// Brings the last record and both checkpoints of an idle shard forward in the log, so that old segments can be
    /// removed. Costs one record and two small manifests.
    func renew(below position: LogPosition) async {
        guard role == .owner, tail.number > 0, !shard.isDirty, state.isSteady else { return }
        if let last = tail.position, last < position {
            appendLease()
            do throws(ServiceError) { _ = try await durable(commits.open) } catch { return }
        }
        for _ in 0..<2 where (checkpoint.previousPosition ?? .start) < position {
            guard await takeCheckpoint() else { return }
        }
    }
}
