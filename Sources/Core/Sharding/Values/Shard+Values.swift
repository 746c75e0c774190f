package import Leaderboards

// Strings, hashes and sets of the Redis protocol (docs/decisions/0047). They are the notes of a *shelf*: a leaderboard without
// entries, which is checkpointed, evicted, moved and counted like any other. A project whose keys lie together has one shelf for
// all of them. Elsewhere each value has a shelf under its own key, because it may have to move without its neighbours.
//
// Precondition: everything that `missing(for:)` returns is loaded.
extension Shard {
    /// The value of a key; nil if it has expired by `now`.
    package func value(_ key: LeaderboardKey, at now: Timestamp) -> StoredValue? {
        guard let shelf = shelf(of: key), let head = shelf.members.notes.head(of: key.id), head.deadline ?? .never > now
        else { return nil }
        shelf.lastUse = now
        return StoredValue(shelf: shelf, head: head)
    }

    /// Throws if the plan has no room for so many more bytes in a key's value, or the shard can't have values yet.
    package func requireRoom(forValue key: LeaderboardKey, growingBy byteCount: Int) throws(Refusal) {
        guard mayUseNewOperations else { throw .objection(.olderNodes) }
        var growth = Holdings(storedBytes: max(byteCount, 0))
        if numbers[key.shelf] == nil {
            try requireRoomForLeaderboard()
            growth += Holdings(leaderboards: key.shelf.isPart ? 0 : 1, storedBytes: StoredBytes.ofLeaderboard(key))
        }
        if growth.storedBytes > 0 { try account(of: key.project).require(growth) }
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
        let shelf = shelf(of: key) ?? definePlain(key.shelf, .shelf, seed: seed, into: &record)
        if !shelf.isPart, change == .remove { return delete(SortedSet(leaderboard: shelf), into: &record) }
        carryOut(ValueOperation(shelf: shelf.number, id: key.id, change: change), into: &record)
        if shelf.isPart { return }
        // A shelf of one value goes with it, and is listed and expires as a plain set does.
        guard let head = shelf.members.notes.head(of: key.id) else {
            return delete(SortedSet(leaderboard: shelf), into: &record)
        }
        if head.deadline != shelf.deadline {
            setDeadline(head.deadline, of: SortedSet(leaderboard: shelf), into: &record)
        }
    }

    /// Nil while it is only on disk.
    func shelf(of key: LeaderboardKey) -> Leaderboard? {
        guard let number = numbers[key.shelf], case .resident(let shelf)? = leaderboards[number], shelf.isShelf else {
            return nil
        }
        return shelf
    }

    private func carryOut(_ operation: ValueOperation, into record: inout RecordBuilder) {
        begin(.changeValue, in: &record)
        operation.write(to: &record.writer)
        apply(operation)
    }

    func apply(_ operation: ValueOperation) {
        let shelf = residentLeaderboard(operation.shelf)
        let key = LeaderboardKey(project: shelf.key.project, id: operation.id)
        // Nobody can tell that a value which had expired is gone now.
        if watches.isWatching, operation.change != .remove || value(key, at: time) != nil {
            watches.noteChange(of: key)
        }
        if case .rename(let id) = operation.change {
            watches.noteChange(of: LeaderboardKey(project: key.project, id: id))
        }
        shelf.changeNotes { $0.apply(operation.change, to: operation.id, listsDeadlines: shelf.isPart) }
        if shelf.isPart, case .setDeadline(let deadline?) = operation.change {
            shelf.nextExpiry = min(shelf.nextExpiry ?? deadline, deadline)
        }
        shelf.account?.counters.setEntriesChanged &+= UInt64(operation.change.entryCount)
        changed(shelf)
        shelf.enlist()
    }

    // MARK: Expiry on a shelf of many

    func removeValueIfExpired(_ key: LeaderboardKey, into record: inout RecordBuilder) {
        guard key.liesTogether, let shelf = shelf(of: key), shelf.nextExpiry ?? .never <= record.time,
            shelf.members.notes.head(of: key.id)?.deadline ?? .never <= record.time
        else { return }
        carryOut(ValueOperation(shelf: shelf.number, id: key.id, change: .remove), into: &record)
    }

    /// Removes a few. Returns how many.
    func removeExpiredValues(from shelf: Leaderboard, into record: inout RecordBuilder) -> Int {
        var ids: [String] = []
        shelf.members.notes.forEachDeadline { deadline, id in
            if deadline <= record.time { ids.append(id) }
            return deadline <= record.time && ids.count < 256
        }
        for id in ids { carryOut(ValueOperation(shelf: shelf.number, id: id, change: .remove), into: &record) }
        shelf.findNextExpiry()
        return ids.count
    }
}

extension ValueChange {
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
