@testable import RedisFrontend

/// Arguments written as on a command line: separated by spaces, with '' for an empty one and \0, \r, \n as in C.
func arguments(_ line: String) -> Arguments {
    Arguments(line.split(separator: " ").map { bytes($0 == "''" ? "" : $0)[...] })
}

func parse(_ line: String) throws(CommandError) -> DataCommand {
    try PreparedCommand(arguments(line), project: "p").command
}

/// The error's text, or nil if the arguments are valid as far as can be told without the data.
func problem(_ line: String) -> String? {
    do throws(CommandError) {
        switch try parse(line) {
        case .scan(_, _, let options): _ = try options.get()
        case .combine(let combination), .storeCombination(_, let combination), .countIntersection(let combination):
            _ = try combination.options.get()
        default: break
        }
        return nil
    } catch {
        return error.text
    }
}

private func bytes(_ word: Substring) -> [UInt8] {
    guard word.utf8.contains(0x5C) else { return Array(word.utf8) }
    let escapes: [UInt8: UInt8] = [0x30: 0, 0x72: 0x0D, 0x6E: 0x0A]
    var bytes: [UInt8] = []
    var rest = Array(word.utf8)[...]
    while let byte = rest.popFirst() {
        if byte == 0x5C, let next = rest.first, let escaped = escapes[next] {
            bytes.append(escaped)
            rest.removeFirst()
        } else {
            bytes.append(byte)
        }
    }
    return bytes
}

/// For tables of examples with string literals.
extension ArraySlice<UInt8>: @retroactive ExpressibleByStringLiteral, @retroactive ExpressibleByUnicodeScalarLiteral,
    @retroactive ExpressibleByExtendedGraphemeClusterLiteral
{
    public init(stringLiteral text: String) { self = Array<UInt8>(text.utf8)[...] }
}

func list(_ texts: Argument...) -> ArgumentList { Arguments(texts)[0...] }

func scores(_ min: Argument, _ max: Argument) throws -> RangeSelection { try RangeSelection(.score, min, max) }
func lex(_ min: Argument, _ max: Argument) throws -> RangeSelection { try RangeSelection(.lex, min, max) }
