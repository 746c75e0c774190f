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
        var count = 0
        for (index, entry) in add.entries.enumerated() {
            if index.isMultiple(of: Shard.entryRunCountMax), let set {
                prefetch(add.entries[index...].prefix(Shard.entryRunCountMax), in: set)
            }
            let (given, old) = (try ExactScore(entry, for: set), entry.member.withBytes { set?.exactScore(of: $0) })
            // In this order: no sum, and so no error about it, for a member that may not change.
            guard add.mayTouch(existing: old != nil),
                add.admits(add.reply == .newScore ? try given.adding(old) : given, old: old)
            else { continue }
            if add.reply == .newScore { return try increment(key, entry, &record) }
            let score = add.namesTotal(in: set) ? try given.subtracting(old) : given
            let change = try entry.member.withBytes { member throws(CommandError) in
                try enter(member, score, &set, key, &record)
            }
            if change == .added || (change == .changed && add.reply == .changedCount) { count += 1 }
        }
        if add.reply == .newScore { reply.null() } else { reply.integer(count) }
    }

    /// Overlaps the cache misses of several members in a large set.
    private func prefetch(_ entries: ArraySlice<ZAdd.Entry>, in set: SortedSet) {
        guard entries.count >= 4, set.count > 1 << 16 else { return }
        var names: [UInt8] = []
        names.reserveCapacity(32 * entries.count)
        let lookups = entries.map { entry in
            entry.member.withUnsafeBufferPointer { names += $0 }
            return SortedSet.Lookup(member: names.count - entry.member.count..<names.count, newScore: entry.score)
        }
        withUnsafeTemporaryAllocation(of: UInt32.self, capacity: lookups.count) { slots in
            names.withUnsafeBytes { names in lookups.withUnsafeBufferPointer { set.lookUp($0, in: names, into: slots) }
            }
        }
    }

    /// Throws if the whole command must fail, before anything changes.
    private func admit(_ add: ZAdd, to set: SortedSet?, _ key: LeaderboardKey) throws(CommandError) {
        for entry in add.entries { try requireLength(of: entry.member, in: set) }
        try requireRoom(
            forMembersOf: add.entries.reduce(0) { $0 + $1.member.count }, count: add.entries.count,
            isPlain: set?.isPlain ?? true)
        if add.entries.count > 1, add.mayTouch(existing: false) {
            do throws(Refusal) {
                try shard.quotas.requireBudget(
                    toEnter: add.entries.lazy.map(\.member), count: add.entries.count, into: set, of: key)
            } catch {
                throw CommandError(error)
            }
        }
        if set?.hasIntegers == true { for entry in add.entries { _ = try ExactScore(entry, for: set) } }
    }

    /// - Parameter set: nil for a new plain one
    func requireLength(of member: some Collection<UInt8>, in set: SortedSet?) throws(CommandError) {
        if 1...LeaderboardDefinition.userByteCountMax ~= member.count { return }
        guard set?.isPlain ?? true, shard.admits(memberOf: member.count) else { throw .memberLength }
    }

    mutating func increment(_ key: LeaderboardKey, _ entry: ZAdd.Entry, _ record: inout RecordBuilder)
        throws(CommandError)
    {
        var set = shard.sortedSet(key, at: now)
        try requireLength(of: entry.member, in: set)
        let amount = try ExactScore(entry, for: set)
        try entry.member.withBytes { member throws(CommandError) in try increment(member, amount, &set, key, &record) }
    }

    /// Replies with the new score. A leaderboard gets the amount and adds it itself, so it also reports an overflow.
    mutating func increment(
        _ member: UnsafeRawBufferPointer, _ amount: ExactScore, _ set: inout SortedSet?, _ key: LeaderboardKey,
        known: UInt32? = nil, _ record: inout RecordBuilder
    ) throws(CommandError) {
        var sum = amount
        if case .double = amount { sum = try amount.adding(.double(set?.score(of: member, known: known) ?? 0)) }
        let isLeaderboard = set?.isPlain == false
        if isLeaderboard, set?.leadingOperator != .sum { throw .needsSum }
        _ = try enter(member, isLeaderboard ? amount : sum, &set, key, known: known, &record)
        switch isLeaderboard ? set?.exactScore(of: member) ?? sum : sum {
        case .double(let score): reply.double(score)
        case .integer(let score): reply.integerScore(score)
        }
    }

    @inline(__always)
    func enter(
        _ member: UnsafeRawBufferPointer, _ score: ExactScore, _ set: inout SortedSet?, _ key: LeaderboardKey,
        known: UInt32? = nil, _ record: inout RecordBuilder
    ) throws(CommandError) -> Shard.SetChange {
        do throws(Refusal) {
            switch score {
            case .integer(let score): return try shard.enterScore(member, .integer(score), to: set!, into: &record)
            case .double(let score):
                return try shard.set(member, known: known, to: score, in: &set, of: key, seed: seed, into: &record)
            }
        } catch {
            throw CommandError(error)
        }
    }

    mutating func remove(
        _ name: Argument, _ members: ArgumentList, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let parts = set(name).map { shard.levels(of: $0, toRemove: members.count) }
        try requireRoom(toRemove: members, parts)
        var count = 0
        // The set is deleted with its last entry.
        for member in members {
            guard let set = set(name) else { break }
            if (member.withUnsafeBytes { shard.remove($0, from: set, levels: parts, into: &record) }) { count += 1 }
        }
        reply.integer(count)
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

    @inline(__always)
    mutating func writeRank(
        of member: UnsafeRawBufferPointer, in set: SortedSet?, isReversed: Bool, withScore: Bool, known: UInt32? = nil
    ) {
        guard let set, let index = set.index(of: member, known: known) else {
            return withScore ? reply.nullArray() : reply.null()
        }
        if withScore { reply.arrayHeader(2) }
        reply.integer(isReversed ? set.reversed(index, of: member) : index)
        if withScore { writeScore(of: member, in: set) }
    }
}

extension ZAdd {
    /// `GT` and `LT` compare with a sum's total, so the leaderboard gets the difference.
    func namesTotal(in set: SortedSet?) -> Bool { comparison != .any && set?.leadingOperator == .sum }

    func mayTouch(existing: Bool) -> Bool { condition != (existing ? .onlyNew : .onlyExisting) }

    /// Whether `GT` or `LT` allow this score for a member that has the score `old`, or none.
    func admits(_ score: ExactScore, old: ExactScore?) -> Bool {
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
