internal import Leaderboards
internal import Randomness
internal import RedisProtocol
internal import ShardEngine

/// A command on strings, hashes or sets. It is parsed when it runs, because the order in which Redis checks arguments and
/// types differs from command to command.
struct ValueCommand: Equatable, Sendable {
    let name: CommandName
    let arguments: Arguments

    /// Throws if the keys can't be found.
    init(name: CommandName, arguments: Arguments) throws(CommandError) {
        if name == .sintercard { _ = try Self.keyCount(in: arguments) }
        self.name = name
        self.arguments = arguments
    }

    /// Of SINTERCARD.
    static func keyCount(in arguments: Arguments) throws(CommandError) -> Int {
        let count = try arguments[1].integer(in: 1...Int.max, or: .keyCountNotPositive)
        if count <= arguments.count - 2 { return count }
        throw CommandError("ERR Number of keys can't be greater than number of args")
    }

    /// As `DataCommand.cost`.
    var cost: Int {
        switch name {
        case .hgetall, .hkeys, .hvals, .hscan, .hrandfield, .smembers, .sscan, .spop, .srandmember: 8
        case .sinter, .sunion, .sdiff, .sinterstore, .sunionstore, .sdiffstore, .sintercard: 64
        default: 1 + arguments.count / 2
        }
    }
}

// What the commands on strings, hashes and sets have in common.
extension CommandRunner {
    mutating func run(_ command: ValueCommand, _ record: inout RecordBuilder) throws(CommandError) {
        switch command.name.definition.group {
        case .string: try runOnString(command.name, command.arguments, &record)
        case .hash: try runOnHash(command.name, command.arguments, &record)
        default: try runOnSet(command.name, command.arguments, &record)
        }
    }

    /// The value of a key; nil if it has nothing. Throws if it has another type.
    func value(_ name: Argument, _ kind: ValueKind) throws(CommandError) -> StoredValue? {
        guard let found = item(name) else { return nil }
        guard case .value(let value) = found, value.kind == kind else { throw .wrongType }
        return value
    }

    /// Throws unless the record and the plan have room for a change.
    ///
    /// - Parameters:
    ///   - byteCount: what is written to the log
    ///   - growth: by how much the value grows
    func requireRoom(_ name: Argument, writing byteCount: Int, growth: Int) throws(CommandError) {
        try requireRoom(forMembersOf: name.count + byteCount, count: 1)
        do { try shard.values.requireRoom(forValue: key(name), growingBy: growth) } catch { throw CommandError(error) }
    }

    /// Precondition: there is room.
    func change(_ name: Argument, _ change: ValueChange, _ record: inout RecordBuilder) {
        shard.values.change(key(name), change, seed: seed, into: &record)
    }

    /// Sets fields of a hash, or adds members to a set. Returns how many are new.
    func put(
        _ fields: [ValueField], into name: Argument, _ kind: ValueKind, _ record: inout RecordBuilder
    ) throws(CommandError) -> Int {
        let old = try value(name, kind)
        var (added, growth, isChange) = (Set<[UInt8]>(), old == nil ? name.count : 0, kind == .hash)
        for field in fields {
            if let before = old?[field.name] {
                growth += field.value.count - before.count
            } else if added.insert(field.name).inserted {
                (growth, isChange) = (growth + field.byteCount, true)
            }
        }
        guard isChange else { return 0 }
        try requireRoom(name, writing: fields.byteCount, growth: growth)
        change(name, .putFields(kind, fields), &record)
        return added.count
    }

    /// Removes fields of a hash, or members of a set. Returns how many were there.
    func remove(
        _ names: some Sequence<[UInt8]>, from name: Argument, _ kind: ValueKind, _ record: inout RecordBuilder
    ) throws(CommandError) -> Int {
        guard let old = try value(name, kind) else { return 0 }
        var seen = Set<[UInt8]>()
        let found = names.filter { old[$0] != nil && seen.insert($0).inserted }
        if found.isEmpty { return 0 }
        try requireRoom(name, writing: found.reduce(0) { $0 + $1.count + 4 }, growth: 0)
        change(name, .removeFields(found), &record)
        return found.count
    }

    /// Throws if a reply of `count` bytes would be too large.
    func requireReplyRoom(bytes count: Int) throws(CommandError) {
        guard count <= replyByteCountMax else { throw .replyTooLong(replyByteCountMax) }
    }

