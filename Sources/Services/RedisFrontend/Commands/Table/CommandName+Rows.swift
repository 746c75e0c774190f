internal import ControlPlane

// One row per command. `COMMAND` returns the same as Redis 7.0, because clients rely on it; WITHSCORE of ZRANK and
// ZREVRANK and some subcommands of CLIENT are from 7.2.
//
// Scopes are the same as over HTTP: writing scores doesn't require reading rankings, and removing anything requires
// `admin`. Commands that return what they remove, or copy what they read, need both.
extension CommandName {
    typealias Row = CommandRow

    /// Nil if the command belongs to another group.
    func row(in group: CommandDefinition.Group) -> Row? {
        switch group {
        case .sortedSet: sortedSetRow
        case .generic: genericRow
        case .string: stringRow
        case .hash: hashRow
        case .set: setRow
        case .pubsub: pubSubRow
        case .scripting: scriptRow
        case .transactions: transactionRow
        case .connection: connectionRow
        case .server: serverRow
        case .cluster: clusterRow
        }
    }

    private var sortedSetRow: Row? {
        switch self {
        case .zadd: writes(-4, .fast, .one("RW update"), .write, "1.2.0", "Adds members, or updates their scores")
        case .zincrby: writes(4, .fast, Self.updated, .write, "1.2.0", "Increments the score of a member")
        case .zrem: Row(-3, [.write, .fast], [.one("RW delete")], .admin, "1.2.0", "Removes members")
        case .zscore: reads(3, .fast, "1.2.0", "Returns the score of a member")
        case .zmscore: reads(-3, .fast, "6.2.0", "Returns the scores of several members")
        case .zcard: reads(2, .fast, "1.2.0", "Returns the number of members", .one("RO"))
        case .zcount: reads(4, .fast, "2.0.0", "Counts the members with scores in a range")
        case .zlexcount: reads(4, .fast, "2.8.9", "Counts the members with names in a range")
        case .zrank: reads(-3, .fast, "2.0.0", "Returns the rank of a member, the lowest score first")
        case .zrevrank: reads(-3, .fast, "2.0.0", "Returns the rank of a member, the highest score first")
        case .zrange: reads(-4, [], "1.2.0", "Returns members in a range of ranks, scores or names")
        case .zrevrange: reads(-4, [], "1.2.0", "Returns members in a range of ranks, the highest score first")
        case .zrangebyscore: reads(-4, [], "1.0.5", "Returns members in a range of scores")
        case .zrevrangebyscore: reads(-4, [], "2.2.0", "Returns members in a range of scores, the highest first")
        case .zrangebylex: reads(-4, [], "2.8.9", "Returns members in a range of names")
        case .zrevrangebylex: reads(-4, [], "2.8.9", "Returns members in a range of names, in reverse order")
        case .zrangestore:
            Row(
                -5, [.write, .denyOOM], [.one("OW update"), .one("RO access", at: 2)], [.read, .admin], "6.2.0",
                "Stores a range of members in another set")
        case .zremrangebyrank: removing("2.0.0", "Removes the members in a range of ranks")
        case .zremrangebyscore: removing("1.2.0", "Removes the members in a range of scores")
        case .zremrangebylex: removing("2.8.9", "Removes the members in a range of names")
        case .zpopmin:
            taking(-2, .fast, .one(Self.taken), "5.0.0", "Removes and returns the members with the lowest scores")
        case .zpopmax:
            taking(-2, .fast, .one(Self.taken), "5.0.0", "Removes and returns the members with the highest scores")
        case .zmpop:
            taking(-4, [], .counted(Self.taken), "7.0.0", "Removes and returns members of the first non-empty set")
        case .bzpopmin: waiting("Removes and returns the member with the lowest score; blocks if there is none")
        case .bzpopmax: waiting("Removes and returns the member with the highest score; blocks if there is none")
        case .bzmpop:
            taking(
                -5, .blocking, .counted(Self.taken, at: 2), "7.0.0",
                "Removes and returns members of the first non-empty set; blocks if there is none")
        case .zrandmember: reads(-2, [], "6.2.0", "Returns random members", tips: [Self.random])
        case .zscan: reads(-3, [], "2.8.0", "Iterates over the members of a set", tips: [Self.random])
        case .zunion: combining("6.2.0", "Returns the union of several sets")
        case .zinter: combining("6.2.0", "Returns the intersection of several sets")
        case .zdiff: combining("6.2.0", "Returns the difference of several sets")
        case .zintercard: combining("7.0.0", "Counts the members of an intersection")
        case .zunionstore: storing("2.0.0", "Stores the union of several sets")
        case .zinterstore: storing("2.0.0", "Stores the intersection of several sets")
        case .zdiffstore: storing("6.2.0", "Stores the difference of several sets")
        default: nil
        }
    }

