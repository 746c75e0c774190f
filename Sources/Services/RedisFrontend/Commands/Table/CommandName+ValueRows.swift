internal import ControlPlane

// The rows of strings, hashes and sets. SET and its kin replace a key of any type, so they need `admin` as DEL does.
extension CommandName {
    var stringRow: Row? {
        switch self {
        case .get: reads(2, .fast, "1.0.0", "Returns a string")
        case .set:
            writes(
                -3, [],
                .one("RW access update variable_flags", notes: "RW and ACCESS due to the optional `GET` argument"),
                .admin, "1.0.0", "Sets a string, whatever the key had")
        case .setnx: writes(3, .fast, .one("OW insert"), .write, "1.0.0", "Sets a string if the key is free")
        case .setex: writes(4, [], .one("OW update"), .admin, "2.0.0", "Sets a string for some seconds")
        case .psetex: writes(4, [], .one("OW update"), .admin, "2.6.0", "Sets a string for some milliseconds")
        case .getset:
            writes(3, .fast, Self.updated, [.read, .admin], "1.0.0", "Sets a string, and returns the old one")
        case .getdel:
            removes(2, .one("RW access delete"), [.read, .admin], "6.2.0", "Returns a string, and deletes it")
        case .getex:
            removes(
                -2, .one("RW access update", notes: "RW and UPDATE because it changes the TTL"), [.read, .admin],
                "6.2.0",
                "Returns a string, and changes its expiry")
        case .mget: reads(-2, .fast, "1.0.0", "Returns several strings", .all("RO access"), tips: [Self.spread])
        case .mset:
            writes(
                -3, [], .pairs("OW update"), .admin, "1.0.1", "Sets several strings",
                tips: [Self.spread, "response_policy:all_succeeded"])
        case .msetnx:
            writes(
                -3, [], .pairs("OW insert"), .write, "1.0.1", "Sets several strings if all keys are free",
                tips: [Self.spread, "response_policy:agg_min"])
        case .incr: writes(2, .fast, Self.updated, .write, "1.0.0", "Adds 1")
        case .decr: writes(2, .fast, Self.updated, .write, "1.0.0", "Subtracts 1")
        case .incrby: writes(3, .fast, Self.updated, .write, "1.0.0", "Adds an integer")
        case .decrby: writes(3, .fast, Self.updated, .write, "1.0.0", "Subtracts an integer")
        case .incrbyfloat: writes(3, .fast, Self.updated, .write, "2.6.0", "Adds a decimal number")
        case .append: writes(3, .fast, .one("RW insert"), .write, "2.0.0", "Appends to a string")
        case .strlen: reads(2, .fast, "2.2.0", "Returns the length of a string", .one("RO"))
        case .getrange: reads(4, [], "2.4.0", "Returns a part of a string")
        case .substr: reads(4, [], "1.0.0", "Returns a part of a string")
        case .setrange: writes(4, [], .one("RW update"), .write, "2.2.0", "Overwrites a part of a string")
        default: nil
        }
    }

    var hashRow: Row? {
        switch self {
        case .hset, .hmset: writes(-4, .fast, .one("RW update"), .write, "2.0.0", "Sets fields")
        case .hsetnx: writes(4, .fast, .one("RW insert"), .write, "2.0.0", "Sets a field if it is new")
        case .hget: reads(3, .fast, "2.0.0", "Returns the value of a field")
        case .hmget: reads(-3, .fast, "2.0.0", "Returns the values of several fields")
        case .hdel: removes(-3, .one("RW delete"), .admin, "2.0.0", "Removes fields")
        case .hlen: reads(2, .fast, "2.0.0", "Returns the number of fields", .one("RO"))
        case .hstrlen: reads(3, .fast, "3.2.0", "Returns the length of a field's value", .one("RO"))
        case .hexists: reads(3, .fast, "2.0.0", "Returns whether a field is there", .one("RO"))
        case .hkeys: reads(2, [], "2.0.0", "Returns all fields", tips: [Self.unordered])
        case .hvals: reads(2, [], "2.0.0", "Returns all values", tips: [Self.unordered])
        case .hgetall: reads(2, [], "2.0.0", "Returns all fields with their values", tips: [Self.unordered])
        case .hincrby: writes(4, .fast, Self.updated, .write, "2.0.0", "Adds an integer to a field")
        case .hincrbyfloat: writes(4, .fast, Self.updated, .write, "2.6.0", "Adds a decimal number to a field")
        case .hrandfield: reads(-2, [], "6.2.0", "Returns random fields", tips: [Self.random])
        case .hscan: reads(-3, [], "2.8.0", "Iterates over the fields", tips: [Self.random])
        default: nil
        }
    }

