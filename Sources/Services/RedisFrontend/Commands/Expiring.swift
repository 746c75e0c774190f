/// Expiry time of a key as given by the client, in milliseconds. A relative one isn't added to the current time yet.
struct Expiry: Equatable, Sendable {
    /// Negative if in the past: the key is deleted at once.
    let milliseconds: Int64
    /// Counted from now instead of from 1970.
    let isRelative: Bool
    /// Named in the error.
    let command: CommandName

    init(_ name: CommandName, _ text: Argument) throws(CommandError) {
        let number = Int64(try text.integer())
        let (milliseconds, overflowed) = number.multipliedReportingOverflow(
            by: name == .expire || name == .expireat ? 1000 : 1)
        if overflowed { throw .invalidExpireTime(name) }
        self.milliseconds = milliseconds
        isRelative = name == .expire || name == .pexpire
        command = name
    }

    /// In milliseconds since 1970, like `now`. Redis computes it before it looks up the key.
    func deadline(now: Int64) throws(CommandError) -> Int64 {
        let (deadline, overflowed) = milliseconds.addingReportingOverflow(isRelative ? now : 0)
        if overflowed { throw .invalidExpireTime(command) }
        return deadline
    }
}

/// All conditions must hold. A key without a deadline counts as living forever: GT never changes it, LT always does.
struct ExpireConditions: OptionSet, Sendable {
    let rawValue: UInt8

    static let hasNone = ExpireConditions(rawValue: 1 << 0)
    static let hasOne = ExpireConditions(rawValue: 1 << 1)
    static let isLater = ExpireConditions(rawValue: 1 << 2)
    static let isEarlier = ExpireConditions(rawValue: 1 << 3)
}

extension ExpireConditions {
    /// `EXPIRE key seconds [NX | XX | GT | LT]`
    init(parsing arguments: Arguments) throws(CommandError) {
        var reader = ArgumentReader(arguments: arguments, position: 3)
        self = []
        while !reader.isAtEnd {
            switch true {
            case reader.take("nx"): insert(.hasNone)
            case reader.take("xx"): insert(.hasOne)
            case reader.take("gt"): insert(.isLater)
            case reader.take("lt"): insert(.isEarlier)
            default: throw .unsupportedOption(reader.next())
            }
        }
        if contains(.hasNone), self != .hasNone {
            throw CommandError("ERR NX and XX, GT or LT options at the same time are not compatible")
        }
        if isSuperset(of: [.isLater, .isEarlier]) {
            throw CommandError("ERR GT and LT options at the same time are not compatible")
        }
    }
}
