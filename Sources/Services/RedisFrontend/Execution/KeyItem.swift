internal import Leaderboards
import ShardModel
internal import ShardEngine

/// What a key has. Valid until the shard changes.
enum KeyItem {
    case sortedSet(SortedSet)
    case value(StoredValue)

    init?(_ key: LeaderboardKey, in shard: Shard, at now: Timestamp) {
        if let set = shard.sortedSet(key, at: now) {
            self = .sortedSet(set)
        } else if let value = shard.values.value(key, at: now) {
            self = .value(value)
        } else {
            return nil
        }
    }

    var isValue: Bool { if case .value = self { true } else { false } }

    /// As TYPE says it.
    var type: String {
        guard case .value(let value) = self else { return "zset" }
        return value.kind == .string ? "string" : value.kind == .hash ? "hash" : "set"
    }

    /// What Redis would use for it.
    var encoding: String {
        guard case .value(let value) = self else { return "skiplist" }
        switch value.kind {
        case .string: return value.string[...].integer != nil ? "int" : value.string.count <= 44 ? "embstr" : "raw"
        case .hash:
            let isSmall = !value.isLarge && value.fields.allSatisfy { max($0.name.count, $0.value.count) <= 64 }
            return isSmall ? "listpack" : "hashtable"
        case .set: return value.count <= 512 && value.fields.asSmallIntegers != nil ? "intset" : "hashtable"
        }
    }

    var deadline: Timestamp? {
        switch self {
        case .sortedSet(let set): set.deadline
        case .value(let value): value.deadline
        }
    }

    /// About its memory, without its key.
    var byteCount: Int {
        switch self {
        case .sortedSet(let set): set.byteCount
        case .value(let value): value.byteCount
        }
    }

    /// Throws for a leaderboard with a definition.
    func requirePlain() throws(CommandError) {
        if case .sortedSet(let set) = self, !set.isPlain { throw .isLeaderboard }
    }
}

extension CommandRunner {
    func item(_ name: Argument) -> KeyItem? { KeyItem(key(name), in: shard, at: now) }

    /// Throws if a key has a string, a hash or a set.
    func requireNoValue(_ key: LeaderboardKey) throws(CommandError) {
        if shard.values.value(key, at: now) != nil { throw .wrongType }
    }

    /// Precondition: it isn't a leaderboard with a definition.
    func delete(_ name: Argument, _ item: KeyItem?, _ record: inout RecordBuilder) {
        switch item {
        case .sortedSet(let set)?: shard.delete(set, into: &record)
        case .value?: change(name, .remove, &record)
        case nil: break
        }
    }

    /// Deletes the key if the deadline has passed. Precondition: it isn't a leaderboard with a definition.
    func setDeadline(_ deadline: Timestamp?, of key: LeaderboardKey, _ item: KeyItem, _ record: inout RecordBuilder) {
        if let deadline, deadline <= now { return shard.values.remove(key, into: &record) }
        switch item {
        case .sortedSet(let set): shard.keyspace.setDeadline(deadline, of: set, into: &record)
        case .value: shard.values.change(key, .setDeadline(deadline), seed: seed, into: &record)
        }
    }

    /// Replaces whatever a key has by the value that a change makes; without one, deletes the key.
    func replace(
        _ name: Argument, with making: ValueChange?, madeBy recipe: Recipe, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let old = item(name)
        try old?.requirePlain()
        guard let making else { return delete(name, old, &record) }
        let byteCount =
            switch making {
            case .putFields(_, let fields): fields.byteCount
            case .setString(let bytes): bytes.count
            default: 0
            }
        let isWorkedOut = isWorkedOut(membersOf: byteCount, count: 0)
        try requireRoom(
            name, writing: isWorkedOut ? recipe.encoded.count : byteCount, growth: byteCount - (old?.byteCount ?? 0))
        guard !isWorkedOut else {
            return shard.values.store(making, madeBy: recipe, in: key(name), seed: seed, into: &record)
        }
        delete(name, old, &record)
        change(name, making, &record)
    }
}
