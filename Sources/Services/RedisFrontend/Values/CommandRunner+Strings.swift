internal import Leaderboards
internal import RedisProtocol
internal import ShardEngine

// Commands on strings.
extension CommandRunner {
    mutating func runOnString(
        _ name: CommandName, _ arguments: Arguments, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let key = arguments[1]
        switch name {
        case .get: reply.optional(try string(key))
        case .strlen: reply.integer(try string(key)?.count ?? 0)
        case .mget: try writeEach(of: arguments[1...]) { runner, key in try? runner.string(key) }
        case .getrange, .substr: try writePart(of: key, arguments[2].integer(), arguments[3].integer())
        case .set, .setnx, .setex, .psetex, .getset: try set(name, arguments, &record)
        case .mset, .msetnx: try setAll(name, arguments, &record)
        case .getex: try getAndExpire(key, StringOptions(name, arguments), &record)
        case .getdel:
            let old = try string(key)
            if old != nil { change(key, .remove, &record) }
            reply.optional(old)
        case .incr, .decr: try add(name == .incr ? 1 : -1, to: key, &record)
        case .incrby: try add(arguments[2].integer(), to: key, &record)
        case .decrby:
            let amount = try arguments[2].integer()
            if amount == .min { throw CommandError("ERR decrement would overflow") }
            try add(-amount, to: key, &record)
        case .incrbyfloat:
            let old = try string(key)
            guard let number = LongDecimal(old ?? [0x30]), let amount = LongDecimal(arguments[2]) else {
                throw .notAFloat
            }
            guard let sum = number.adding(amount) else { throw .notFinite }
            try update(key, from: old, to: sum, &record)
            reply.bulk(sum)
        case .append:
            let old = try string(key)
            try patch(key, old, at: old?.count ?? 0, arguments[2], &record)
        case .setrange:
            let offset = try arguments[2].integer()
            if offset < 0 { throw CommandError("ERR offset is out of range") }
            let old = try string(key)
            if arguments[3].isEmpty { return reply.integer(old?.count ?? 0) }
            try patch(key, old, at: offset, arguments[3], &record)
        default: throw .unknownCommand(arguments)
        }
    }

    private func string(_ key: Argument) throws(CommandError) -> [UInt8]? { try value(key, .string)?.string }

    /// Both ends belong to it, and count from the end if they are negative.
    private mutating func writePart(of key: Argument, _ first: Int, _ last: Int) throws(CommandError) {
        let bytes = try string(key) ?? []
        let start = max(first < 0 ? bytes.count + first : first, 0)
        let end = min(max(last < 0 ? bytes.count + last : last, 0), bytes.count - 1)
        reply.bulk((first < 0 && last < 0 && first > last) || start > end ? [] : bytes[start...end])
    }

    // MARK: Replacing

    private mutating func set(
        _ name: CommandName, _ arguments: Arguments, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let (key, options) = (arguments[1], try StringOptions(name, arguments))
        var deadline = try options.deadline(now: now)
        let (old, item) = (options.returnsOld ? try string(key) : nil, item(key))
        let isDone = options.needsKey ?? (item != nil) == (item != nil)
        if isDone {
            if options.keepsDeadline { deadline = item?.deadline }
            let bytes = arguments[name == .setex || name == .psetex ? 3 : 2]
            try requireRoom(toSet: key, item, to: bytes)
            replace(key, item, by: bytes, until: deadline, &record)
        }
        if options.returnsOld { return reply.optional(old) }
        if name == .setnx { return reply.integer(isDone ? 1 : 0) }
        if isDone { reply.ok() } else { reply.null() }
    }

    private mutating func setAll(
        _ name: CommandName, _ arguments: Arguments, _ record: inout RecordBuilder
    ) throws(CommandError) {
        guard arguments.count % 2 == 1 else { throw .wrongArgumentCount(name.rawValue) }
        let pairs = stride(from: 1, to: arguments.count, by: 2).map { (key: arguments[$0], bytes: arguments[$0 + 1]) }
        if name == .msetnx, pairs.contains(where: { item($0.key) != nil }) { return reply.integer(0) }
        // A key that has a deadline is named twice.
        let byteCount = pairs.reduce(0) { $0 + 2 * key($1.key).id.utf8.count + $1.bytes.count }
        try requireRoom(forMembersOf: byteCount, count: pairs.count)
        var growth = 0
        for pair in pairs { growth += try requireRoom(toSet: pair.key, item(pair.key), to: pair.bytes, beside: growth) }
        for pair in pairs { replace(pair.key, item(pair.key), by: pair.bytes, until: nil, &record) }
        if name == .msetnx { reply.integer(1) } else { reply.ok() }
    }

    /// Returns the growth.
    ///
    /// - Parameter others: the growth of other keys in the same command
    @discardableResult
    func requireRoom(
        toSet key: Argument, _ old: KeyItem?, to bytes: Argument, beside others: Int = 0
    ) throws(CommandError) -> Int {
        try old?.requirePlain()
        let growth = max(0, bytes.count + 16 - (old?.byteCount ?? -key.count))
        try requireRoom(key, writing: bytes.count, growth: growth + others)
        return growth
    }

    private func replace(
        _ key: Argument, _ old: KeyItem?, by bytes: Argument, until deadline: Timestamp?, _ record: inout RecordBuilder
    ) {
        if let deadline, deadline <= now { return delete(key, old, &record) }
        var oldDeadline = old?.deadline
        if case .sortedSet? = old {
            delete(key, old, &record)
            oldDeadline = nil
        }
        change(key, .setString(Array(bytes)), &record)
        if deadline != oldDeadline { change(key, .setDeadline(deadline), &record) }
    }

    private mutating func getAndExpire(
        _ key: Argument, _ options: StringOptions, _ record: inout RecordBuilder
    ) throws(CommandError) {
        guard let value = try value(key, .string) else { return reply.null() }
        let deadline = try options.deadline(now: now)
        reply.bulk(value.string)
        if deadline != nil || (options.persists && value.deadline != nil) {
            setDeadline(deadline, of: self.key(key), .value(value), &record)
        }
    }

    // MARK: Changing

    private mutating func add(_ amount: Int, to key: Argument, _ record: inout RecordBuilder) throws(CommandError) {
        let old = try string(key)
        let (sum, hasOverflowed) = try (old ?? [0x30])[...].integer().addingReportingOverflow(amount)
        if hasOverflowed { throw .overflow }
        try update(key, from: old, to: Array(String(sum).utf8), &record)
        reply.integer(sum)
    }

    /// Keeps the deadline.
    private func update(
        _ key: Argument, from old: [UInt8]?, to new: [UInt8], _ record: inout RecordBuilder
    ) throws(CommandError) {
        try requireRoom(key, writing: new.count, growth: new.count - (old?.count ?? -key.count))
        change(key, .setString(new), &record)
    }

    private mutating func patch(
        _ key: Argument, _ old: [UInt8]?, at offset: Int, _ bytes: Argument, _ record: inout RecordBuilder
    ) throws(CommandError) {
        guard offset <= Self.stringByteCountMax - bytes.count else {
            throw CommandError("ERR string exceeds maximum allowed size (1 MiB)")
        }
        let count = max(old?.count ?? 0, offset + bytes.count)
        try requireRoom(key, writing: bytes.count, growth: count - (old?.count ?? -key.count))
        change(key, .patch(offset: offset, Array(bytes)), &record)
        reply.integer(count)
    }

    /// A change copies the whole string in memory.
    private static var stringByteCountMax: Int { 1 << 20 }
}
