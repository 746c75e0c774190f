internal import Leaderboards
internal import ShardEngine
internal import ShardModel

/// A score in the type of its set. An integer column stores a score exactly or refuses it, and replies have all its digits.
///
/// Invariant: scores that are compared or added belong to one set, and so have the same case.
enum ExactScore: Comparable {
    case double(Double)
    case integer(Int64)

    /// Throws if the set has integers, and the score isn't one or doesn't fit one.
    init(_ entry: ZAdd.Entry, for set: SortedSet?) throws(CommandError) {
        if let set, set.hasIntegers {
            try self.init(integer: entry.score, entry.text, for: set)
        } else {
            self = .double(entry.score)
        }
    }

    /// - Parameter text: the score as the client wrote it
    @inline(__always)
    init(integer score: Double, _ text: some Collection<UInt8>, for set: SortedSet) throws(CommandError) {
        if let short = IntegerPlace.short(byteCount: text.count, readAs: score) {
            self = .integer(short)
        } else if case .exactly(let integer) = IntegerPlace(Argument(text), readAs: score) {
            self = .integer(integer)
        } else {
            // A leaderboard that counts runs ignores their scores.
            guard set.leadingOperator == .count else { throw CommandError(Refusal.score(.type(column: 0))) }
            self = .integer(1)
        }
    }

    func adding(_ old: ExactScore?) throws(CommandError) -> ExactScore {
        let sum = try combined(with: old, +, +)
        if case .double(let sum) = sum, sum.isNaN { throw .notNumber }
        return sum
    }

    func subtracting(_ old: ExactScore?) throws(CommandError) -> ExactScore { try combined(with: old, -, -) }

    private func combined(
        with old: ExactScore?, _ doubles: (Double, Double) -> Double, _ integers: (Int128, Int128) -> Int128
    ) throws(CommandError) -> ExactScore {
        switch (self, old) {
        case (.double(let left), .double(let right)?): return .double(doubles(left, right))
        case (.integer(let left), .integer(let right)?):
            if let result = Int64(exactly: integers(Int128(left), Int128(right))) { return .integer(result) }
            throw CommandError(Refusal.score(.overflow(column: 0)))
        default: return self
        }
    }
}

extension SortedSet {
    func exactScore(of member: UnsafeRawBufferPointer) -> ExactScore? {
        hasIntegers ? integer(of: member).map { .integer($0) } : score(of: member).map { .double($0) }
    }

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
