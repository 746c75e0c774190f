internal import NIOCore

/// The end of a sorted set from which entries are popped.
enum PopSide: Sendable { case min, max }

/// How long a client waits for an entry. The product is rounded to a double: within a second of 2^63 ms, Redis with its
/// `long double` may accept timeouts that are refused here.
enum Timeout: Equatable, Sendable {
    case never
    case after(milliseconds: Int64)

    init(_ text: Argument) throws(CommandError) {
        guard let seconds = text.timeoutSeconds else {
            throw CommandError("ERR timeout is not a float or out of range")
        }
        let milliseconds = (seconds * 1000).rounded(.up)
        // Redis 7.0 converts overflows to the smallest integer, so infinity is negative, too.
        guard milliseconds >= 0, milliseconds < 0x1p63 else { throw CommandError("ERR timeout is negative") }
        self = milliseconds == 0 ? .never : .after(milliseconds: Int64(milliseconds))
    }

    /// When the wait ends; nil for never, or later than in a lifetime.
    func deadline(now: NIODeadline) -> NIODeadline? {
        guard case .after(let milliseconds) = self, milliseconds <= Self.lifetime else { return nil }
        return now + .milliseconds(milliseconds)
    }

    /// A hundred years: anything longer might overflow a deadline.
    private static var lifetime: Int64 { 100 * 366 * 86_400_000 }
}

extension DataCommand {
    /// `ZPOPMIN key [count]`
    static func parsePop(_ arguments: Arguments, _ side: PopSide) throws(CommandError) -> DataCommand {
        guard arguments.count <= 3 else { throw .syntax }
        guard arguments.count == 3 else { return .pop(key: arguments[1], side, count: nil) }
        return .pop(key: arguments[1], side, count: try arguments[2].integer(in: 0...Int.max, or: .notPositive))
    }

    /// `BZPOPMIN key [key ...] timeout`
    static func parseBlockingPop(_ arguments: Arguments, _ side: PopSide) throws(CommandError) -> DataCommand {
        let last = arguments.count - 1
        return .blockingPop(keys: arguments[1..<last], side, try Timeout(arguments[last]))
    }

    /// `ZMPOP numkeys key [key ...] <MIN | MAX> [COUNT count]`, and BZMPOP with a timeout before those
    static func parsePopFirst(_ arguments: Arguments, isBlocking: Bool) throws(CommandError) -> DataCommand {
        let countIndex = isBlocking ? 2 : 1
        let keyCount = try arguments[countIndex].integer(in: 1...Int.max, or: .keyCountNotPositive)
        let keysStart = countIndex + 1
        // Not a comparison with `keysStart + keyCount`, which could overflow.
        guard keyCount < arguments.count - keysStart else { throw .syntax }
        let keys = arguments[keysStart..<keysStart + keyCount]

        var reader = ArgumentReader(arguments: arguments, position: keysStart + keyCount)
        let side: PopSide = try reader.choose(["min": .min, "max": .max])
        var count: Int?
        while !reader.isAtEnd {
            guard count == nil, reader.take("count", followedBy: 1) else { throw .syntax }
            count = try reader.next().integer(in: 1...Int.max, or: .countNotPositive)
        }
        guard isBlocking else { return .popFirst(keys: keys, side, count: count ?? 1) }
        // The timeout is the first argument and is checked last.
        return .blockingPopFirst(keys: keys, side, count: count ?? 1, try Timeout(arguments[1]))
    }
}

extension CommandError {
    static let notPositive = CommandError("ERR value is out of range, must be positive")
    static let keyCountNotPositive = CommandError("ERR numkeys should be greater than 0")
    fileprivate static let countNotPositive = CommandError("ERR count should be greater than 0")
}
