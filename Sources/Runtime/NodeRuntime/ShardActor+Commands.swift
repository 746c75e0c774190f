internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardEngine
internal import ShardModel
internal import Telemetry

extension ShardActor {
    /// Returns an answer for each index. Throws only if no score has an outcome.
    func submit(
        _ batch: SubmissionBatch, at indices: [Int], project: String, upload: String?, _ place: ShardPlace
    ) async throws(ServiceError) -> [SubmissionAnswer] {
        if batch.hasAttachment { return try await submitWithAttachment(batch, project: project, place).answers }
        var answers = try await submitSome(batch, at: indices, project: project, upload: upload, place)
        var fruitlessCount = 0
        while answers.count < indices.count {
            let rest = Array(indices[answers.count...])
            do throws(ServiceError) {
                guard fruitlessCount < Self.attemptCountMax else { throw .overloaded(retryAfter: 1) }
                // The scores may only have used up their time slice.
                if fruitlessCount > 0 || commits.openByteCount >= bulkBytesMax { try await awaitNextRecord() }
                let more = try await submitSome(
                    batch, at: rest, project: project, upload: upload, place, hasBegun: true)
                if more.isEmpty { fruitlessCount += 1 }
                answers += more
            } catch {
                if answers.isEmpty { throw error }
                answers += repeatElement(SubmissionAnswer(.failure(error), at: .start), count: rest.count)
            }
        }
        return answers
    }

    /// Enters the first scores, as many as the open record has room for.
    private func submitSome(
        _ batch: SubmissionBatch, at indices: [Int], project: String, upload: String?, _ place: ShardPlace,
        hasBegun: Bool = false
    ) async throws(ServiceError) -> [SubmissionAnswer] {
        let byteCount = hasBegun ? 0 : batch.loggedByteCount / max(batch.count, 1) * indices.count
        // A trace names one range of a record's operations.
        if batch.count >= TimeSlice.costMin, Tracer.current == nil {
            if role == .owner { followRevision() }
            let work = BulkSubmission(batch, at: indices, project: project, upload: upload)
            work.refusableByteCount = byteCount
            return try await withCheckedContinuation {
                work.continuation = $0
                arrive(work, at: place)
            }.get()
        }
        try await turn(of: project, cost: indices.count)
        try await awaitRoom(for: project, .init(cost: indices.count, refusableByteCount: byteCount))
        await outlastAnnouncement(of: project)
        for index in indices where hasHeldKeys {
            await outlastHold(
                on: LeaderboardKey(project: project, id: batch.string(batch.submissions[index].leaderboard)))
        }
        try admitWrite()
        var prepared = batch
        while true {
            if upload != nil { followRevision() }
            prepared = shard.uploads.prepare(batch, at: indices, upload: upload, project: project)
            var missing = shard.missing(for: prepared, at: indices, project: project)
            addSnapshots(to: &missing) { key in batch.names(in: project, at: indices) { $0 == key } }
            if missing.isEmpty { break }
            try await load(missing)
            try admitWrite()
        }
        try expect(place, of: project) { batch.names(in: project, at: indices, $0) }
        try admitWaiter(of: project)
        return try await write("submit", project: project) { shard, record in
            shard.submitter.submitLines(prepared, at: indices, project: project, upload: upload, into: &record)
        }.answers
    }

    /// Closes due seasons and removes expired entries, for about 2 ms. Returns how long it worked, or nil if it has no
    /// more to do for now.
    func doDueWork() async throws(ServiceError) -> Duration? {
        resumeWrites()
        let clock = environment.clock
        let begun = clock.uptime()
        var (stepsLeft, hasRoom, hasMore) = (8, true, true)
        guard mayDoOwnWork, shard.hasDueWork(at: clock.now()) else { return nil }
        repeat {
            // A piece can lead to others: a leaderboard to its parts, and those to their seasons.
            var mayLeadOn = true
            for _ in 0..<8 where mayLeadOn && mayDoOwnWork {
                let pieces = shard.missingForDueWork(at: clock.now())
                mayLeadOn = !pieces.isEmpty
                for piece in pieces where mayDoOwnWork {
                    // One that can't be read must not keep the others waiting.
                    do throws(ServiceError) { try await load([piece]) } catch { mayLeadOn = false }
                }
            }
            if mayDoOwnWork { try await load(shard.largeSnapshots.missingForDueWork(at: clock.now())) }
            guard mayDoOwnWork else { return nil }
            let record = step("close seasons") { record in
                let count = shard.doDueWork(into: &record) { key, error in
                    environment.logger.warning(
                        "the timed work of \(key.project)/\(key.id) failed and will be retried: \(error)")
                }
                hasMore = (count > 0 || mayLeadOn) && shard.hasDueWork(at: record.time)
                hasRoom = record.hasRoomForDueWork
            }
            let overdue = exchange(&shard.atomicSubmissions.overdue, with: [])
            let crossings = exchange(&shard.transactions.overdue, with: [])
            if let overflow { throw overflow }
            if !hasMore || !overdue.isEmpty || !crossings.isEmpty {
                _ = try await durable(record)
                // Only now is it certain that the log has them.
                environment.overdue.add(overdue)
                environment.overdueCrossings.add(crossings)
            }
            guard hasMore, mayDoOwnWork else { return nil }
            stepsLeft -= 1
        } while stepsLeft > 0 && hasRoom && clock.uptime() - begun < .milliseconds(2)
        let work = clock.uptime() - begun
        if !hasRoom { _ = try await durable(commits.newest) }
        await giveWay()
        return work
    }

