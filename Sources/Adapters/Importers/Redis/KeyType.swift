/// The types of keys that Laurel has, with their commands. A string is treated as one entry without a name.
enum KeyType: String {
    case string, hash, set, zset

    /// A member with its score, or a field with its value. A set's members have empty values.
    typealias Entry = (name: Bytes, value: Bytes)

    var commands: (scan: String, lookUp: String, count: String, add: String, remove: String) {
        switch self {
        case .string: ("GET", "MGET", "EXISTS", "SET", "DEL")
        case .hash: ("HSCAN", "HMGET", "HLEN", "HSET", "HDEL")
        case .set: ("SSCAN", "SMISMEMBER", "SCARD", "SADD", "SREM")
        case .zset: ("ZSCAN", "ZMSCORE", "ZCARD", "ZADD", "ZREM")
        }
    }

    /// - Parameter items: as a scan returns them
    func entries(in items: Words) -> [Entry] {
        switch self {
        case .string: items.map { ([], $0) }
        case .set: items.map { ($0, []) }
        case .hash, .zset: stride(from: 1, to: items.count, by: 2).map { (items[$0 - 1], items[$0]) }
        }
    }

    func arguments(toAdd entry: Entry) -> Words {
        switch self {
        case .string: [entry.value]
        case .hash: [entry.name, entry.value]
        case .set: [entry.name]
        case .zset: [entry.value, entry.name]
        }
    }

    /// Versions of Redis print the same score with different digits.
    func isEqual(_ value: Bytes, to other: Bytes?) -> Bool {
        value == other || self == .zset && Double(value.text) == other.flatMap { Double($0.text) }
    }

    /// Why Laurel can't store the entry, or nil if it can.
    func obstacle(in entry: Entry) -> String? {
        if max(entry.name.count, entry.value.count) > 1 << 20 { return "A value has more than 1 MiB." }
        return self == .zset && entry.name.count > 64 << 10 ? "A member has more than 64 KiB." : nil
    }
}

/// What is known of a key before its entries are read.
struct KeyHeader {
    let key: Bytes
    /// As TYPE returns it.
    let typeName: String
    /// In Unix milliseconds. Nil if the key doesn't expire.
    let deadline: Int64?
    /// Whether the deadline was computed from the time to live, since the server is older than Redis 7.
    let isDeadlineEstimated: Bool
    /// Whether it is a leaderboard whose all-time ranking is turned off.
    var isOff = false

    static let keyByteCountMax = 512

    var exists: Bool { typeName != "none" }
    var type: KeyType? { isOff ? nil : KeyType(rawValue: typeName) }

    /// Why Laurel can't store the key, or nil if it can.
    var obstacle: String? {
        if key.count > Self.keyByteCountMax { return "The key has more than \(Self.keyByteCountMax) bytes." }
        if isOff { return "The leaderboard's all-time ranking is turned off." }
        return type == nil ? "Laurel doesn't have the type \(typeName)." : nil
    }

    /// The command that gives a copy the same deadline.
    var expiry: Words {
        guard let deadline else { return words("PERSIST") + [key] }
        return words("PEXPIREAT") + [key] + words(String(deadline))
    }
}

/// Splits a write or a lookup into commands that a cluster of Laurel accepts, with room to spare.
func commands(_ name: String, _ key: Bytes, arguments: [Words]) -> [Words] {
    let byteCountMax = 128 << 10
    var (commands, byteCount) = ([Words](), byteCountMax)
    for group in arguments {
        let size = group.reduce(32) { $0 + $1.count }
        if byteCount + size > byteCountMax {
            commands.append(words(name) + [key])
            byteCount = 0
        }
        commands[commands.count - 1] += group
        byteCount += size
    }
    return commands
}
