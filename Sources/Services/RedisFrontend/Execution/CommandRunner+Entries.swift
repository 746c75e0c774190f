internal import Leaderboards
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

// Commands on single entries: ZADD, ZINCRBY, ZREM, ZSCORE, ZMSCORE, ZRANK, ZREVRANK.
extension CommandRunner {
    mutating func add(_ add: ZAdd, _ record: inout RecordBuilder) throws(CommandError) {
        let key = key(add.key)
        var set = shard.sortedSet(key, at: now)
        try admit(add, to: set, key)
        if let set, set.hasIntegers { return try addIntegers(add, to: set, &record) }
        if add.reply == .newScore { return try addIncrement(add, key, set, &record) }
        var (added, changed) = (0, 0)
        for entry in add.entries {
            let old = set?.score(of: entry.member)
            guard add.admits(entry.score, old: old) else { continue }
            let score = add.namesTotal(in: set) ? entry.score - (old ?? 0) : entry.score
            switch try enter(entry.member, score, &set, key, &record) {
            case .added: added += 1
            case .changed: changed += 1
            case .unchanged: break
            }
        }
        reply.integer(add.reply == .changedCount ? added + changed : added)
    }

    /// Throws if the whole command must fail, before anything changes.
    private func admit(_ add: ZAdd, to set: SortedSet?, _ key: LeaderboardKey) throws(CommandError) {
        for entry in add.entries { try requireLength(of: entry.member, in: set) }
        try requireRoom(
            forMembersOf: add.entries.reduce(0) { $0 + $1.member.count }, count: add.entries.count,
            isPlain: set?.isPlain ?? true)
        if add.entries.count > 1, add.mayTouch(existing: false) { try requireBudget(for: add, set, key) }
    }

    /// - Parameter set: nil for a new plain one
    func requireLength(of member: some Collection<UInt8>, in set: SortedSet?) throws(CommandError) {
        if 1...LeaderboardDefinition.userByteCountMax ~= member.count { return }
        guard set?.isPlain ?? true, shard.admits(memberOf: member.count) else { throw .memberLength }
    }

    private func requireBudget(for add: ZAdd, _ set: SortedSet?, _ key: LeaderboardKey) throws(CommandError) {
        do throws(Refusal) {
            try shard.requireBudget(
                toEnter: add.entries.lazy.map(\.member), count: add.entries.count, into: set, of: key)
        } catch {
            throw CommandError(error)
        }
    }

    private mutating func addIncrement(
        _ add: ZAdd, _ key: LeaderboardKey, _ set: SortedSet?, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let (amount, member) = (add.entries[0].score, add.entries[0].member)
        let old = set?.score(of: member)
        let score = (old ?? 0) + amount
        // In this order: no sum, and so no error about it, for a member that may not change.
        guard add.mayTouch(existing: old != nil) else { return reply.null() }
        if score.isNaN { throw .notNumber }
        guard add.admits(score, old: old) else { return reply.null() }
        var set = set
        reply.double(try enterSum(score, of: amount, member, &set, key, &record))
    }

    mutating func increment(
        _ name: Argument, _ entry: ZAdd.Entry, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let (amount, member) = (entry.score, entry.member)
        var set = set(name)
        try requireLength(of: member, in: set)
        if let set, set.hasIntegers {
            let integer = try integer(amount, entry.text, for: set)
            return reply.integerScore(
                try member.withBytes { member throws(CommandError) in
                    try increment(member, by: integer, in: set, &record)
                })
        }
        let score = (set?.score(of: member) ?? 0) + amount
        if score.isNaN { throw .notNumber }
        reply.double(try enterSum(score, of: amount, member, &set, key(name), &record))
    }

    private func enterSum(
        _ sum: Double, of amount: Double, _ member: Argument, _ set: inout SortedSet?, _ key: LeaderboardKey,
        _ record: inout RecordBuilder
    ) throws(CommandError) -> Double {
        try member.withBytes { bytes throws(CommandError) in
            try enterSum(sum, of: amount, bytes, &set, key, known: nil, &record)
        }
    }