    var setRow: Row? {
        switch self {
        case .sadd: writes(-3, .fast, .one("RW insert"), .write, "1.0.0", "Adds members")
        case .srem: removes(-3, .one("RW delete"), .admin, "1.0.0", "Removes members")
        case .smembers: reads(2, [], "1.0.0", "Returns all members", tips: [Self.unordered])
        case .sismember: reads(3, .fast, "1.0.0", "Returns whether a member is there", .one("RO"))
        case .smismember: reads(-3, .fast, "6.2.0", "Returns whether several members are there")
        case .scard: reads(2, .fast, "1.0.0", "Returns the number of members", .one("RO"))
        case .spop:
            removes(
                -2, .one("RW access delete"), [.read, .admin], "1.0.0", "Removes and returns random members",
                tips: [Self.random])
        case .srandmember: reads(-2, [], "1.0.0", "Returns random members", tips: [Self.random])
        case .smove:
            Row(
                4, [.write, .fast], [.one("RW access delete"), .one("RW insert", at: 2)], [.read, .admin], "1.0.0",
                "Moves a member to another set")
        case .sinter: combines("Returns the intersection of sets")
        case .sunion: combines("Returns the union of sets")
        case .sdiff: combines("Returns the difference of sets")
        case .sinterstore: stores("RW update", "Stores the intersection of sets")
        case .sunionstore: stores("OW update", "Stores the union of sets")
        case .sdiffstore: stores("OW update", "Stores the difference of sets")
        case .sintercard: reads(-3, [], "7.0.0", "Counts the intersection of sets", .counted("RO access"))
        case .sscan: reads(-3, [], "2.8.0", "Iterates over the members", tips: [Self.random])
        default: nil
        }
    }
}

// Shared by many rows.
extension CommandName {
    static let updated = KeySpecification.one("RW access update")
    private static let spread = "request_policy:multi_shard"

    func reads(
        _ arity: Int, _ flags: CommandFlags, _ since: String, _ summary: String,
        _ key: KeySpecification = .one("RO access"), tips: [String] = []
    ) -> Row {
        Row(arity, flags.union(.readonly), [key], .read, since, summary, tips: tips)
    }

    func writes(
        _ arity: Int, _ flags: CommandFlags, _ key: KeySpecification, _ scopes: Scopes, _ since: String,
        _ summary: String, tips: [String] = []
    ) -> Row {
        Row(arity, flags.union([.write, .denyOOM]), [key], scopes, since, summary, tips: tips)
    }

    private func removes(
        _ arity: Int, _ key: KeySpecification, _ scopes: Scopes, _ since: String, _ summary: String, tips: [String] = []
    ) -> Row {
        Row(arity, [.write, .fast], [key], scopes, since, summary, tips: tips)
    }

    private func combines(_ summary: String) -> Row {
        reads(-2, [], "1.0.0", summary, .all("RO access"), tips: [Self.unordered])
    }

    private func stores(_ flags: String, _ summary: String) -> Row {
        Row(-3, [.write, .denyOOM], [.one(flags), .all("RO access", from: 2)], [.read, .admin], "1.0.0", summary)
    }
}
