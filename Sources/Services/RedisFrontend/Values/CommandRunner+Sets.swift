internal import Leaderboards
internal import RedisProtocol
internal import ShardEngine

// Commands on sets.
extension CommandRunner {
    mutating func runOnSet(
        _ name: CommandName, _ arguments: Arguments, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let key = arguments[1]
        switch name {
        case .sadd: reply.integer(try put(arguments[2...].map { ValueField(Array($0)) }, into: key, .set, &record))
        case .srem: reply.integer(try remove(arguments[2...].map(Array.init), from: key, .set, &record))
        case .scard: reply.integer(try value(key, .set)?.count ?? 0)
        case .smembers: writeSet(try fields(of: value(key, .set)))
        case .sismember, .smismember:
            let set = try value(key, .set)
            if name == .smismember { reply.arrayHeader(arguments.count - 2) }
            for member in arguments[2...] { reply.integer(set?[Array(member)] == nil ? 0 : 1) }
        case .spop: try pop(arguments, &record)
        case .srandmember:
            guard arguments.count <= 3 else { throw .syntax }
            if arguments.count == 2 { return reply.optional(try draw(-1, from: value(key, .set)).first?.name) }
            let drawn = try draw(arguments[2].integer(in: -Int.max...Int.max), from: value(key, .set))
            reply.array(drawn.lazy.map(\.name))
        case .smove: try move(Array(arguments[3]), from: key, to: arguments[2], &record)
        case .sscan: try scan(arguments, .set)
        case .sinter, .sunion, .sdiff:
            let members = try combined(name, arguments[1...])
            try requireReplyRoom(for: members)
            writeSet(members.map { ValueField($0.member) })
        case .sinterstore, .sunionstore, .sdiffstore:
            let members = try combined(name, arguments[2...])
            let recipe = Recipe.combination(SetAlgebra(name.setOperation), of: arguments[2...].map { self.key($0).id })
            try replace(key, with: members.isEmpty ? nil : .makingSet(of: members), madeBy: recipe, &record)
            reply.integer(members.count)
        case .sintercard: try countCommon(arguments)
        default: throw .unknownCommand(arguments)
        }
    }

    private mutating func writeSet(_ members: [ValueField]) {
        reply.setHeader(members.count)
        for member in members { reply.bulk(member.name) }
    }

    /// `SPOP key [count]`
    private mutating func pop(_ arguments: Arguments, _ record: inout RecordBuilder) throws(CommandError) {
        guard arguments.count <= 3 else { throw .syntax }
        let count = arguments.count == 2 ? nil : try arguments[2].integer(in: 0...Int.max, or: .notPositive)
        let set = try value(arguments[1], .set)
        let drawn = try draw(count ?? 1, from: set)
        if drawn.count == set?.count {
            change(arguments[1], .remove, &record)
        } else {
            _ = try remove(drawn.map(\.name), from: arguments[1], .set, &record)
        }
        if count == nil { reply.optional(drawn.first?.name) } else { writeSet(drawn) }
    }

    private mutating func move(
        _ member: [UInt8], from key: Argument, to target: Argument, _ record: inout RecordBuilder
    ) throws(CommandError) {
        guard let source = try value(key, .set) else { return reply.integer(0) }
        _ = try value(target, .set)
        guard source[member] != nil else { return reply.integer(0) }
        if key != target {
            try requireRoom(key, writing: 2 * member.count + target.count, growth: 0)
            _ = try put([ValueField(member)], into: target, .set, &record)
            _ = try remove([member], from: key, .set, &record)
        }
        reply.integer(1)
    }

    /// `SINTERCARD numkeys key [key ...] [LIMIT limit]`
    private mutating func countCommon(_ arguments: Arguments) throws(CommandError) {
        let count = try ValueCommand.keyCount(in: arguments)
        var (reader, limit) = (ArgumentReader(arguments: arguments, position: 2 + count), 0)
        while !reader.isAtEnd {
            guard reader.take("limit", followedBy: 1) else { throw .syntax }
            limit = try reader.next().integer(in: 0...Int.max, or: .limitNegative)
        }
        reply.integer(min(try combined(.sinter, arguments[2..<2 + count]).count, limit == 0 ? .max : limit))
    }

    private func combined(_ name: CommandName, _ keys: ArgumentList) throws(CommandError) -> [ScoredMember] {
        for key in keys { _ = try value(key, .set) }
        return try combined(keys, SetAlgebra(name.setOperation))
    }
}

extension CommandName {
    /// Precondition: it combines sets or sorted sets.
    var setOperation: SetAlgebra.Operation {
        switch self {
        case .sunion, .sunionstore, .zunion, .zunionstore: .union
        case .sdiff, .sdiffstore, .zdiff, .zdiffstore: .difference
        default: .intersection
        }
    }
}
