package import Leaderboards
import RankTrees
import ShardModel

// RENAME, the stores and the removal of ranges, for sets of any size: the log has what was asked, and a replay works it out again
// (docs/decisions/0049).
//
// Precondition: everything that `missing(for:)` returns is loaded.
extension Shard {
    /// Gives what a key has, with its deadline, to another one of this shard. O(1) for a sorted set.
    ///
    /// Precondition: they differ, and neither is a leaderboard with a definition.
    package func rename(_ key: LeaderboardKey, to new: LeaderboardKey, seed: UInt64, into record: inout RecordBuilder) {
        remove(new, into: &record)
        if let set = sortedSet(key, at: record.time) {
            let operation = RenameOperation(leaderboard: set.leaderboard.number, newNumber: nextNumber, id: new.id)
            begin(.rename, in: &record)
            operation.write(to: &record.writer)
            _ = apply(operation)
            announce(.deleted, of: key, &record)
            announce(.created, of: new, &record)
        } else if value(key, at: record.time) != nil {
            change(key, .rename(to: new.id), seed: seed, into: &record)
        }
    }

    /// Deletes whatever a key has. Precondition: it isn't a leaderboard with a definition.
    package func remove(_ key: LeaderboardKey, into record: inout RecordBuilder) {
        deleteIfExpired(key, into: &record)
        if let set = sortedSet(key, at: record.time) {
            delete(set, into: &record)
        } else if value(key, at: record.time) != nil {
            change(key, .remove, seed: 0, into: &record)
        }
    }

    /// Replaces whatever a key has by a plain sorted set.
    ///
    /// - Parameter members: what the recipe makes; at least one
    package func store(
        _ members: [ScoredMember], madeBy recipe: Recipe, in key: LeaderboardKey, seed: UInt64,
        into record: inout RecordBuilder
    ) {
        // The key may be one of the sources.
        let staged = key.hidden(.staged, 0)
        let set = definePlain(staged, .plainSet, seed: seed, into: &record)
        fill(set, with: members)
        log(recipe, of: staged, in: set, &record)
        rename(staged, to: key, seed: seed, into: &record)
    }

    /// Replaces whatever a key has by a value.
    ///
    /// - Parameter making: what the recipe makes
    package func store(
        _ making: ValueChange, madeBy recipe: Recipe, in key: LeaderboardKey, seed: UInt64,
        into record: inout RecordBuilder
    ) {
        let (staged, shelf) = (key.hidden(.staged, 0), makeShelf(of: key.project, seed: seed, into: &record))
        advanceTime(to: record.time)
        apply(ValueOperation(shelf: shelf.number, id: staged.id, change: making))
        log(recipe, of: staged, in: shelf, &record)
        rename(staged, to: key, seed: seed, into: &record)
    }

    /// Removes the entries at these places of a plain set, and the set with its last one.
    package func trim(_ places: Range<Int>, of set: SortedSet, into record: inout RecordBuilder) {
        let leader = set.leaderboard.adopted?.leader?.user
        let operation = TrimOperation(
            leaderboard: set.leaderboard.number, places: places, countLeft: set.count - places.count)
        begin(.trim, in: &record)
        operation.write(to: &record.writer)
        _ = apply(operation)
        announce(.trimmed, of: set.leaderboard.key, &record)
        announceLeader(of: set.leaderboard, replacing: leader, &record)
        if set.count == 0 { delete(set, into: &record) }
    }

    /// Nil for a string or a hash.
    package func source(_ key: LeaderboardKey, at now: Timestamp) -> MemberSource? {
        if let set = sortedSet(key, at: now) { return .sortedSet(set) }
        guard let value = value(key, at: now) else { return .nothing }
        return value.kind == .set ? .set(value) : nil
    }

    private func log(_ recipe: Recipe, of key: LeaderboardKey, in target: Leaderboard, _ record: inout RecordBuilder) {
        begin(.derive, in: &record)
        DeriveOperation(leaderboard: target.number, id: key.id, recipe: recipe, content: target.plainContent)
            .write(to: &record.writer)
    }

    private func fill(_ set: Leaderboard, with members: [ScoredMember]) {
        let view = SortedSet(leaderboard: set)
        for entry in members {
            _ = entry.member.withUnsafeBytes { enter($0, bits: view.bits(of: entry.score), into: set) }
        }
    }

    // MARK: Operations

    /// False if it doesn't suit the shard, here and below.
    func apply(_ operation: RenameOperation) -> Bool {
        let set = residentLeaderboard(operation.leaderboard)
        let (old, new) = (set.key, LeaderboardKey(project: set.key.project, id: operation.id))
        guard set.kind.holdsSortedSet, operation.newNumber == nextNumber, numbers[new] == nil else { return false }
        savepoint?.willRename(set)
        // With a new number it is a new set to WATCH, to blocked clients and to divisions.
        leaderboards[set.number] = nil
        numbers.remove(old)
        deadlines[set.number] = nil
        deletions.add(old, number: set.number)
        let account = usage.account(of: new.project)
        account.countDeletion(of: old, set.kind)
        set.rename(to: new, createdAt: time)
        set.number = nextNumber
        nextNumber += 1
        leaderboards[set.number] = .resident(set)
        numbers.insert(new, set.kind, number: set.number)
        deadlines[set.number] = set.deadline
        account.countCreation(of: new, set.kind)
        recent.removeAll()
        changed(set)
        dropScratch(of: old)
        return true
    }

    func apply(_ operation: DeriveOperation) -> Bool {
        let target = residentLeaderboard(operation.leaderboard)
        func key(_ id: String) -> LeaderboardKey { LeaderboardKey(project: target.key.project, id: id) }
        var members: [ScoredMember] = []
        var making: ValueChange?
        switch operation.recipe {
        case .range(let id, let places): members = sortedSet(key(id), at: time)?.members(places) ?? []
        case .visibleRange(let id, let places):
            members = hidingMembers(of: [key(id)], except: nil, at: time) {
                sortedSet(key(id), at: time)?.members(places) ?? []
            }
        case .value(let id): making = value(key(id), at: time)?.making
        case .combination(let algebra, let ids):
            members = hidingMembers(of: ids.map(key), except: target.key.visible, at: time) {
                algebra.result(of: ids.map { source(key($0), at: time) ?? .nothing })
            }
            if target.kind.holdsValues { making = .makingSet(of: members) }
        }
        if target.kind.holdsValues, let making {
            apply(ValueOperation(shelf: target.number, id: operation.id, change: making))
        } else if target.kind.holdsSortedSet {
            fill(target, with: members)
        }
        return target.plainContent == operation.content
    }

    func apply(_ operation: TrimOperation) -> Bool {
        let set = SortedSet(leaderboard: residentLeaderboard(operation.leaderboard))
        guard set.isPlain, operation.places.upperBound <= set.count else { return false }
        // Some at a time, to bound the memory. The others move up to the first place.
        for start in stride(from: 0, to: operation.places.count, by: 1024) {
            for entry in set.members(operation.places.prefix(min(1024, operation.places.count - start))) {
                _ = entry.member.withUnsafeBytes {
                    apply(RemovalOperation(leaderboard: operation.leaderboard, user: $0))
                }
            }
        }
        return set.count == operation.countLeft
    }
}

extension Leaderboard {
    /// Of a plain set or a shelf.
    var plainContent: ContentHash { kind.holdsValues ? members.notes.content : allTime.content }
}
