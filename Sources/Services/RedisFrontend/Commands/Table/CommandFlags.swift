/// Redis's flags of a command, in Redis's order.
struct CommandFlags: OptionSet, Sendable {
    let rawValue: UInt16

    static let write = CommandFlags(rawValue: 1 << 0)
    static let readonly = CommandFlags(rawValue: 1 << 1)
    /// Refused when the server is out of memory.
    static let denyOOM = CommandFlags(rawValue: 1 << 2)
    static let admin = CommandFlags(rawValue: 1 << 3)
    static let pubSub = CommandFlags(rawValue: 1 << 4)
    static let noScript = CommandFlags(rawValue: 1 << 5)
    static let blocking = CommandFlags(rawValue: 1 << 6)
    static let loading = CommandFlags(rawValue: 1 << 7)
    static let stale = CommandFlags(rawValue: 1 << 8)
    static let skipMonitor = CommandFlags(rawValue: 1 << 9)
    static let skipSlowLog = CommandFlags(rawValue: 1 << 10)
    static let fast = CommandFlags(rawValue: 1 << 11)
    static let noAuth = CommandFlags(rawValue: 1 << 12)
    static let noMandatoryKeys = CommandFlags(rawValue: 1 << 13)
    static let allowBusy = CommandFlags(rawValue: 1 << 14)
    /// Only the arguments tell where the keys are.
    static let movableKeys = CommandFlags(rawValue: 1 << 15)

    private static let names = [
        "write", "readonly", "denyoom", "admin", "pubsub", "noscript", "blocking", "loading", "stale", "skip_monitor",
        "skip_slowlog", "fast", "no_auth", "no_mandatory_keys", "allow_busy", "movablekeys",
    ]

    var names: [String] { Self.names.indices.filter { rawValue >> $0 & 1 == 1 }.map { Self.names[$0] } }

    /// The categories that follow from the flags.
    var categories: CommandCategories {
        var categories: CommandCategories = contains(.fast) ? .fast : .slow
        if contains(.write) { categories.insert(.write) }
        if contains(.readonly), !contains(.noMandatoryKeys) { categories.insert(.read) }
        if contains(.admin) { categories.formUnion([.admin, .dangerous]) }
        if contains(.pubSub) { categories.insert(.pubSub) }
        if contains(.blocking) { categories.insert(.blocking) }
        return categories
    }
}

/// The categories of Redis's access lists, in its order.
struct CommandCategories: OptionSet, Sendable {
    let rawValue: UInt16

    static let keyspace = CommandCategories(rawValue: 1 << 0)
    static let read = CommandCategories(rawValue: 1 << 1)
    static let write = CommandCategories(rawValue: 1 << 2)
    static let set = CommandCategories(rawValue: 1 << 3)
    static let sortedSet = CommandCategories(rawValue: 1 << 4)
    static let hash = CommandCategories(rawValue: 1 << 5)
    static let string = CommandCategories(rawValue: 1 << 6)
    static let pubSub = CommandCategories(rawValue: 1 << 7)
    static let admin = CommandCategories(rawValue: 1 << 8)
    static let fast = CommandCategories(rawValue: 1 << 9)
    static let slow = CommandCategories(rawValue: 1 << 10)
    static let blocking = CommandCategories(rawValue: 1 << 11)
    static let dangerous = CommandCategories(rawValue: 1 << 12)
    static let connection = CommandCategories(rawValue: 1 << 13)
    static let transaction = CommandCategories(rawValue: 1 << 14)
    static let scripting = CommandCategories(rawValue: 1 << 15)

    private static let names = [
        "keyspace", "read", "write", "set", "sortedset", "hash", "string", "pubsub", "admin", "fast", "slow",
        "blocking",
        "dangerous", "connection", "transaction", "scripting",
    ]

    var names: [String] { Self.names.indices.filter { rawValue >> $0 & 1 == 1 }.map { Self.names[$0] } }
}
