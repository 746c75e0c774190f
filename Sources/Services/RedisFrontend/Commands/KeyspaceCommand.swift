internal import RedisProtocol

/// A command on keys of any type.
///
/// The executor adds the errors "ERR no such key" (RENAME and RENAMENX), "ERR source and destination objects are the
/// same" (COPY only; RENAME allows it) and that of OBJECT FREQ, see `ObjectQuery`.
enum KeyspaceCommand: Equatable, Sendable {
    /// UNLINK frees the memory later; the client sees no difference.
    case delete(keys: ArgumentList, isLazy: Bool)
    /// A key given twice counts twice, here and in `touch`.
    case exists(keys: ArgumentList)
    case touch(keys: ArgumentList)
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
    case flush(FlushMode)
    case randomKey
}

enum TimeUnit: Sendable { case seconds, milliseconds }

/// Whether FLUSHDB and FLUSHALL reply before the memory is free. By default the server's configuration decides.
enum FlushMode: Sendable { case byDefault, sync, async }

extension KeyspaceCommand {
    /// Parses the arguments of `name`. Precondition: their number matches its arity.
    init(_ name: CommandName, _ arguments: Arguments) throws(CommandError) {
        switch name {
        case .del: self = .delete(keys: arguments[1...], isLazy: false)
        case .unlink: self = .delete(keys: arguments[1...], isLazy: true)
        case .exists: self = .exists(keys: arguments[1...])
        case .touch: self = .touch(keys: arguments[1...])
        case .type: self = .type(key: arguments[1])
        case .rename: self = .rename(key: arguments[1], to: arguments[2], onlyIfFree: false)
        case .renamenx: self = .rename(key: arguments[1], to: arguments[2], onlyIfFree: true)
        case .copy: self = try Self.parseCopy(arguments)

        case .expire, .pexpire, .expireat, .pexpireat: self = try Self.parseExpire(name, arguments)
        case .ttl: self = .timeToLive(key: arguments[1], .seconds)
        case .pttl: self = .timeToLive(key: arguments[1], .milliseconds)
        case .expiretime: self = .expireTime(key: arguments[1], .seconds)
        case .pexpiretime: self = .expireTime(key: arguments[1], .milliseconds)
        case .persist: self = .persist(key: arguments[1])

        case .scan: self = try Self.parseScan(arguments)
        case .keys: self = .keys(GlobPattern(arguments[1]))
        case .object: self = try Self.parseObject(arguments)
        case .memory: self = try Self.parseMemory(arguments)
        case .flushdb, .flushall: self = .flush(try Self.flushMode(arguments))
        case .randomkey: self = .randomKey
        default: throw .unknownCommand(arguments)
        }
    }

    /// `COPY source destination [DB database] [REPLACE]`
    private static func parseCopy(_ arguments: Arguments) throws(CommandError) -> KeyspaceCommand {
        var database: Int?
        var replaces = false
        var reader = ArgumentReader(arguments, from: 3)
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

    /// `SCAN cursor [MATCH pattern] [COUNT count] [TYPE type]`
    private static func parseScan(_ arguments: Arguments) throws(CommandError) -> KeyspaceCommand {
        guard let cursor = arguments[1].cursor else { throw .invalidCursor }
        return .scan(cursor: cursor, try ScanOptions(arguments, from: 2, takesType: true))
    }

    /// `FLUSHDB [ASYNC | SYNC]`, and the same for FLUSHALL.
    private static func flushMode(_ arguments: Arguments) throws(CommandError) -> FlushMode {
        guard arguments.count > 1 else { return .byDefault }
        guard arguments.count == 2 else { throw .syntax }
        if arguments[1].says("sync") { return .sync }
        if arguments[1].says("async") { return .async }
        throw .syntax
    }
}
