package import Leaderboards
package import ShardModel

/// Strings, hashes and sets of the Redis protocol (docs/decisions/0047). They are the notes of a *value store*: a
/// leaderboard without entries, which is checkpointed, evicted and counted like any other. A project has one in each
/// shard that has values of it.
///
/// Precondition: everything that `missing(for:)` returns is loaded.
package struct RedisValues {
    let shard: Shard

    struct State {
        var watches = ValueWatches()
        /// The value store of the last command.
        var lastStore: Leaderboard?
    }

    var watches: ValueWatches {
        get { shard.states.values.watches }
        nonmutating _modify { yield &shard.states.values.watches }
    }

    func forgetLastStore() { shard.states.values.lastStore = nil }

    /// The value of a key; nil if it has expired by `now`.
    package func value(_ key: LeaderboardKey, at now: Timestamp) -> StoredValue? {
        guard let store = valueStore(of: key), let head = store.members.notes.head(of: key.id),
            head.deadline ?? .never > now
        else { return nil }
        store.lastUse = now
        return StoredValue(store: store, head: head)
    }

    /// Throws if the plan has no room for `byteCount` more bytes in a key's value.
    package func requireRoom(forValue key: LeaderboardKey, growingBy byteCount: Int) throws(Refusal) {
        var growth = Holdings(storedBytes: max(byteCount, 0))
        if shard.numbers[key.valueStore] == nil {
            try shard.requireRoomForLeaderboard(in: key.project)
            growth.storedBytes += StoredBytes.ofLeaderboard(key.valueStore)
        }
        if growth.storedBytes > 0 { try shard.account(of: key.project).require(growth) }
    }

    /// Precondition: `requireRoom` has passed, and the key has no sorted set, and no value that doesn't suit the change.
    ///
    /// - Parameter seed: a random number
    package func change(
        _ key: LeaderboardKey, _ change: ValueChange, seed: UInt64, into record: inout RecordBuilder
    ) {
        deleteIfExpired(key, into: &record)
        if case .rename(let id) = change {
            deleteIfExpired(LeaderboardKey(project: key.project, id: id), into: &record)
        }
        if let own = ownStore(of: key) {
            if change == .remove { return shard.delete(SortedSet(leaderboard: own), into: &record) }
            moveToCommonStore(key, seed: seed, into: &record)
        }
        let store = makeStore(of: key.project, seed: seed, into: &record)
        carryOut(ValueOperation(store: store.number, id: key.id, change: change), into: &record)
    }

    /// Nil while it is only on disk.
    func valueStore(of key: LeaderboardKey) -> Leaderboard? { ownStore(of: key) ?? valueStore(ofProject: key.project) }

    /// The project's value store. Creates it if necessary.
    func makeStore(of project: String, seed: UInt64, into record: inout RecordBuilder) -> Leaderboard {
        let key = LeaderboardKey(project: project, id: LeaderboardKey.valueStoreID)
        return residentStore(key) ?? shard.define(key, .valueStore, seed: seed, into: &record)
    }

    func residentStore(_ key: LeaderboardKey) -> Leaderboard? {
        guard let number = shard.numbers[key], case .resident(let store)? = shard.leaderboards[number],
            store.kind.holdsValues
        else {
            return nil
        }
        return store
    }

    /// Older data has value stores of one value, under the value's key. They are listed and expire as plain sets do.
    private func ownStore(of key: LeaderboardKey) -> Leaderboard? {
        key.liesTogether || key.isHidden ? nil : residentStore(key)
    }

    private func moveToCommonStore(_ key: LeaderboardKey, seed: UInt64, into record: inout RecordBuilder) {
        guard let value = value(key, at: record.time) else { return }
        store(value.making, madeBy: .value(of: key.id), in: key, seed: seed, into: &record)
        if let deadline = value.deadline { change(key, .setDeadline(deadline), seed: seed, into: &record) }
    }

    func carryOut(_ operation: ValueOperation, into record: inout RecordBuilder) {
        shard.begin(.changeValue, in: &record)
        operation.write(to: &record.writer)
        apply(operation)
    }

    func apply(_ operation: ValueOperation) {
        let store = shard.residentLeaderboard(operation.store)
        let key = LeaderboardKey(project: store.key.project, id: operation.id)
        // Nobody can tell that a value which had expired is gone now.
        if shard.states.values.watches.isWatching, operation.change != .remove || value(key, at: shard.time) != nil {
            watches.noteChange(of: key)
        }
        if case .rename(let id) = operation.change {
            watches.noteChange(of: LeaderboardKey(project: key.project, id: id))
        }
        shard.savepoint?.willChangeValues(on: store)
        let byteCount = store.members.notes.byteCount
        store.changeNotes { $0.apply(operation.change, to: operation.id, listsDeadlines: store.kind == .valueStore) }
        shard.quotas.noteScratch(after: operation.change, of: key, growth: store.members.notes.byteCount - byteCount)
        if store.kind == .valueStore, case .setDeadline(let deadline?) = operation.change {
            store.nextExpiry = min(store.nextExpiry ?? deadline, deadline)
        }
        switch key.purpose {
        case .intent, .footprint, .lock, .restored: break
        default: store.account?.counters.setEntriesChanged &+= UInt64(operation.change.entryCount)
        }
        shard.changed(store)
        if key.isHidden, store.members.notes.head(of: key.id) == nil { shard.quotas.dropScratch(of: key) }
        store.enlist()
    }

    // MARK: Expiry

    func removeValueIfExpired(_ key: LeaderboardKey, into record: inout RecordBuilder) {
        guard let store = valueStore(ofProject: key.project), store.nextExpiry ?? .never <= record.time,
            key.purpose != .intent, key.purpose != .footprint,
            store.members.notes.head(of: key.id)?.deadline ?? .never <= record.time
        else { return }
        carryOut(ValueOperation(store: store.number, id: key.id, change: .remove), into: &record)
    }

    /// Deletes a key's set or value if it has expired, so that the key can be reused. Ignores a set that is only on disk: it was
    /// still alive when the caller asked what to load.
    func deleteIfExpired(_ key: LeaderboardKey, into record: inout RecordBuilder) {
        removeValueIfExpired(key, into: &record)
        guard let number = shard.numbers[key], case .resident(let leaderboard)? = shard.leaderboards[number],
            leaderboard.isExpired(at: record.time)
        else { return }
        shard.delete(SortedSet(leaderboard: leaderboard), into: &record)
    }

    /// Deletes whatever a key has. Precondition: it isn't a leaderboard with a definition.
    package func remove(_ key: LeaderboardKey, into record: inout RecordBuilder) {
        deleteIfExpired(key, into: &record)
        if let set = shard.sortedSet(key, at: record.time) {
            shard.delete(set, into: &record)
        } else if value(key, at: record.time) != nil {
            change(key, .remove, seed: 0, into: &record)
        }
    }

    /// Replaces whatever a key has by a value.
    ///
    /// - Parameter making: what the recipe makes
    package func store(
        _ making: ValueChange, madeBy recipe: Recipe, in key: LeaderboardKey, seed: UInt64,
        into record: inout RecordBuilder
    ) {
        let (staged, store) = (
            key.hidden(.staged, 0), makeStore(of: key.project, seed: seed, into: &record)
        )
        shard.advanceTime(to: record.time)
        apply(ValueOperation(store: store.number, id: staged.id, change: making))
        shard.log(recipe, of: staged, in: store, &record)
        remove(key, into: &record)
        if value(staged, at: record.time) != nil { change(staged, .rename(to: key.id), seed: seed, into: &record) }
    }
}