    /// Frees unused values of dimensions. It takes at least one step, and doesn't wait for the log.
    func sweepValues(until deadline: Duration) async {
        guard mayDoOwnWork else { return }
        var begun = environment.clock.uptime()
        for number in shard.dimensionValues.due(at: environment.clock.now()) {
            var hasMore = true
            while hasMore, mayDoOwnWork {
                for piece in shard.dimensionValues.missing(toSweep: number) where mayDoOwnWork {
                    // Values stay if what may refer to them can't be read.
                    do throws(ServiceError) { try await load([piece]) } catch { break }
                }
                guard mayDoOwnWork else { return }
                do throws(ServiceError) { try admitWrite() } catch { return }
                _ = step("free dimension values") { hasMore = shard.dimensionValues.sweep(number, into: &$0) }
                let now = environment.clock.uptime()
                if now >= deadline { return }
                guard now - begun > .milliseconds(1) else { continue }
                await rest(after: now - begun)
                begun = environment.clock.uptime()
            }
        }
    }

    /// Leaves processor and disk to commands, while much is due.
    private func rest(after work: Duration) async {
        if work > .zero { try? await environment.clock.sleep(for: min(work * Self.restFactor, .milliseconds(100))) }
    }

    /// The rest after work that is due, as a multiple of it.
    private static var restFactor: Int { 4 }
}

extension ShardActor {
    func keys(of project: String, at place: ShardPlace? = nil) async throws(ServiceError) -> [LeaderboardKey] {
        let now = environment.clock.now()
        return try await showKeys(of: project, at: place) { shard in shard.keys(of: project, at: now) }
    }

    /// As `show`, with the project's shelf in memory.
    func showKeys<Value: Sendable>(of project: String, at place: ShardPlace?, _ body: (Shard) -> Value)
        async throws(ServiceError) -> Value
    {
        while true {
            var isServed = true
            let shown = try await show(at: place, for: project) { shard in
                isServed = place == nil || serves(project)
                return shard.missingStore(of: project).isEmpty ? body(shard) : nil
            }
            guard isServed else { throw .divided }
            if let value = shown.value { return value }
            try await admitRead(of: project)
            try await load(shard.missingStore(of: project))
        }
    }

    /// Returns something about the whole shard, once everything that it reflects is durable.
    ///
    /// - Parameter place: the keys that the caller takes it to have
    func show<Value: Sendable>(
        at place: ShardPlace? = nil, for project: String = "", needsLease: Bool = true, _ body: (Shard) -> Value
    ) async throws(ServiceError) -> Positioned<Value> {
        while true {
            try await admitRead(of: project)
            if let place, !has(place) || place.separationCount != separationCount { throw .divided }
            let value = SlowLog.measure("read keys or usage", project: project) { body(shard) }
            if let position = try await shown(needsLease ? fresh(commits.newest) : commits.newest, to: project) {
                return Positioned(value, at: position)
            }
        }
    }

    /// Loads what a question needs. Returns the time for which it is answered.
    func prepareRead(
        _ key: LeaderboardKey, _ board: BoardSelector, parts: (Shard, Timestamp) -> [MissingPiece] = { _, _ in [] }
    ) async throws(ServiceError) -> Timestamp {
        while true {
            await outlastHold(on: key)
            try await admitRead(of: key.project)
            let now = currentTime
            var missing = shard.missing(for: key, board, now: now)
            if missing.isEmpty { missing = parts(shard, now) }
            if missing.isEmpty { return now }
            try await load(missing)
        }
    }

    /// Waits until the records that an answer shows are durable. Nil if they were dropped from memory instead: the
    /// caller looks again.
    private func shown(_ record: UInt64, to project: String, _ patience: Duration? = nil) async throws(ServiceError)
        -> LogPosition?
    {
        if record > commits.durable {
            try admitWaiter(of: project)
            if isLogSilent { throw silence }
        }
        do {
            return try await durable(record, patience)
        } catch {
            // A question changes nothing, so its outcome can't be unknown.
            if isLogSilent { throw silence }
            if state.reloading == error || error == .noSpace { return nil }
            throw error
        }
    }

    /// The record with a leaderboard's last change.
    func lastChange(of key: LeaderboardKey) -> UInt64 {
        // Its deletion may not be durable yet either.
        shard.contains(key) ? shard.lastChange(of: key) : commits.newest
    }

    /// Reads from memory, and returns when the records that the answer shows are durable. Nil if they were dropped
    /// instead.
    func read<Value: Sendable>(
        _ key: LeaderboardKey, relaxed: Bool, _ patience: Duration? = nil, _ body: (Shard) throws(Refusal) -> Value
    ) async throws(ServiceError) -> Positioned<Value>? {
        try admitReadNow()
        try expect(key)
        let result: Result<Value, Refusal>
        do { result = .success(try body(shard)) } catch { result = .failure(error) }
        var position = tail.position ?? .start
        if !relaxed {
            guard let durable = try await shown(fresh(lastChange(of: key)), to: key.project, patience) else {
                return nil
            }
            position = durable
        }
        do { return Positioned(try result.get(), at: position) } catch { throw .refused(error) }
    }
}

extension Positioned where Value == [SubmissionOutcome] {
    fileprivate var answers: [SubmissionAnswer] { value.map { SubmissionAnswer(.success($0), at: position) } }
}
