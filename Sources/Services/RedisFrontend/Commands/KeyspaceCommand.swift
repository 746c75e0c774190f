internal import RedisProtocol

/// A command on keys of any type.
///
/// The executor adds the errors "ERR no such key" (RENAME and RENAMENX), "ERR source and destination objects are the
/// same" (COPY only; RENAME allows it) and that of OBJECT FREQ, see `ObjectQuery`.
enum KeyspaceCommand: Equatable, Sendable {
    /// Also UNLINK.
    case delete(keys: ArgumentList)
    /// Also TOUCH. A key given twice counts twice.
    case exists(keys: ArgumentList)
    case type(key: Argument)
    case rename(key: Argument, to: Argument, onlyIfFree: Bool)
    /// Nil for the client's own database. The session adds the database's prefix to the target.
    case copy(key: Argument, to: Argument, database: Int?, replaces: Bool)

    case expire(key: Argument, Expiry, when: ExpireConditions)
    case timeToLive(key: Argument, TimeUnit)
    case expireTime(key: Argument, TimeUnit)
    case persist(key: Argument)

    case scan(cursor: UInt64, ScanOptions)
    case keys(GlobPattern)
    case object(ObjectQuery, key: Argument)
    case memoryUsage(key: Argument)
    /// Of OBJECT or MEMORY.
    case help(CommandName)
    case flush
    case randomKey
}

enum TimeUnit: Sendable { case seconds, milliseconds }

extension KeyspaceCommand {
    /// Parses the arguments of `name`. Precondition: their number matches its arity.
    init(_ name: CommandName, _ arguments: Arguments) throws(CommandError) {
        switch name {
        case .del, .unlink: self = .delete(keys: arguments[1...])
        case .exists, .touch: self = .exists(keys: arguments[1...])
        case .type: self = .type(key: arguments[1])
        case .rename, .renamenx: self = .rename(key: arguments[1], to: arguments[2], onlyIfFree: name == .renamenx)
        case .copy: self = try Self.parseCopy(arguments)

        case .expire, .pexpire, .expireat, .pexpireat:
            // Options are checked before the number.
            let conditions = try ExpireConditions(parsing: arguments)
            self = .expire(key: arguments[1], try Expiry(name, arguments[2]), when: conditions)
        case .ttl, .pttl: self = .timeToLive(key: arguments[1], name == .ttl ? .seconds : .milliseconds)
        case .expiretime: self = .expireTime(key: arguments[1], .seconds)
        case .pexpiretime: self = .expireTime(key: arguments[1], .milliseconds)
        case .persist: self = .persist(key: arguments[1])

        case .scan:
            guard let cursor = arguments[1].cursor else { throw .invalidCursor }
            self = .scan(cursor: cursor, try ScanOptions(arguments, from: 2, takesType: true))
        case .keys: self = .keys(GlobPattern(arguments[1]))
        case .object: self = try Self.parseObject(arguments)
        case .memory: self = try Self.parseMemory(arguments)
        case .flushdb, .flushall:
            guard arguments[1...].isFlushMode else { throw .syntax }
            self = .flush
        case .randomkey: self = .randomKey
        default: throw .unknownCommand(arguments)
        }
    }

    /// `COPY source destination [DB database] [REPLACE]`
    private static func parseCopy(_ arguments: Arguments) throws(CommandError) -> KeyspaceCommand {
        var database: Int?
        var replaces = false
        var reader = ArgumentReader(arguments: arguments, position: 3)
        while !reader.isAtEnd {
            if reader.take("replace") {
                replaces = true
            } else if reader.take("db", followedBy: 1) {
                database = try reader.next().databaseNumber()
            } else {
                throw .syntax
            }
        }
        return .copy(key: arguments[1], to: arguments[2], database: database, replaces: replaces)
    }
}

extension ArgumentList {
    /// `[ASYNC | SYNC]`, which makes no difference here.
    var isFlushMode: Bool { count <= 1 && allSatisfy { $0.says("sync") || $0.says("async") } }
}
