package import Leaderboards
import ShardModel

/// RENAME, the stores and the removal of ranges, for sets of any size: the log has what was asked, and a replay works it out again
/// (docs/decisions/0049).
///
/// Precondition: everything that `missing(for:)` returns is loaded.
package struct Keyspace {
    let shard: Shard

    /// Gives what a key has, with its deadline, to another one of this shard. O(1) for a sorted set.
    ///
    /// Precondition: they differ, and neither is a leaderboard with a definition.
    package func rename(_ key: LeaderboardKey, to new: LeaderboardKey, seed: UInt64, into record: inout RecordBuilder) {
        shard.values.remove(new, into: &record)
        if let set = shard.sortedSet(key, at: record.time) {
            for changed in [key, new] { shard.adoptions.watchLeader(of: changed, at: record.time) }
            let operation = RenameOperation(
                leaderboard: set.leaderboard.number, newNumber: shard.nextNumber, id: new.id)
            _ = apply(shard.log(operation, into: &record))
            shard.adoptions.announce(.deleted, of: key, &record)
            shard.adoptions.announce(.created, of: new, &record)
        } else if shard.values.value(key, at: record.time) != nil {
            shard.values.change(key, .rename(to: new.id), seed: seed, into: &record)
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
        let set = shard.define(staged, .plainSet, seed: seed, into: &record)
        fill(set, with: members)
        shard.log(recipe, of: staged, in: set, &record)
        rename(staged, to: key, seed: seed, into: &record)
    }

    /// Removes the entries at these places of a plain set, and the set with its last one.
    package func trim(_ places: Range<Int>, of set: SortedSet, into record: inout RecordBuilder) {
        let leader = set.leaderboard.adopted?.leader?.user
        let operation = TrimOperation(
            leaderboard: set.leaderboard.number, places: places, countLeft: set.count - places.count)
        _ = apply(shard.log(operation, into: &record))
        shard.adoptions.announce(.trimmed, of: set.leaderboard.key, &record)
        shard.adoptions.announceLeader(of: set.leaderboard, replacing: leader, &record)
        if set.count == 0 { shard.delete(set, into: &record) }
    }

    /// Nil for a string or a hash.
    package func source(_ key: LeaderboardKey, at now: Timestamp) -> MemberSource? {
        if let set = shard.sortedSet(key, at: now) { return .sortedSet(set) }
        guard let value = shard.values.value(key, at: now) else { return .nothing }
        return value.kind == .set ? .set(value) : nil
    }

    private func fill(_ set: Leaderboard, with members: [ScoredMember]) {
        let view = SortedSet(leaderboard: set)
        for entry in members {
            _ = entry.member.withUnsafeBytes { shard.enter($0, bits: view.bits(of: entry.score), into: set) }
        }
    }

    // MARK: Operations

    /// False if it doesn't suit the shard, here and below.
    func apply(_ operation: RenameOperation) -> Bool {
        let set = shard.residentLeaderboard(operation.leaderboard)
        let (old, new) = (set.key, LeaderboardKey(project: set.key.project, id: operation.id))
        guard set.kind.holdsSortedSet, operation.newNumber == shard.nextNumber, shard.numbers[new] == nil else {
            return false
        }
        shard.savepoint?.willRename(set)
        // With a new number it is a new set to WATCH, to blocked clients and to divisions.
        shard.leaderboards[set.number] = nil
        shard.numbers.remove(old)
        shard.deadlines[set.number] = nil
        let account = shard.usage.account(of: new.project)
        account.countDeletion(of: old, set.kind)
        set.rename(to: new, createdAt: shard.time)
        set.number = shard.nextNumber
        shard.nextNumber += 1
        shard.register(set)
        account.countCreation(of: new, set.kind)
        shard.recent.removeAll()
        shard.changed(set)
        shard.quotas.dropScratch(of: old)
        return true
    }

    func apply(_ operation: DeriveOperation) -> Bool {
        let target = shard.residentLeaderboard(operation.leaderboard)
        func key(_ id: String) -> LeaderboardKey { LeaderboardKey(project: target.key.project, id: id) }
        var members: [ScoredMember] = []
        var making: ValueChange?
        switch operation.recipe {
        case .range(let id, let places): members = shard.sortedSet(key(id), at: shard.time)?.members(places) ?? []
        case .visibleRange(let id, let places):
            members = shard.adoptions.hidingMembers(of: [key(id)], except: nil, at: shard.time) {
                shard.sortedSet(key(id), at: shard.time)?.members(places) ?? []
            }
        case .value(let id): making = shard.values.value(key(id), at: shard.time)?.making
        case .wholeCombination(let algebra, let ids):
            members = algebra.result(of: ids.map { source(key($0), at: shard.time) ?? .nothing })
        case .combination(let algebra, let ids):
            members = shard.adoptions.hidingMembers(of: ids.map(key), except: target.key.visible, at: shard.time) {
                algebra.result(of: ids.map { source(key($0), at: shard.time) ?? .nothing })
            }
            if target.kind.holdsValues { making = .makingSet(of: members) }
        }
        if target.kind.holdsValues, let making {
            shard.values.apply(ValueOperation(store: target.number, id: operation.id, change: making))
        } else if target.kind.holdsSortedSet {
            fill(target, with: members)
        }
        return target.plainContent == operation.content
    }

    func apply(_ operation: TrimOperation) -> Bool {
        let set = SortedSet(leaderboard: shard.residentLeaderboard(operation.leaderboard))
        guard set.isPlain, operation.places.upperBound <= set.count else { return false }
        // Some at a time, to bound the memory. The others move up to the first place.
        for start in stride(from: 0, to: operation.places.count, by: 1024) {
            for entry in set.members(operation.places.prefix(min(1024, operation.places.count - start))) {
                _ = entry.member.withUnsafeBytes {
                    shard.apply(RemovalOperation(leaderboard: operation.leaderboard, user: $0))
                }
            }
        }
        return set.count == operation.countLeft
    }
}

extension Shard {
    package var keyspace: Keyspace { Keyspace(shard: self) }
}
