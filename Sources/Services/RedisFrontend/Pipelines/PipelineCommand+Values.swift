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
        case Word.get where count == 2: return (.get, 0)
        case Word.set where count >= 3: return setting(arguments, bytes)
        case Word.hget where count == 3: return (.hget, 0)
        case Word.hset where count >= 4 && count % 2 == 0: return (.hset, 0)
        case Word.hgetall where count == 2: return (.hgetall, 0)
        case Word.hmget where count >= 3: return (.hmget, 0)
        case Word.hmset where count >= 4 && count % 2 == 0: return (.hmset, 0)
        case Word.hexists where count == 3: return (.hexists, 0)
        case Word.hlen where count == 2: return (.hlen, 0)
        case Word.hincrby where count == 4: return bytes.integer(arguments[3]).map { (.hincrby, $0) }
        case Word.incr where count == 2: return (.incrby, 1)
        case Word.decr where count == 2: return (.incrby, -1)
        case Word.incrby where count == 3: return bytes.integer(arguments[2]).map { (.incrby, $0) }
        case Word.setex where count == 4: return lifetime(arguments[2], bytes).map { (.setex, $0 * 1000) }
        case Word.expire where count == 3: return lifetime(arguments[2], bytes).map { (.expire, $0 * 1000) }
        case Word.sadd where count >= 3: return (.sadd, 0)
        case Word.scard where count == 2: return (.scard, 0)
        case Word.sismembe where count == 3 && name.count == 9 && name[8] | 0x20 == UInt8(ascii: "r"):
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
            if verb == .set, option == Word.nx || option == Word.xx {
                verb = option == Word.nx ? .setIfAbsent : .setIfPresent
                continue
            }
            guard milliseconds == 0, option == Word.ex || option == Word.px, index < arguments.count,
                let time = lifetime(arguments[index], bytes)
            else { return nil }
            (milliseconds, index) = (option == Word.ex ? time * 1000 : time, index + 1)
        }
        return (verb, milliseconds)
    }

    /// A positive number that can't overflow a deadline.
    private static func lifetime(_ argument: ArgumentRange, _ bytes: UnsafeRawBufferPointer) -> Int? {
        bytes.integer(argument).flatMap { 1..<1 << 36 ~= $0 ? $0 : nil }
    }
}

/// Words in the form that `letters` returns: their ASCII codes.
private enum Word {
    static var get: UInt64 { 0x67_6574 }
    static var set: UInt64 { 0x73_6574 }
    static var setex: UInt64 { 0x73_6574_6578 }
    static var incr: UInt64 { 0x696E_6372 }
    static var decr: UInt64 { 0x6465_6372 }
    static var incrby: UInt64 { 0x696E_6372_6279 }
    static var expire: UInt64 { 0x6578_7069_7265 }
    static var hget: UInt64 { 0x6867_6574 }
    static var hmget: UInt64 { 0x68_6D67_6574 }
    static var hgetall: UInt64 { 0x68_6765_7461_6C6C }
    static var hexists: UInt64 { 0x68_6578_6973_7473 }
    static var hlen: UInt64 { 0x686C_656E }
    static var hset: UInt64 { 0x6873_6574 }
    static var hmset: UInt64 { 0x68_6D73_6574 }
    static var hincrby: UInt64 { 0x68_696E_6372_6279 }
    static var sadd: UInt64 { 0x7361_6464 }
    static var scard: UInt64 { 0x73_6361_7264 }
    static var sismembe: UInt64 { 0x7369_736D_656D_6265 }
    static var ex: UInt64 { 0x6578 }
    static var px: UInt64 { 0x7078 }
    static var nx: UInt64 { 0x6E78 }
    static var xx: UInt64 { 0x7878 }
}