    /// Returns the new score.
    func enterSum(
        _ sum: Double, of amount: Double, _ member: UnsafeRawBufferPointer, _ set: inout SortedSet?,
        _ key: LeaderboardKey, known: UInt32?, _ record: inout RecordBuilder
    ) throws(CommandError) -> Double {
        if let set, !set.isPlain, set.leadingOperator != .sum { throw .needsSum }
        let isLeaderboard = set.map { !$0.isPlain } ?? false
        _ = try enter(member, isLeaderboard ? amount : sum, &set, key, known: known, &record)
        return isLeaderboard ? set?.score(of: member) ?? sum : sum
    }

    func enter(
        _ member: Argument, _ score: Double, _ set: inout SortedSet?, _ key: LeaderboardKey,
        _ record: inout RecordBuilder
    ) throws(CommandError) -> Shard.SetChange {
        try member.withBytes { bytes throws(CommandError) in
            try enter(bytes, score, &set, key, known: nil, &record)
        }
    }

    func enter(
        _ member: UnsafeRawBufferPointer, _ score: Double, _ set: inout SortedSet?, _ key: LeaderboardKey,
        known: UInt32?, _ record: inout RecordBuilder
    ) throws(CommandError) -> Shard.SetChange {
        do throws(Refusal) {
            return try shard.set(member, known: known, to: score, in: &set, of: key, seed: seed, into: &record)
        } catch {
            throw CommandError(error)
        }
    }

    mutating func remove(
        _ name: Argument, _ members: ArgumentList, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let parts = set(name).map { shard.parts(of: $0, toRemove: members.count) }
        try requireRoom(toRemove: members, parts)
        var count = 0
        // The set is deleted with its last entry.
        for member in members {
            guard let set = set(name) else { break }
            if (member.withUnsafeBytes { shard.remove($0, from: set, parts: parts, into: &record) }) { count += 1 }
        }
        reply.integer(count)
    }

    mutating func score(_ name: Argument, _ member: Argument) {
        let set = set(name)
        member.withUnsafeBytes { writeScore(of: $0, in: set) }
    }

    mutating func scores(_ name: Argument, _ members: ArgumentList) {
        let set = set(name)
        reply.arrayHeader(members.count)
        for member in members { member.withUnsafeBytes { writeScore(of: $0, in: set) } }
    }

    /// - Parameter known: the member's slot, if it was looked up
    mutating func writeScore(of member: UnsafeRawBufferPointer, in set: SortedSet?, known: UInt32? = nil) {
        guard let set, let score = set.score(of: member, known: known) else { return reply.null() }
        write(score, or: set.longInteger(score, of: member))
    }

    mutating func rank(_ name: Argument, _ member: Argument, isReversed: Bool, withScore: Bool) {
        guard let set = set(name), let index = set.index(of: member), let score = set.score(of: member) else {
            return withScore ? reply.nullArray() : reply.null()
        }
        let rank = isReversed ? member.withUnsafeBytes { set.reversed(index, of: $0) } : index
        guard withScore else { return reply.integer(rank) }
        reply.arrayHeader(2)
        reply.integer(rank)
        write(score, or: member.withUnsafeBytes { set.longInteger(score, of: $0) })
    }
}

extension ZAdd {
    /// `GT` and `LT` compare with a sum's total, so the leaderboard gets the difference.
    func namesTotal(in set: SortedSet?) -> Bool { comparison != .any && set?.leadingOperator == .sum }

    func mayTouch(existing: Bool) -> Bool { condition != (existing ? .onlyNew : .onlyExisting) }

    /// Whether the options allow this score for a member that has the score `old`, or none.
    func admits<Number: Comparable>(_ score: Number, old: Number?) -> Bool {
        guard mayTouch(existing: old != nil) else { return false }
        guard let old else { return true }
        return switch comparison {
        case .any: true
        case .greater: score > old
        case .less: score < old
        }
    }
}

extension Argument {
    func withBytes<Value, Failure>(
        _ body: (UnsafeRawBufferPointer) throws(Failure) -> Value
    ) throws(Failure) -> Value {
        try withUnsafeBufferPointer { bytes throws(Failure) in try body(UnsafeRawBufferPointer(bytes)) }
    }
}

extension SortedSet {
    func score(of member: Argument) -> Double? { member.withUnsafeBytes { score(of: $0) } }
    func index(of member: Argument) -> Int? { member.withUnsafeBytes { index(of: $0) } }
}
