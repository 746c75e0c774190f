internal import RedisProtocol
internal import ShardEngine

// Commands on hashes.
extension CommandRunner {
    mutating func runOnHash(
        _ name: CommandName, _ arguments: Arguments, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let key = arguments[1]
        switch name {
        case .hset, .hmset:
            guard arguments.count % 2 == 0 else { throw .wrongArgumentCount(name.rawValue) }
            let fields = stride(from: 2, to: arguments.count, by: 2).map {
                ValueField(Array(arguments[$0]), Array(arguments[$0 + 1]))
            }
            let added = try put(fields, into: key, .hash, &record)
            if name == .hset { reply.integer(added) } else { reply.ok() }
        case .hsetnx:
            if try field(arguments) != nil { return reply.integer(0) }
            try setField(arguments, to: Array(arguments[3]), &record)
            reply.integer(1)
        case .hget: reply.optional(try field(arguments))
        case .hexists: reply.integer(try field(arguments) == nil ? 0 : 1)
        case .hstrlen: reply.integer(try field(arguments)?.count ?? 0)
        case .hlen: reply.integer(try value(key, .hash)?.count ?? 0)
        case .hmget:
            let hash = try value(key, .hash)
            try writeEach(of: arguments[2...]) { _, field in hash?[Array(field)] }
        case .hdel: reply.integer(try remove(arguments[2...].map(Array.init), from: key, .hash, &record))
        case .hkeys, .hvals:
            reply.array(try fields(of: value(key, .hash)).lazy.map { name == .hkeys ? $0.name : $0.value })
        case .hgetall:
            let fields = try fields(of: value(key, .hash))
            reply.mapHeader(fields.count)
            for field in fields { reply.write(field, withValue: true) }
        case .hincrby: try addInteger(arguments, &record)
        case .hincrbyfloat: try addDecimal(arguments, &record)
        case .hrandfield: try drawFields(arguments)
        case .hscan: try scan(arguments, .hash)
        default: throw .unknownCommand(arguments)
        }
    }

    /// Of a command that begins with a key and a field.
    private func field(_ arguments: Arguments) throws(CommandError) -> [UInt8]? {
        try value(arguments[1], .hash)?[Array(arguments[2])]
    }

    private func setField(
        _ arguments: Arguments, to bytes: [UInt8], _ record: inout RecordBuilder
    ) throws(CommandError) {
        _ = try put([ValueField(Array(arguments[2]), bytes)], into: arguments[1], .hash, &record)
    }

    private mutating func addInteger(_ arguments: Arguments, _ record: inout RecordBuilder) throws(CommandError) {
        let amount = try arguments[3].integer()
        let old = try (field(arguments) ?? [0x30])[...].integer(or: CommandError("ERR hash value is not an integer"))
        let (sum, hasOverflowed) = old.addingReportingOverflow(amount)
        if hasOverflowed { throw .overflow }
        try setField(arguments, to: Array(String(sum).utf8), &record)
        reply.integer(sum)
    }

    private mutating func addDecimal(_ arguments: Arguments, _ record: inout RecordBuilder) throws(CommandError) {
        guard let amount = LongDecimal(arguments[3]) else { throw .notAFloat }
        guard amount.isFinite else { throw CommandError("ERR value is NaN or Infinity") }
        guard let old = LongDecimal(try field(arguments) ?? [0x30]) else {
            throw CommandError("ERR hash value is not a float")
        }
        guard let sum = old.adding(amount) else { throw .notFinite }
        try setField(arguments, to: sum, &record)
        reply.bulk(sum)
    }

    /// `HRANDFIELD key [count [WITHVALUES]]`
    private mutating func drawFields(_ arguments: Arguments) throws(CommandError) {
        if arguments.count == 2 { return reply.optional(try draw(-1, from: value(arguments[1], .hash)).first?.name) }
        let (count, withValues) = (try arguments[2].integer(in: -Int.max...Int.max), arguments.count > 3)
        guard !withValues || (arguments.count == 4 && arguments[3].says("withvalues")) else { throw .syntax }
        guard !withValues || abs(count) <= Int.max / 2 else { throw .outOfRange }
        let fields = try draw(count, from: value(arguments[1], .hash))
        let areNested = withValues && reply.version == .v3
        reply.arrayHeader(withValues && !areNested ? fields.count * 2 : fields.count)
        for field in fields {
            if areNested { reply.arrayHeader(2) }
            reply.write(field, withValue: withValues)
        }
    }
}
