/// The parts of a key that have changed and must be read again. It holds no values, so acting on it twice is harmless.
struct KeyChange {
    /// Members that a command has removed from a sorted set without naming them.
    enum Removal: Hashable {
        case lowest, highest
        case scores(min: Bytes, max: Bytes)
    }

    var isWhole = false
    var names: Set<Bytes> = []
    var removals: Set<Removal> = []
    /// False if the key was only deleted, as Redis itself does on expiry.
    var isFromClient = true
    /// The earliest deadline that was set, in Unix milliseconds. `MONITOR` doesn't tell if the key then expires.
    var deadline = Double.infinity

    static let clockSkewMillisecondsMax: Int64 = 1000
    /// Beyond these, the whole key is read.
    private static let nameCountMax = 1 << 20
    private static let removalCountMax = 1000

    /// Whether entries that no command has named are unchanged, apart from removals.
    var isPartial: Bool { !isWhole && deadline > Double(unixMilliseconds + Self.clockSkewMillisecondsMax) }

    func affects(_ name: Bytes) -> Bool { !isPartial || names.contains(name) }

    mutating func merge(_ other: KeyChange) {
        names.formUnion(other.names)
        removals.formUnion(other.removals)
        deadline = min(deadline, other.deadline)
        isFromClient = isFromClient || other.isFromClient
        isWhole = isWhole || other.isWhole || names.count > Self.nameCountMax || removals.count > Self.removalCountMax
        if isWhole { (names, removals) = ([], []) }
    }

    /// What a command may have changed. Its arguments can be invalid, and a script arrives as its writes.
    ///
    /// A pop that blocks is served from members that a later command adds, so that command's change covers it.
    /// - Parameter name: in upper case
    static func all(by name: String, _ arguments: Words) -> [(key: Bytes, change: KeyChange)] {
        guard let key = arguments.first else { return [] }
        let whole = KeyChange(isWhole: true)
        switch name {
        case "FUNCTION", "PING", "PUBLISH", "REPLCONF", "SCRIPT", "SPUBLISH": return []
        case "DEL", "UNLINK": return arguments.map { ($0, KeyChange(isWhole: true, isFromClient: false)) }
        case "MSET", "MSETNX": return everyOther(arguments[...]).map { ($0, whole) }
        case "MSETEX": return everyOther(arguments.dropFirst()).map { ($0, whole) }
        case "RENAME", "RENAMENX", "LMOVE", "RPOPLPUSH": return arguments.prefix(2).map { ($0, whole) }
        case "BITOP", "COPY", "XGROUP": return arguments.dropFirst().prefix(1).map { ($0, whole) }
        case "BZPOPMIN", "BZPOPMAX": return pops(from: arguments.dropLast(), isLowest: name == "BZPOPMIN")
        case "BZMPOP": return all(by: "ZMPOP", Array(arguments.dropFirst()))
        case "ZMPOP":
            let keys = arguments.dropFirst().prefix(max(0, Int(key.text) ?? 0))
            return pops(from: keys, isLowest: arguments[keys.endIndex...].first?.text.uppercased() == "MIN")
        case "MIGRATE":
            let listed = arguments.drop { $0.text.uppercased() != "KEYS" }.dropFirst()
            return (listed.isEmpty ? arguments.dropFirst(2).prefix(1) : listed).map { ($0, whole) }
        case "SMOVE": return arguments.prefix(2).map { ($0, KeyChange(names: Set(arguments.suffix(1)))) }
        case "GEORADIUS", "GEORADIUSBYMEMBER", "SORT":
            return zip(arguments, arguments.dropFirst()).filter { $0.0.text.uppercased().hasPrefix("STORE") }
                .map { ($0.1, whole) }
        default: return [(key, partial(by: name, Array(arguments.dropFirst())) ?? whole)]
        }
    }

    /// - Parameter rest: the arguments after the key
    private static func partial(by name: String, _ rest: Words) -> KeyChange? {
        switch name {
        case "PERSIST": KeyChange()
        case "EXPIRE", "EXPIREAT", "PEXPIRE", "PEXPIREAT": rest.first.flatMap { expiry(by: name, time: $0) }
        case "HDEL", "SADD", "SREM", "ZREM": KeyChange(names: Set(rest))
        case "HINCRBY", "HINCRBYFLOAT", "HMSET", "HSET", "HSETNX": KeyChange(names: everyOther(rest[...]))
        case "ZADD", "ZINCRBY": KeyChange(names: everyOther(rest.drop(while: isOptionOfZAdd).dropFirst()))
        case "ZPOPMIN": KeyChange(removals: [.lowest])
        case "ZPOPMAX": KeyChange(removals: [.highest])
        case "ZREMRANGEBYRANK" where rest.first?.text == "0": KeyChange(removals: [.lowest])
        case "ZREMRANGEBYRANK" where rest.last?.text == "-1": KeyChange(removals: [.highest])
        case "ZREMRANGEBYSCORE" where rest.count == 2 && rest.allSatisfy(isScoreBound):
            KeyChange(removals: [.scores(min: rest[0], max: rest[1])])
        default: nil
        }
    }

    private static func pops(from keys: ArraySlice<Bytes>, isLowest: Bool) -> [(key: Bytes, change: KeyChange)] {
        keys.map { ($0, KeyChange(removals: [isLowest ? .lowest : .highest])) }
    }

    private static func expiry(by name: String, time: Bytes) -> KeyChange? {
        let origin = name.hasSuffix("AT") ? 0 : Double(unixMilliseconds)
        let unit: Double = name.hasPrefix("P") ? 1 : 1000
        return Int64(time.text).map { KeyChange(deadline: origin + Double($0) * unit) }
    }

    private static func isScoreBound(_ word: Bytes) -> Bool {
        Double(word.text.dropFirst(word.first == UInt8(ascii: "(") ? 1 : 0))?.isNaN == false
    }

    private static func isOptionOfZAdd(_ word: Bytes) -> Bool {
        ["NX", "XX", "GT", "LT", "CH", "INCR"].contains(word.text.uppercased())
    }

    private static func everyOther(_ words: ArraySlice<Bytes>) -> Set<Bytes> {
        Set(stride(from: words.startIndex, to: words.endIndex, by: 2).map { words[$0] })
    }
}
