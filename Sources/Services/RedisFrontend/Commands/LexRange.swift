/// The members between two bounds in byte order, as in `ZRANGEBYLEX key [a (b`.
struct LexRange: Equatable, Sendable {
    let min: LexBound
    let max: LexBound

    init(min: Argument, max: Argument) throws(CommandError) {
        guard let min = LexBound(min), let max = LexBound(max) else { throw .invalidLexBound }
        self.min = min
        self.max = max
    }
}

/// One end of a `LexRange`. Either infinity is allowed at either end: the range from "+" to "-" is empty.
enum LexBound: Equatable, Sendable {
    case lowest
    case highest
    case inclusive(Argument)
    case exclusive(Argument)

    init?(_ text: Argument) {
        let rest = text.dropFirst()
        // Redis looks for the NUL that ends a C string.
        let isSingle = rest.isEmpty || rest.first == 0
        switch text.first {
        case 0x2D where isSingle: self = .lowest
        case 0x2B where isSingle: self = .highest
        case 0x5B: self = .inclusive(rest)
        case 0x28: self = .exclusive(rest)
        default: return nil
        }
    }
}
