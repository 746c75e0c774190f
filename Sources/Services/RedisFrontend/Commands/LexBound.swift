/// One end of a range of members. Either infinity is allowed at either end: the range from "+" to "-" is empty.
enum LexBound: Equatable, Sendable {
    case lowest
    case highest
    case inclusive(Argument)
    case exclusive(Argument)

    init(_ text: Argument) throws(CommandError) {
        let rest = text.dropFirst()
        // Redis looks for the NUL that ends a C string.
        let isSingle = rest.isEmpty || rest.first == 0
        switch text.first {
        case 0x2D where isSingle: self = .lowest
        case 0x2B where isSingle: self = .highest
        case 0x5B: self = .inclusive(rest)
        case 0x28: self = .exclusive(rest)
        default: throw .invalidLexBound
        }
    }
}
