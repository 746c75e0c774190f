internal import Leaderboards
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

// Unions, intersections and differences of sets.
extension CommandRunner {
    mutating func combine(_ combination: Combination) throws(CommandError) {
        let options = try self.options(of: combination)
        let result = try combined(combination.keys, combination.algebra(options))
        try requireReplyRoom(for: result)
        write(result, withScores: options.withScores)
    }

    mutating func store(
        _ combination: Combination, in destination: Argument, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let algebra = combination.algebra(try options(of: combination))
        let keys = combination.keys.map { key($0) }
        let isWhole = combination.keys.contains { set($0)?.concealsMembers == true }
        let result = try combined(combination.keys, algebra, into: key(destination), includingHidden: isWhole)
        let causes = (algebra.operation == .difference ? [keys[0]] : Set(keys).sorted()).flatMap {
            shard.adoptions.causes(from: $0, among: algebra.operation == .union ? nil : result, isStore: true, at: now)
        }
        let ids = keys.map(\.id)
        let recipe: Recipe = isWhole ? .wholeCombination(algebra, of: ids) : .combination(algebra, of: ids)
        try replace(destination, with: result, madeBy: recipe, inheriting: causes, &record)
        reply.integer(result.count)
    }

    mutating func countIntersection(_ combination: Combination) throws(CommandError) {
        let options = try self.options(of: combination)
        let count = try combined(combination.keys, combination.algebra(options), countsOnly: true).count
        reply.integer(options.limit == 0 ? count : min(count, options.limit))
    }

    /// Redis looks at the types of the keys first.
    private func options(of combination: Combination) throws(CommandError) -> Combination.Options {
        for name in combination.keys where shard.keyspace.source(key(name), at: now) == nil { throw .wrongType }
        return try combination.options.get()
    }

    /// How much a command may read again, however small its keys are.
    private static var repeatedByteCountMin: Int { 16 << 20 }

    /// Throws if a key has a string or a hash.
    func combined(
        _ names: ArgumentList, _ algebra: SetAlgebra, into target: LeaderboardKey? = nil, includingHidden: Bool = false,
        countsOnly: Bool = false
    ) throws(CommandError)
        -> [ScoredMember]
    {
        let keys = names.map { key($0) }
        var sources: [MemberSource] = []
        var seen: Set<LeaderboardKey> = []
        var (distinctByteCount, repeatedByteCount) = (0, 0)
        for key in keys {
            guard let source = shard.keyspace.source(key, at: now) else { throw .wrongType }
            if case .sortedSet(let set) = source, set.isOff { throw .rankingOff }
            sources.append(source)
            guard seen.insert(key).inserted else {
                repeatedByteCount += source.byteCount
                continue
            }
            distinctByteCount += source.byteCount
            if !countsOnly, case .sortedSet(let set) = source, !set.hasOnlyDoubles { throw .noDouble }
        }
        // Each mention of a key is a pass over its members, and can't be skipped because sums depend on their order.
        let repeatedByteCountMax = max(Self.repeatedByteCountMin, 8 * distinctByteCount)
        guard repeatedByteCount <= repeatedByteCountMax else {
            throw CommandError(Refusal.limitReached(what: "bytes of repeated source keys", limit: repeatedByteCountMax))
        }
        return shard.adoptions.hidingMembers(of: includingHidden ? [] : keys, except: target, at: now) {
            algebra.result(of: sources, counts: sourceCounts.isEmpty ? nil : keys.map { sourceCounts[$0] ?? 0 })
        }
    }
}

extension SortedSet {
    /// O(1) unless a score at one of the ends is very long.
    fileprivate var hasOnlyDoubles: Bool {
        guard hasIntegers, count > 0 else { return true }
        return (members(0..<1) + members(count - 1..<count)).allSatisfy { $0.integer == nil }
            || members(0..<count).allSatisfy(\.isDouble)
    }
}
