internal import Leaderboards
internal import RedisProtocol
internal import ShardModel

/// What a direct command does with a value. In the order of the scope that it needs: read, write, admin.
enum ValueVerb: UInt8 {
    case get, hget, hmget, hgetall, hexists, hlen, sismember, scard
    case incrby, hset, hmset, hincrby, sadd
    case set, setIfAbsent, setIfPresent, setex, expire

    var isWrite: Bool { rawValue >= Self.incrby.rawValue }
    var needsAdmin: Bool { rawValue >= Self.set.rawValue }
}

extension PipelineCommand {
    typealias Ranges = UnsafeBufferPointer<ArgumentRange>

    /// Accepts only keys in ASCII, which are their own ids. Precondition: there are at least two arguments.
    static func parseValue(_ arguments: Ranges, _ bytes: UnsafeRawBufferPointer) -> PipelineCommand? {
        guard let (verb, operand) = verb(of: arguments, bytes), arguments[1].count <= PreparedCommand.keyByteCountMax,
            bytes[arguments[1]].reduce(0, |) < 0x80
        else { return nil }
        // As `DataCommand.cost`.
        var command = PipelineCommand(
            verb, operand: operand, cost: verb == .hgetall ? 8 : verb == .expire ? 1 : 1 + arguments.count / 2)
        command.scanPlace = LeaderboardKey.scanPlace(of: bytes[arguments[1]])
        return command
    }

    private static func verb(of arguments: Ranges, _ bytes: UnsafeRawBufferPointer) -> (ValueVerb, operand: Int)? {
        let (name, count) = (bytes[arguments[0]], arguments.count)
        switch name.letters(min(name.count, 8)) {
        case word("get") where count == 2: return (.get, 0)
        case word("set") where count >= 3: return setting(arguments, bytes)
        case word("hget") where count == 3: return (.hget, 0)
        case word("hset") where count >= 4 && count % 2 == 0: return (.hset, 0)
        case word("hgetall") where count == 2: return (.hgetall, 0)
        case word("hmget") where count >= 3: return (.hmget, 0)
        case word("hmset") where count >= 4 && count % 2 == 0: return (.hmset, 0)
        case word("hexists") where count == 3: return (.hexists, 0)
        case word("hlen") where count == 2: return (.hlen, 0)
        case word("hincrby") where count == 4: return bytes.integer(arguments[3]).map { (.hincrby, $0) }
        case word("incr") where count == 2: return (.incrby, 1)
        case word("decr") where count == 2: return (.incrby, -1)
        case word("incrby") where count == 3: return bytes.integer(arguments[2]).map { (.incrby, $0) }
        case word("setex") where count == 4: return lifetime(arguments[2], bytes).map { (.setex, $0 * 1000) }
        case word("expire") where count == 3: return lifetime(arguments[2], bytes).map { (.expire, $0 * 1000) }
        case word("sadd") where count >= 3: return (.sadd, 0)
        case word("scard") where count == 2: return (.scard, 0)
        case word("sismembe") where count == 3 && name.count == 9 && name[8] | 0x20 == UInt8(ascii: "r"):
            return (.sismember, 0)
        default: return nil
        }
    }

    /// `SET key value [NX | XX] [EX seconds | PX milliseconds]`
    private static func setting(_ arguments: Ranges, _ bytes: UnsafeRawBufferPointer) -> (ValueVerb, operand: Int)? {
        var (verb, milliseconds, index) = (ValueVerb.set, 0, 3)
        while index < arguments.count {
            guard arguments[index].count == 2 else { return nil }
            let option = bytes[arguments[index]].letters(2)
            index += 1
            if verb == .set, option == word("nx") || option == word("xx") {
                verb = option == word("nx") ? .setIfAbsent : .setIfPresent
                continue
            }
            guard milliseconds == 0, option == word("ex") || option == word("px"), index < arguments.count,
                let time = lifetime(arguments[index], bytes)
            else { return nil }
            (milliseconds, index) = (option == word("ex") ? time * 1000 : time, index + 1)
        }
        return (verb, milliseconds)
    }

    /// A positive number that can't overflow a deadline.
    private static func lifetime(_ argument: ArgumentRange, _ bytes: UnsafeRawBufferPointer) -> Int? {
        bytes.integer(argument).flatMap { 1..<1 << 36 ~= $0 ? $0 : nil }
    }
}
