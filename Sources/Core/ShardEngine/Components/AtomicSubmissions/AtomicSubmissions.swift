package import Leaderboards
package import ShardModel

/// The steps of a transaction in one leaderboard. A batch has each user once, and what it needs is loaded.
package struct AtomicSubmissions {
    let shard: Shard

    struct State {
        var overdue: [OverduePromise] = []
        /// Only during the trial of a batch.
        var demand: JointDemand?
    }

    /// Transactions that `doDueWork` has found unfinished. The node takes them, and settles them.
    package var overdue: [OverduePromise] {
        get { shard.states.atomicSubmissions.overdue }
        nonmutating _modify { yield &shard.states.atomicSubmissions.overdue }
    }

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

    /// Whether this leaderboard has decided a transaction. If not, it never will.
    package func inquire(_ transaction: Transaction, in key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal) -> Bool
    {
        let leaderboard = try shard.resident(key, at: record.time)
        if leaderboard[Note.promise(transaction)] != nil { return true }
        if !leaderboard.isPlainSet, !leaderboard.hasGivenUp(transaction) {
            shard.note(Note.fence, transaction, in: leaderboard, &record)
        }
        return false
    }

    /// Adds the overdue promises to `overdue`, and lets them be due again later. Returns how many there are.
    func findOverdue(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        var count = 0
        for var promise in leaderboard.promises
        where promise.dueAt <= record.time && record.hasRoomForDueWork {
            promise.dueAt = record.time.advanced(by: Transaction.patience)
            shard.note(Note.promise(promise.transaction), promise, in: leaderboard, &record)
            overdue.append(OverduePromise(key: leaderboard.key, promise: promise))
            count += 1
        }
        return count
    }

    private func pass(
        _ passage: Submitter.Passage, _ batch: SubmissionBatch, in leaderboard: Leaderboard, isForPromise: Bool = false,
        _ record: inout RecordBuilder
    ) -> [SubmissionOutcome] {
        if passage == .trial { shard.states.atomicSubmissions.demand = JointDemand() }
        shard.states.atomicSubmissions.demand?.isForPromise = isForPromise
        defer { shard.states.atomicSubmissions.demand = nil }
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
}

extension Leaderboard {
    var promises: [Promise] {
        hasNotes ? members.notes.values(withPrefix: Note.promises.bytes).map { Note.value(validated: $0) } : []
    }

    func notePromiseChange(_ key: [UInt8]) {
        if key.starts(with: Note.promises.bytes) { findNextSettling() }
    }

    func findNextSettling() { members.states.nextSettling = promises.map(\.dueAt).min() }

    func isHeld(_ user: some Sequence<UInt8>) -> Bool {
        members.states.nextSettling != nil && self[Note.hold(on: Array(user))] != nil
    }

    fileprivate func hasGivenUp(_ transaction: Transaction) -> Bool {
        self[Note.fence].map { transaction.startedAt <= $0.startedAt } ?? false
    }
}

extension SubmissionOutcome {
    package var refusal: Refusal? { if case .refused(let refusal) = status { refusal } else { nil } }

    /// Neither refused nor remembered.
    package var isFresh: Bool { refusal == nil && !isReplay }
}

extension SubmissionBatch {
    var users: [[UInt8]] { submissions.map { Array(text($0.user)) } }
}

extension AtomicSubmissions: ShardComponent {
    static var storage: [ComponentStorage] {
        [.notes(["t": Promise.self, "h": Transaction.self, "f": Transaction.self]), .memory]
    }
    static let payer = Payer.project

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) throws(Refusal) {
        switch event {
        case .levelClear(let whole, _): if !whole.promises.isEmpty { throw .objection(.busy) }
        // A deletion waits for promises, and `RestoreSource.settle` has finished those of a backup.
        case .deletion, .partialRestore: break
        case .creation, .redefinition, .reranking, .undeletion, .erasure, .selfErasure, .projectErasure, .purge,
            .closing, .rewrite:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var atomicSubmissions: AtomicSubmissions { AtomicSubmissions(shard: self) }
}
