extension PipelineCommand {
    /// Nil unless it is a direct command. Commands that do the same share a name.
    var directName: CommandName? {
        switch kind {
        case .add: .zadd
        case .increment: .zincrby
        case .score: .zscore
        case .rank: isReversed ? .zrevrank : .zrank
        case .range: isReversed ? .zrevrange : .zrange
        case .count: .zcard
        case .value: verb.name
        case .prepared, .answered: nil
        }
    }
}

extension ValueVerb {
    fileprivate var name: CommandName {
        switch self {
        case .get: .get
        case .hget: .hget
        case .hmget: .hmget
        case .hgetall: .hgetall
        case .hexists: .hexists
        case .hlen: .hlen
        case .sismember: .sismember
        case .scard: .scard
        case .incrby: .incrby
        case .hset: .hset
        case .hmset: .hmset
        case .hincrby: .hincrby
        case .sadd: .sadd
        case .setex: .setex
        case .expire: .expire
        case .set, .setIfAbsent, .setIfPresent: .set
        }
    }
}

extension CommandName {
    /// Names commands that ran together for the slow log, by the first few kinds.
    static func operation(_ names: [CommandName]) -> String {
        var kinds: [CommandName] = []
        for name in names where kinds.count < 8 && !kinds.contains(name) { kinds.append(name) }
        return kinds.map { $0.rawValue.uppercased() }.sorted().reduce("Redis") { "\($0) \($1)" }
    }
}
