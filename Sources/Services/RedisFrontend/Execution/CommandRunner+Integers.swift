internal import Leaderboards
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

// Leaderboards with an integer column. Scores are stored exactly or refused, and replies have all their digits.
extension CommandRunner {
    mutating func addIntegers(
        _ add: ZAdd, to set: SortedSet, _ record: inout RecordBuilder
    ) throws(CommandError) {
        var values: [Int64] = []
        for entry in add.entries { values.append(try integer(entry.score, entry.text, for: set)) }
        if add.reply == .newScore {
            guard let sum = try sum(add, values[0], in: set, &record) else { return reply.null() }
            return reply.integerScore(sum)
        }
        var (added, changed) = (0, 0)
        for (entry, value) in zip(add.entries, values) {
            let old = entry.member.withUnsafeBytes { set.integer(of: $0) }
            guard add.admits(value, old: old) else { continue }
            let (amount, isTooMuch) = value.subtractingReportingOverflow(add.namesTotal(in: set) ? old ?? 0 : 0)
            if isTooMuch { throw CommandError(Refusal.score(.overflow(column: 0))) }
            switch try entry.member.withBytes({ member throws(CommandError) in
                try submit(member, amount, to: set, &record)
            }) {
            case .added: added += 1
            case .changed: changed += 1
            case .unchanged: break
            }
        }
        reply.integer(add.reply == .changedCount ? added + changed : added)
    }

    /// Nil if the options don't allow the sum.
    private func sum(
        _ add: ZAdd, _ amount: Int64, in set: SortedSet, _ record: inout RecordBuilder
    ) throws(CommandError) -> Int64? {
        let member = add.entries[0].member
        let old = member.withUnsafeBytes { set.integer(of: $0) }
        guard add.mayTouch(existing: old != nil) else { return nil }
        let (sum, isTooMuch) = (old ?? 0).addingReportingOverflow(amount)
        if isTooMuch { throw CommandError(Refusal.score(.overflow(column: 0))) }
        guard add.admits(sum, old: old) else { return nil }
        return try member.withBytes { member throws(CommandError) in try increment(member, by: amount, in: set, &record)
        }
    }

    /// Returns the new score.
    func increment(
        _ member: UnsafeRawBufferPointer, by amount: Int64, in set: SortedSet, _ record: inout RecordBuilder
    ) throws(CommandError) -> Int64 {
        guard set.leadingOperator == .sum else { throw .needsSum }
        _ = try submit(member, amount, to: set, &record)
        return set.integer(of: member) ?? amount
    }

    func submit(
        _ member: UnsafeRawBufferPointer, _ value: Int64, to set: SortedSet, _ record: inout RecordBuilder
    ) throws(CommandError) -> Shard.SetChange {
        do throws(Refusal) {
            return try shard.submit(member, .integer(value), to: set, into: &record)
        } catch {
            throw CommandError(error)
        }
    }

    /// The exact value of a score. Throws if it isn't an integer, or doesn't fit one.
    func integer(_ score: Double, _ text: Argument, for set: SortedSet) throws(CommandError) -> Int64 {
        if case .exactly(let integer) = IntegerPlace(text, readAs: score) { return integer }
        // A leaderboard that counts runs ignores their scores.
        if set.leadingOperator == .count { return 1 }
        throw CommandError(Refusal.score(.type(column: 0)))
    }

    /// A direct ZADD or ZINCRBY.
    mutating func enterInteger(
        _ command: PipelineCommand, _ member: UnsafeRawBufferPointer, in bytes: UnsafeRawBufferPointer,
        of set: SortedSet,
        _ record: inout RecordBuilder
    ) throws(CommandError) {
        try requireRoom(in: record)
        let text = command.scoreText
        let value =
            if let short = IntegerPlace.short(byteCount: Int(text.count), readAs: command.score) { short } else {
                try integer(command.score, Array(bytes[text.range])[...], for: set)
            }
        if command.kind == .increment {
            reply.integerScore(try increment(member, by: value, in: set, &record))
        } else {
            reply.integer(try submit(member, value, to: set, &record) == .added ? 1 : 0)
        }
    }
}

extension SortedSet {
    /// Number of entries below a bound, or up to it if `inclusive`.
    func count(below bound: ScoreBound, inclusive: Bool) -> Int {
        guard hasIntegers else { return count(below: bound.score, inclusive: inclusive) }
        return switch IntegerPlace(bound.text, readAs: bound.score) {
        case .exactly(let integer): count(below: integer, inclusive: inclusive)
        case .above(let integer): count(below: integer, inclusive: true)
        case .belowAll: 0
        case .aboveAll: count
        }
    }
}

extension ScoredMember {
    /// Whether a plain set, whose scores are doubles, can hold the score exactly.
    var isDouble: Bool { integer == nil || Int64(exactly: score) == integer }
}

extension CommandError {
    static let noDouble = CommandError(
        "ERR a score of the leaderboard has more digits than a plain sorted set can hold: read it with ZRANGE or ZSCORE"
    )
}