extension ValueChange {
    package static func makingSet(of members: [ScoredMember]) -> ValueChange {
        .putFields(.set, members.map { ValueField($0.member) })
    }

    /// As usage counts it.
    fileprivate var entryCount: Int {
        switch self {
        case .putFields(_, let fields): fields.count
        case .removeFields(let names): names.count
        case .setString, .patch: 1
        case .remove, .setDeadline, .rename: 0
        }
    }
}

extension RedisValues: ShardComponent {
    static var storage: [ComponentStorage] { [.keys(.valueStore), .keys(.legacyValue), .memory] }
    static let payer = Payer.project

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) throws(Refusal) {
        switch event {
        case .creation(let key): if value(key, at: record.time) != nil { throw .leaderboardExists }
        case .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .erasure, .selfErasure,
            .projectErasure, .closing, .rewrite, .retirement, .levelClear:
            break
        case .purge(let project): watches.removeAll(of: project)
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// Values are opaque, so neither an export nor an erasure can tell whose they are.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var values: RedisValues { RedisValues(shard: self) }
}

extension Leaderboard {
    func findNextValueDeadline() {
        guard kind == .valueStore else { return }
        nextExpiry = nil
        members.notes.forEachDeadline { deadline, _ in
            nextExpiry = deadline
            return false
        }
    }
}

extension Quotas {
    /// - Parameter growth: of the value store, by this change
    func noteScratch(after change: ValueChange, of key: LeaderboardKey, growth: Int) {
        if case .rename(let id) = change {
            let new = LeaderboardKey(project: key.project, id: id)
            if new.isHidden {
                noteScratch(
                    shard.values.value(new, at: shard.time).map { Holdings(storedBytes: $0.byteCount) }, of: new)
            }
        } else if key.isHidden, growth > 0 {
            noteScratch(Holdings(storedBytes: scratchSize(of: key).storedBytes + growth), of: key)
        }
    }
}