    private var genericRow: Row? {
        switch self {
        case .del: Row(-2, .write, [.all("RM delete")], .admin, "1.0.0", "Deletes keys", tips: Self.summed)
        case .unlink:
            Row(-2, [.write, .fast], [.all("RM delete")], .admin, "4.0.0", "Deletes keys", tips: Self.summed)
        case .exists:
            Row(-2, [.readonly, .fast], [.all("RO")], .read, "1.0.0", "Counts the keys that exist", tips: Self.summed)
        case .touch:
            Row(-2, [.readonly, .fast], [.all("RO")], .read, "3.2.1", "Counts the keys that exist", tips: Self.summed)
        case .type: Row(2, [.readonly, .fast], [.one("RO")], .read, "1.0.0", "Returns the type of a key")
        case .rename:
            Row(
                3, .write, [.one(Self.taken), .one("OW update", at: 2)], .admin, "1.0.0", "Renames a key")
        case .renamenx:
            Row(
                3, [.write, .fast], [.one(Self.taken), .one("OW insert", at: 2)], .admin, "1.0.0",
                "Renames a key if the new name isn't in use")
        case .copy:
            Row(
                -3, [.write, .denyOOM], [.one("RO access"), .one("OW update", at: 2)], [.read, .admin], "6.2.0",
                "Copies a key")
        case .expire: expiring("1.0.0", "Sets the expiry of a key in seconds from now")
        case .pexpire: expiring("2.6.0", "Sets the expiry of a key in milliseconds from now")
        case .expireat: expiring("1.2.0", "Sets the expiry of a key to a Unix time in seconds")
        case .pexpireat: expiring("2.6.0", "Sets the expiry of a key to a Unix time in milliseconds")
        case .ttl: reads(2, .fast, "1.0.0", "Returns the seconds until a key expires", tips: [Self.random])
        case .pttl: reads(2, .fast, "2.6.0", "Returns the milliseconds until a key expires", tips: [Self.random])
        case .expiretime: reads(2, .fast, "7.0.0", "Returns the expiry of a key as a Unix time in seconds")
        case .pexpiretime: reads(2, .fast, "7.0.0", "Returns the expiry of a key as a Unix time in milliseconds")
        case .persist: Row(2, [.write, .fast], [.one("RW update")], .admin, "2.2.0", "Removes the expiry of a key")
        case .scan:
            Row(
                -2, .readonly, [], .read, "2.8.0", "Iterates over the keys",
                tips: [Self.random, "request_policy:special"])
        case .keys:
            Row(
                2, .readonly, "1.0.0", "Returns the keys that match a pattern", scopes: .read,
                tips: [Self.everywhere, Self.unordered], categories: .dangerous)
        case .randomkey:
            Row(1, .readonly, [], .read, "1.0.0", "Returns a random key", tips: [Self.everywhere, Self.random])
        case .object: inspecting
        default: nil
        }
    }

    static let random = "nondeterministic_output"
    static let unordered = "nondeterministic_output_order"
    static let everywhere = "request_policy:all_shards"
    private static let taken = "RW access delete"
    private static let summed = ["request_policy:multi_shard", "response_policy:agg_sum"]
}

// Shared by many rows.
extension CommandName {
    private func removing(_ since: String, _ summary: String) -> Row {
        Row(4, .write, [.one("RW delete")], .admin, since, summary)
    }

    private func taking(
        _ arity: Int, _ flags: CommandFlags, _ key: KeySpecification, _ since: String, _ summary: String
    ) -> Row { Row(arity, flags.union(.write), [key], [.read, .admin], since, summary) }

    private func waiting(_ summary: String) -> Row {
        taking(-3, [.noScript, .blocking, .fast], .all(Self.taken, upTo: -2), "5.0.0", summary)
    }

    private func combining(_ since: String, _ summary: String) -> Row {
        Row(-3, .readonly, [.counted("RO access")], .read, since, summary)
    }

    private func storing(_ since: String, _ summary: String) -> Row {
        Row(
            -4, [.write, .denyOOM], [.one("OW update"), .counted("RO access", at: 2)], [.read, .admin], since, summary)
    }

    private func expiring(_ since: String, _ summary: String) -> Row {
        Row(-3, [.write, .fast], [.one("RW update")], .admin, since, summary)
    }

    private var inspecting: Row {
        func part(_ since: String, _ summary: String) -> Row {
            Row(3, .readonly, [.one("RO", at: 2)], .read, since, summary, tips: [Self.random])
        }
        return Row(
            -2, [], "2.2.3", "Returns details of a key", scopes: .read,
            subcommands: [
                "encoding": part("2.2.3", "Returns the encoding of a key"),
                "freq": part("4.0.0", "Returns the access frequency of a key"),
                "help": Row(2, [.loading, .stale], [], .read, "6.2.0", "Lists the subcommands"),
                "idletime": part("2.2.3", "Returns the time since the last access"),
                "refcount": part("2.2.3", "Returns the reference count of a key"),
            ])
    }
}
