internal import Leaderboards
internal import Sharding

/// What a key has. Valid until the shard changes.
enum KeyItem {
    case sortedSet(SortedSet)
    case value(StoredValue)

    init?(_ key: LeaderboardKey, in shard: Shard, at now: Timestamp) {
        if let set = shard.sortedSet(key, at: now) {
            self = .sortedSet(set)
        } else if let value = shard.value(key, at: now) {
            self = .value(value)
        } else {
            return nil
        }
    }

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

/// A set or a sorted set as the input of a union, an intersection or a difference. Members of sets have the score 1.
enum MemberSource {
    case here(KeyItem?)
    case gathered(GatheredKey)

    var count: Int {
        switch self {
        case .here(.sortedSet(let set)?): set.count
        case .here(.value(let value)?): value.count
        case .here(nil): 0
        case .gathered(let key): key.members.count
        }
    }

    var members: [ScoredMember] {
        switch self {
        case .here(.sortedSet(let set)?): set.members(0..<Int.max)
        case .here(.value(let value)?): value.fields.map { ScoredMember(member: $0.name, score: 1) }
        case .here(nil): []
        case .gathered(let key): key.members
        }
    }

    /// Precondition: it isn't a sorted set.
    func has(_ member: [UInt8]) -> Bool {
        switch self {
        case .here(.value(let value)?): value[member] != nil
        case .here: false
        case .gathered(let key): key.names.contains(member)
        }
    }
}

/// What was read of a key in another shard.
struct GatheredKey: Sendable {
    /// Nil if it has nothing.
    let type: String?
    let members: [ScoredMember]
    /// Of a set.
    fileprivate let names: Set<[UInt8]>

    init(_ item: KeyItem?) {
        type = item?.type
        members = type == "zset" || type == "set" ? MemberSource.here(item).members : []
        names = type == "set" ? Set(members.map(\.member)) : []
    }
}

extension CommandRunner {
    func item(_ name: Argument) -> KeyItem? { KeyItem(key(name), in: shard, at: now) }

    /// From this shard, or from `gathered`. Throws for any other type.
    func source(_ name: Argument, takesSortedSets: Bool) throws(CommandError) -> MemberSource {
        let (gathered, item) = gathered[key(name)].map { ($0, nil) } ?? (nil, item(name))
        if let type = gathered?.type ?? item?.type, type != "set", type != "zset" || !takesSortedSets {
            throw .wrongType
        }
        return gathered.map(MemberSource.gathered) ?? .here(item)
    }

    /// Throws if a key has a string, a hash or a set.
    func requireNoValue(_ key: LeaderboardKey) throws(CommandError) {
        if shard.value(key, at: now) != nil { throw .wrongType }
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
    func setDeadline(_ deadline: Timestamp?, of name: Argument, _ item: KeyItem, _ record: inout RecordBuilder) {
        if let deadline, deadline <= now { return delete(name, item, &record) }
        switch item {
        case .sortedSet(let set): shard.setDeadline(deadline, of: set, into: &record)
        case .value: change(name, .setDeadline(deadline), &record)
        }
    }

    /// Replaces whatever a key has by the value that a change makes; without one, deletes the key.
    ///
    /// - Parameter isMoved: the value comes from another key, and so doesn't count towards the project's plan again
    func replace(
        _ name: Argument, with making: ValueChange?, isMoved: Bool = false, _ record: inout RecordBuilder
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
        try requireRoom(name, writing: byteCount, growth: isMoved ? 0 : byteCount - (old?.byteCount ?? 0))
        delete(name, old, &record)
        change(name, making, &record)
    }
}
