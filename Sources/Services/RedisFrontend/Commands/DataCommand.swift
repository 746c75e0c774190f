import ShardModel
import ShardEngine

/// A command that runs on a shard. Those on sorted sets and on keys are parsed: only the data can still make them fail.
///
/// The executor checks, in this order:
/// 1. WRONGTYPE for any key read as a sorted set; `combine` and its variants also accept sets.
/// 2. Where a payload holds a `Result`, Redis looks up the keys before it reads the options: call `get()` after step 1.
/// 3. A sum that is NaN (`add` with `.newScore`, `increment`): "ERR resulting score is not a number (NaN)".
enum DataCommand: Equatable, Sendable {
    case add(ZAdd)
    case increment(key: Argument, ZAdd.Entry)
    case remove(key: Argument, members: ArgumentList)
    case score(key: Argument, member: Argument)
    case scores(key: Argument, members: ArgumentList)
    case count(key: Argument)
    case countRange(key: Argument, RangeSelection)
    case rank(key: Argument, member: Argument, isReversed: Bool, withScore: Bool)

    case range(RangeQuery)
    case storeRange(destination: Argument, RangeQuery)
    case removeRange(key: Argument, RangeSelection)

    /// Without a count: one entry and a flat reply. A count of 0 pops nothing, but the key's type is still checked.
    case pop(key: Argument, PopSide, count: Int?)
    case popFirst(keys: ArgumentList, PopSide, count: Int)
    case blockingPop(keys: ArgumentList, PopSide, Timeout)
    case blockingPopFirst(keys: ArgumentList, PopSide, count: Int, Timeout)

    case randomMember(key: Argument)
    /// With a negative count the same member can occur more than once.
    case randomMembers(key: Argument, count: Int, withScores: Bool)
    /// For a missing key the scan is empty even if the options are wrong.
    case scan(key: Argument, cursor: UInt64, Result<ScanOptions, CommandError>)

    case combine(Combination)
    case storeCombination(destination: Argument, Combination)
    case countIntersection(Combination)

    case keyspace(KeyspaceCommand)
    case value(ValueCommand)
    case script(ScriptCall)

    /// The key of a command that works on one sorted set.
    var sortedSetKey: Argument? {
        switch self {
        case .add(let add): add.key
        case .range(let query), .storeRange(_, let query): query.key
        case .increment(let key, _), .remove(let key, _), .score(let key, _), .scores(let key, _), .count(let key),
            .countRange(let key, _), .rank(let key, _, _, _), .removeRange(let key, _),
            .randomMember(let key), .randomMembers(let key, _, _), .scan(let key, _, _):
            key
        case .pop, .popFirst, .blockingPop, .blockingPopFirst, .combine, .storeCombination, .countIntersection,
            .keyspace, .value, .script:
            nil
        }
    }

    /// Whether it returns or copies something of the entries under `sortedSetKey`.
    var readsSortedSet: Bool {
        switch self {
        case .score, .scores, .count, .countRange, .rank, .range, .storeRange, .randomMember, .randomMembers, .scan:
            true
        case .add, .increment, .remove, .removeRange, .pop, .popFirst, .blockingPop, .blockingPopFirst, .combine,
            .storeCombination, .countIntersection, .keyspace, .value, .script:
            false
        }
    }

    /// The key of a read that leaves out an adopted set's hidden members.
    var rankingKey: Argument? {
        switch self {
        case .count, .countRange, .rank, .range, .randomMember, .randomMembers: sortedSetKey
        default: nil
        }
    }
}

extension DataCommand {
    /// Parses the arguments of `name`. Precondition: their number matches its arity.
    static func parse(_ name: CommandName, _ arguments: Arguments) throws(CommandError) -> DataCommand {
        switch name {
        case .zadd: .add(try ZAdd(arguments))
        // As in Redis, an argument that looks like an option of ZADD is one, and leaves an incomplete pair.
        case .zincrby: .increment(key: arguments[1], try ZAdd(arguments).entries[0])
        case .zrem: .remove(key: arguments[1], members: arguments[2...])
        case .zscore: .score(key: arguments[1], member: arguments[2])
        case .zmscore: .scores(key: arguments[1], members: arguments[2...])
        case .zcard: .count(key: arguments[1])
        case .zcount: .countRange(key: arguments[1], try RangeSelection(.score, arguments[2], arguments[3]))
        case .zlexcount: .countRange(key: arguments[1], try RangeSelection(.lex, arguments[2], arguments[3]))
        case .zrank, .zrevrank: try parseRank(name, arguments)

        case .zrange: .range(try RangeQuery(arguments))
        case .zrangestore: .storeRange(destination: arguments[1], try RangeQuery(arguments, from: 2, isStored: true))
        case .zrevrange: .range(try RangeQuery(arguments, by: .rank, isReversed: true))
        case .zrangebyscore: .range(try RangeQuery(arguments, by: .score, isReversed: false))
        case .zrevrangebyscore: .range(try RangeQuery(arguments, by: .score, isReversed: true))
        case .zrangebylex: .range(try RangeQuery(arguments, by: .lex, isReversed: false))
        case .zrevrangebylex: .range(try RangeQuery(arguments, by: .lex, isReversed: true))
        case .zremrangebyrank: .removeRange(key: arguments[1], try RangeSelection(.rank, arguments[2], arguments[3]))
        case .zremrangebyscore: .removeRange(key: arguments[1], try RangeSelection(.score, arguments[2], arguments[3]))
        case .zremrangebylex: .removeRange(key: arguments[1], try RangeSelection(.lex, arguments[2], arguments[3]))

        case .zpopmin, .zpopmax: try parsePop(arguments, name == .zpopmin ? .min : .max)
        case .zmpop, .bzmpop: try parsePopFirst(arguments, isBlocking: name == .bzmpop)
        case .bzpopmin, .bzpopmax: try parseBlockingPop(arguments, name == .bzpopmin ? .min : .max)

        case .zrandmember: try parseRandomMembers(arguments)
        case .zscan: try parseScan(arguments)

        case .zunion, .zinter, .zdiff: .combine(try Combination(name, arguments, reply: .members))
        case .zunionstore, .zinterstore, .zdiffstore:
            .storeCombination(destination: arguments[1], try Combination(name, arguments, reply: .stored))
        case .zintercard: .countIntersection(try Combination(name, arguments, reply: .cardinality))

        case _ where name.definition.isOnValues: .value(try ValueCommand(name: name, arguments: arguments))
        default: .keyspace(try KeyspaceCommand(name, arguments))
        }
    }

    /// WITHSCORE was added in Redis 7.2; the errors are those of 7.2.
    private static func parseRank(_ name: CommandName, _ arguments: Arguments) throws(CommandError) -> DataCommand {
        guard arguments.count <= 4 else { throw .wrongArgumentCount(name.rawValue) }
        let withScore = arguments.count == 4
        if withScore, !arguments[3].says("withscore") { throw .syntax }
        return .rank(key: arguments[1], member: arguments[2], isReversed: name == .zrevrank, withScore: withScore)
    }
}
