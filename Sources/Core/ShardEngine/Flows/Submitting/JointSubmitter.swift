package import Leaderboards
package import ShardModel

/// The steps of an atomic submission in one leaderboard. A batch has each user once, and what it needs is loaded.
package struct JointSubmitter {
    let shard: Shard

    /// Promises to enter scores if `decider` decides so, and holds their users' entries until then.
    ///
    /// Returns the outcomes of a trial. Nothing is promised if one is a refusal or was remembered.
    package func prepare(
        _ transaction: Transaction, _ batch: SubmissionBatch, in key: LeaderboardKey, decider: String,
        into record: inout RecordBuilder
    ) throws(Refusal) -> [SubmissionOutcome] {
        let leaderboard = try shard.defined(key, at: record.time)
        if leaderboard.form.isTournament { throw .objection(.mustDecide) }
        let dueAt = record.time.advanced(by: Transaction.patience)
        // As a fence, a start in the future would stop the transactions of nodes with right clocks.
        if transaction.startedAt > dueAt { throw .objection(.busy) }
        let outcomes = pass(.trial, batch, in: leaderboard, isForPromise: true, &record)
        guard outcomes.allSatisfy(\.isFresh) else { return outcomes }
        var batch = batch
        batch.network = nil
        let count = shard.byteCount(toEnter: batch, in: leaderboard, &record)
        try record.requireCapacity(count)
        let promise = Promise(transaction: transaction, partners: [decider], batch: batch, dueAt: dueAt)
        // One that can't be read again would be half a transaction.
        guard (try? Promise.decode(promise.encoded)) != nil else { throw .objection(.busy) }
        shard.note(Note.promise(transaction), promise, in: leaderboard, &record)
        for user in batch.users { shard.note(Note.hold(on: user), transaction, in: leaderboard, &record) }
        return outcomes
    }

    /// Enters all scores, and so decides that the others do. If one is refused or was remembered, returns the trial instead.
    package func decide(
        _ transaction: Transaction, _ batch: SubmissionBatch, in key: LeaderboardKey, for others: [String],
        into record: inout RecordBuilder
    ) throws(Refusal) -> [SubmissionOutcome] {
        let leaderboard = try shard.defined(key, at: record.time)
        if !others.isEmpty, leaderboard.hasGivenUp(transaction) { throw .objection(.busy) }
        let outcomes = pass(.trial, batch, in: leaderboard, &record)
        guard outcomes.allSatisfy(\.isFresh) else { return outcomes }
        if let round = try? Round(of: leaderboard, at: leaderboard.time(at: record.time)) {
            try round.requireRoom(for: batch.users.count { round.seat(of: $0) == nil })
        }
        // The promise has the ids of the others.
        try shard.reserveRoom(for: batch, in: leaderboard, extra: record.measure { $0.writeRuns(others) }, &record)
        if !others.isEmpty {
            let promise = Promise(
                transaction: transaction, partners: others, batch: SubmissionBatch(),
                dueAt: record.time.advanced(by: Transaction.patience))
            shard.note(Note.promise(transaction), promise, in: leaderboard, &record)
        }
        return pass(.decided, batch, in: leaderboard, &record)
    }

    /// Only the trial, for a request that was carried out before.
    package func recall(_ batch: SubmissionBatch, in key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal) -> [SubmissionOutcome]
    {
        pass(.trial, batch, in: try shard.defined(key, at: record.time), &record)
    }

    /// Drops a promise, and enters its scores if the transaction is committed. Does nothing the second time.
    package func finish(
        _ transaction: Transaction, isCommitted: Bool, in key: LeaderboardKey, into record: inout RecordBuilder
    ) throws(Refusal) -> [SubmissionOutcome] {
        let leaderboard = try shard.resident(key, at: record.time)
        guard let promise = leaderboard[Note.promise(transaction)] else { return [] }
        if isCommitted, !promise.isDecided {
            try shard.reserveRoom(for: promise.batch, in: leaderboard, isPromised: true, &record)
        }
        shard.note(Note.promise(transaction), nil, in: leaderboard, &record)
        for user in promise.batch.users { shard.note(Note.hold(on: user), nil, in: leaderboard, &record) }
        guard isCommitted else { return [] }
        let outer = shard.setCause(
            EventCause(.commit, in: leaderboard, number: Int64(bitPattern: transaction.number)), &record)
        defer { shard.setCause(outer, &record) }
        return pass(.promised, promise.batch, in: leaderboard, &record)
    }

    private func pass(
        _ passage: Submitter.Passage, _ batch: SubmissionBatch, in leaderboard: Leaderboard, isForPromise: Bool = false,
        _ record: inout RecordBuilder
    ) -> [SubmissionOutcome] {
        if passage == .trial { shard.atomicSubmissions.demand = JointDemand() }
        shard.atomicSubmissions.demand?.isForPromise = isForPromise
        defer { shard.atomicSubmissions.demand = nil }
        return batch.bytes.withUnsafeBytes { bytes in
            batch.submissions.map { submission in
                do throws(Refusal) {
                    return try shard.submitter.outcome(
                        of: submission, from: batch, in: bytes, project: leaderboard.key.project, passage, into: &record
                    )
                } catch {
                    return SubmissionOutcome(status: .refused(error))
                }
            }
        }
    }

    /// Throws if a score that fits alone doesn't fit after the earlier ones of its batch.
    @inline(never)
    func addToTrial(
        _ operation: SubmissionOperation, within share: StorageShare?, in whole: Leaderboard, at time: Timestamp
    ) throws(Refusal) {
        guard var demand = shard.atomicSubmissions.demand else { return }
        let now = whole.time(at: time)
        for window in whole.definition.windows where operation.lateSeason(of: window.name) == nil {
            let count = demand.seasons[window.name]?.count ?? 0
            guard let season = try shard.seasonToOpen(of: window, at: operation.at, in: whole, now: now),
                demand.seasons[window.name, default: []].insert(season.id).inserted
            else { continue }
            try shard.requireRoom(toOpen: season, of: window, besides: count, in: whole, now: now)
        }
        demand.growth += shard.quotas.growth(by: operation, in: whole)
        func isNew(_ level: LevelKey) -> Bool { shard.number(of: level, in: whole) == nil }
        for level in whole.levels(of: operation.attributes) {
            if demand.levels.contains(where: { $0.dimension == level.dimension && $0.value == level.value }) {
                if isNew(level) { demand.growth.storedBytes -= StoredBytes.ofLeaderboard(level.key) }
                continue
            }
            // An earlier score's empty level may have been freed to make room for this one.
            if isNew(level) { try shard.requireRoom(toCreate: level, of: whole, besides: demand.levels.filter(isNew)) }
            demand.levels.append(level)
        }
        try whole.account?.require(demand.growth)
        if shard.reviews.wouldHide(operation, in: whole, at: time) {
            demand.hiddenCount += 1
            try shard.requireRoom(toHide: demand.hiddenCount, in: whole, byRule: true)
        }
        if demand.isForPromise, let share { share.charge(try share.growth(by: operation, in: whole), in: whole) }
        shard.atomicSubmissions.demand = demand
    }
}

extension Shard {
    package var jointSubmitter: JointSubmitter { JointSubmitter(shard: self) }
}
