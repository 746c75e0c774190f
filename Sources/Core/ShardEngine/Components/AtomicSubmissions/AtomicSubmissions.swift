package import Leaderboards
package import ShardModel

/// What a leaderboard has promised to transactions, and the players whom it holds for them.
package struct AtomicSubmissions {
    let shard: Shard

    struct State {
        var overdue: [OverduePromise] = []
        var demand: JointDemand?
    }

    /// Transactions that `doDueWork` has found unfinished. The node takes them, and settles them.
    package var overdue: [OverduePromise] {
        get { shard.states.atomicSubmissions.overdue }
        nonmutating _modify { yield &shard.states.atomicSubmissions.overdue }
    }

    /// Only during the trial of a batch.
    var demand: JointDemand? {
        get { shard.states.atomicSubmissions.demand }
        nonmutating _modify { yield &shard.states.atomicSubmissions.demand }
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

    func hasGivenUp(_ transaction: Transaction) -> Bool {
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
            .closing, .rewrite, .retirement:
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