    /// Writes an array with what `find` returns for each name. A name that is given many times can make it very large.
    mutating func writeEach(
        of names: ArgumentList, _ find: (CommandRunner, Argument) -> [UInt8]?
    ) throws(CommandError) {
        var (found, byteCount) = ([[UInt8]?](), 0)
        for name in names {
            let bytes = find(self, name)
            byteCount += bytes?.count ?? 0
            try requireReplyRoom(bytes: byteCount)
            found.append(bytes)
        }
        reply.arrayHeader(found.count)
        for bytes in found { reply.optional(bytes) }
    }

    /// All fields; the members of a small set of integers in ascending order, as Redis has them.
    func fields(of value: StoredValue?) throws(CommandError) -> [ValueField] {
        guard let value else { return [] }
        try requireReplyRoom(entries: value.count)
        try requireReplyRoom(bytes: value.byteCount)
        let fields = value.fields
        // The size of a large value is only an estimate.
        if value.isLarge { try requireReplyRoom(bytes: fields.byteCount) }
        guard value.kind == .set, let numbers = fields.asSmallIntegers else { return fields }
        return zip(numbers, fields).sorted { $0.0 < $1.0 }.map(\.1)
    }

    /// Different fields at random or, with a negative count, that many fields, which may repeat.
    func draw(_ count: Int, from value: StoredValue?) throws(CommandError) -> [ValueField] {
        guard let value, count != 0 else { return [] }
        if count >= value.count { return try fields(of: value) }
        var chance = SplitMix64(seed: drawSeed ?? .random(in: 0 ... .max))
        if count > 0, !value.isLarge || count * 3 > value.count {
            return Array(try fields(of: value).shuffled(using: &chance).prefix(count))
        }
        try requireReplyRoom(entries: abs(count))
        var (drawn, seen, byteCount) = ([ValueField](), Set<[UInt8]>(), 0)
        // Many draws from a small value share its fields.
        let all = -count >= value.count ? value.fields : []
        while drawn.count < abs(count) {
            let field = all.randomElement(using: &chance) ?? value.randomField(using: &chance)
            guard count < 0 || seen.insert(field.name).inserted else { continue }
            byteCount += field.byteCount
            try requireReplyRoom(bytes: byteCount)
            drawn.append(field)
        }
        return drawn
    }

    /// `HSCAN` and `SSCAN key cursor [MATCH pattern] [COUNT count]`
    mutating func scan(_ arguments: Arguments, _ kind: ValueKind) throws(CommandError) {
        guard let cursor = arguments[2].cursor else { throw .invalidCursor }
        var (found, next) = ([ValueField](), UInt32(0))
        if let value = try value(arguments[1], kind) {
            let options = try ScanOptions(arguments, from: 3, takesType: false)
            var page = ScanPage(options, countMax: replyEntryCountMax, byteCountMax: replyByteCountMax)
            next = try page.fill(from: cursor) { page, cursor, count in
                value.scan(from: cursor, countMax: count) { name, bytes in
                    guard page.takes(name, valueByteCount: bytes.count) else { return }
                    found.append(ValueField(Array(name), Array(bytes)))
                }
            }
        }
        reply.arrayHeader(2)
        reply.bulk(String(next))
        reply.arrayHeader(found.count * (kind == .hash ? 2 : 1))
        for field in found { reply.write(field, withValue: kind == .hash) }
    }
}

extension ValueField {
    /// With its lengths.
    var byteCount: Int { name.count + value.count + 8 }
}

extension [ValueField] {
    var byteCount: Int { reduce(0) { $0 + $1.byteCount } }

    /// Nil unless Redis would keep these members as an array of integers.
    var asSmallIntegers: [Int]? {
        guard count <= 512, case let numbers = compactMap({ $0.name[...].integer }) else { return nil }
        return numbers.count == count ? numbers : nil
    }
}

extension ReplyWriter {
    mutating func optional(_ bytes: [UInt8]?) { if let bytes { bulk(bytes) } else { null() } }

    mutating func write(_ field: ValueField, withValue: Bool) {
        bulk(field.name)
        if withValue { bulk(field.value) }
    }
}

extension CommandError {
    static let wrongType = CommandError("WRONGTYPE Operation against a key holding the wrong kind of value")
    static let overflow = CommandError("ERR increment or decrement would overflow")
    static let notFinite = CommandError("ERR increment would produce NaN or Infinity")

    static func replyTooLong(_ byteCountMax: Int) -> CommandError {
        CommandError("ERR the reply would have more than \(byteCountMax) bytes, the maximum: ask for less")
    }
}
