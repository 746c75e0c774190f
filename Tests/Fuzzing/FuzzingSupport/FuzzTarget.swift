/// A parser of untrusted input, with the properties that it has for any bytes. Its first inputs are in
/// `Tests/Fuzzing/Seeds`. The Redis protocol's are in `ParserProperties`, which builds without the server.
package enum FuzzTarget: String, CaseIterable, Sendable {
    case text, workbook, json, head, token

    package struct Violation: Error, CustomStringConvertible {
        package let description: String
    }

    /// Returns whether the parser accepts the input, and throws if a property doesn't hold.
    package func check(_ input: [UInt8]) throws -> Bool {
        switch self {
        case .text: try checkTextFile(input)
        case .workbook: try checkWorkbook(input)
        case .json: try input.withUnsafeBytes(checkJSON)
        case .head: try checkHead(input)
        case .token: try checkToken(input)
        }
    }
}

func requireEqual<Value: Equatable>(_ found: Value, _ expected: Value, _ subject: String) throws {
    if found != expected { throw FuzzTarget.Violation(description: "\(subject): \(found) instead of \(expected)") }
}
