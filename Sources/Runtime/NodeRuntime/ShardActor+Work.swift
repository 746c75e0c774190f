internal import Leaderboards
import NIOCore
import NodeCalls
import ShardEngine
internal import Telemetry

// Work is called without a task (docs/internals/request-paths.md): `enqueue`, then the project's turn (`arrive`), then
// `attempt`. The conformance checks at run time that its caller is on the event loop. `assumeIsolated` would allocate
// twice.
extension ShardActor: @preconcurrency WorkReceiver {
    /// Runs work, immediately if the caller is on the shard's event loop and nothing must be waited for. Work of one
    /// project runs in the order in which it was passed on, except for bulk work and work with a `scatteredValue`.
    nonisolated func enqueue(_ work: any ShardWork, at place: ShardPlace) {
        let receiver: any WorkReceiver = self
        if let value = work.scatteredValue {
            return Courier.send(work, at: place, reading: value, to: receiver, on: eventLoop)
        }
        if eventLoop.inEventLoop { return receiver.arrive(work, at: place) }
        Courier.send(work, at: place, to: receiver, on: eventLoop)
    }

    func lookAhead(toValueAt scanPlace: UInt64) -> ValueLookahead? {
        Prefetch.property(&commits)
        Prefetch.property(&parking)
        Prefetch.property(&stepCount)
        Prefetch.object(ObjectIdentifier(waiting))
        turns.prefetch()
        return state.isLent ? nil : ValueLookahead(scanPlace: scanPlace, in: .passUnretained(shard))
    }

    /// Runs work whose turn has come. If it must wait for room, the disk, a reload or a hold, it is attempted again later.
    func attempt(_ work: any ShardWork, at place: ShardPlace, mayWaitForRoom: Bool = true) {
        let isChanging = work.isChanging
        if isChanging, mayWaitForRoom, mustWaitForRoom(work) { return waitForRoom(work, at: place) }
        if !isChanging {
            // Memory is being reloaded. Writes are refused until then.
            if state.isReloading { return attempt(work, at: place, after: []) }
            if work.ageMax != nil, attemptFromMemory(work, at: place) { return }
            if takesFreshReads, !work.isForOwner { return confirm(.work(work, place)) }
        }
        do throws(ServiceError) {
            if isChanging { try admitWrite() } else { try admitReadNow() }
            try expect(place, of: work.project) { work.touches($0) }
            // A crossing must be able to finish.
            if isChanging { try admitWaiter(of: work.holder == nil ? work.project : nil) }
        } catch {
            return work.finish(.failure(error))
        }
        if !parking.isEmpty, work.endsHoldersWait, let holder = work.holder { dropParked(of: holder) }
        if !shard.holds.isEmpty, isBarred(work) { return park(.work(work, place)) }
        if isChanging, environment.quotas.isAnnouncing(work.project) { return park(.work(work, place)) }
        StepInFlight.begin(project: work.project)
        let timer = OperationTimer()
        let missing = missingPieces(for: work)
        let number = missing.isEmpty ? work.looksAt.map { look(work, at: $0) } ?? carryOut(work, at: place) : nil
        timer.end(work.operation, project: work.project)
        StepInFlight.end()
        guard let number else { return attempt(work, at: place, after: missing) }
        chargeExtraCost(of: work)
        if let overflow { return work.finish(.failure(overflow)) }
        if !shard.holds.isEmpty { scheduleLook() }
        defer { if !parking.isEmpty { resumeParked() } }
        if mayAnswer(after: number) || !work.waitsForLog { return work.finish(.success(tail.position ?? .start)) }
        do throws(ServiceError) {
            if !isChanging, work.looksAt != nil || work.holder == nil {
                try admitWaiter(of: work.project)
            }
        } catch {
            return work.finish(.failure(error))
        }
        answer(.work(work), after: number, isBulk: joinsBulkLoad(work))
    }

    /// Work that holds keys doesn't wait for a snapshot, because its holds could expire.
    @inline(__always)
    func missingPieces(for work: any ShardWork) -> [MissingPiece] {
        var missing = work.missing(in: shard)
        addSnapshots(to: &missing) { key in work.isChanging && work.holder == nil && work.touches { $0 == key } }
        return missing
    }

    /// Returns the record that the answer depends on.
    private func carryOut(_ work: any ShardWork, at place: ShardPlace) -> UInt64 {
        if work.isBulk { return runSlice(of: work, at: place) }
        let waiting = waiting.isEmpty ? nil : waiting
        return step { record in work.run(ShardStep(shard: shard, seed: nextSeed(), waiting: waiting), into: &record) }
    }

    /// Runs work that only reads one leaderboard. Returns the record that the answer depends on.
    private func look(_ work: any ShardWork, at key: LeaderboardKey) -> UInt64 {
        read(work)
        // Where everything is durable, so is the leaderboard's last change.
        let record = commits.newest <= commits.durable ? commits.durable : lastChange(of: key)
        return isShared ? fresh(record) : record
    }

    /// Runs work that changes nothing.
    func read(_ work: any ShardWork) {
        var record = makeRecord()
        work.run(ShardStep(shard: shard, seed: nextSeed(), waiting: nil), into: &record)
        precondition(record.isEmpty)
        committer.memory.keep(record)
        chargeExtraCost(of: work)
    }

    func chargeExtraCost(of work: any ShardWork) {
        guard shard.extraCost > 0 else { return }
        let cost = exchange(&shard.extraCost, with: 0)
        turns.charge(work.project, cost: cost)
        if cost >= LoopPause.costMin { committer.pause = LoopPause(after: cost, of: work.project, at: eventLoop.now) }
    }

    /// Waits in a background task of the node.
    private func attempt(_ work: any ShardWork, at place: ShardPlace, after missing: [MissingPiece]) {
        let isStarted = environment.inBackground { [self] in await wait(for: missing, then: work, at: place) }
        if !isStarted { work.finish(.failure(.stopping)) }
    }

    private func wait(for missing: [MissingPiece], then work: any ShardWork, at place: ShardPlace) async {
        do throws(ServiceError) {
            try await admitRead(of: work.project)
            try await load(missing)
        } catch {
            return work.finish(.failure(error))
        }
        attempt(work, at: place)
    }
}
