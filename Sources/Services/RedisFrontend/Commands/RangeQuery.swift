/// The entries of one sorted set that ZRANGE or one of its six variants returns.
struct RangeQuery: Equatable, Sendable {
    let key: Argument
    let selection: RangeSelection
    /// Only for scores and lex.
    let limit: RangeLimit?
    /// From the highest entry down. Ranks then count from there, too.
    let isReversed: Bool
    let withScores: Bool
}

enum RangeSelection: Equatable, Sendable {
    /// 0-based and inclusive; negative ones count from the end.
    case ranks(start: Int, stop: Int)
    /// As in `ZCOUNT key (1.5 +inf`.
    case scores(min: ScoreBound, max: ScoreBound)
    /// Members in byte order, as in `ZRANGEBYLEX key [a (b`.
    case lex(min: LexBound, max: LexBound)

    enum Kind: Sendable { case rank, score, lex }

    init(_ kind: Kind, _ first: Argument, _ last: Argument) throws(CommandError) {
        switch kind {
        case .rank: self = .ranks(start: try first.integer(), stop: try last.integer())
        case .score: self = .scores(min: try ScoreBound(first), max: try ScoreBound(last))
        case .lex: self = .lex(min: try LexBound(first), max: try LexBound(last))
        }
    }
}

/// LIMIT: a negative offset makes the range empty, a negative count means no limit.
struct RangeLimit: Equatable, Sendable {
    let offset: Int
    let count: Int
}

extension RangeQuery {
    /// Key and bounds start at `position`. Options can set `kind` and `isReversed` only if they are nil, that is, if
    /// the command's name doesn't.
    init(
        _ arguments: Arguments, from position: Int = 1, by kind: RangeSelection.Kind? = nil, isReversed: Bool? = nil,
        isStored: Bool = false
    ) throws(CommandError) {
        var (kind, isReversed, withScores) = (kind, isReversed, false)
        var limit: RangeLimit?
        var reader = ArgumentReader(arguments: arguments, position: position + 3)
        while !reader.isAtEnd {
            if !isStored, reader.take("withscores") {
                withScores = true
            } else if reader.take("limit", followedBy: 2) {
                limit = RangeLimit(offset: try reader.next().integer(), count: try reader.next().integer())
            } else if isReversed == nil, reader.take("rev") {
                isReversed = true
            } else if kind == nil, reader.take("bylex") {
                kind = .lex
            } else if kind == nil, reader.take("byscore") {
                kind = .score
            } else {
                throw .syntax
            }
        }
        // Redis uses a count of -1 for "no LIMIT", so it ignores one that the client gives.
        if kind ?? .rank == .rank, let limit, limit.count != -1 {
            throw CommandError("ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX")
        }
        if kind == .lex, withScores {
            throw CommandError("ERR syntax error, WITHSCORES not supported in combination with BYLEX")
        }

        // Reversed bounds have the higher one first. Ranks are always in the same order.
        let swapsBounds = isReversed == true && kind ?? .rank != .rank
        let (first, last) = (arguments[position + 1], arguments[position + 2])
        key = arguments[position]
        selection = try RangeSelection(kind ?? .rank, swapsBounds ? last : first, swapsBounds ? first : last)
        self.limit = kind ?? .rank == .rank ? nil : limit
        self.isReversed = isReversed ?? false
        self.withScores = withScores
    }
}
