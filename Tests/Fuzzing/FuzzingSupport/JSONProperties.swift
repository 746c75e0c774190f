import Formats

/// A text that can be read is UTF-8 and can be skipped. Copying it, or writing its value, keeps its meaning.
func checkJSON(_ input: UnsafeRawBufferPointer) throws -> Bool {
    func value(of text: [UInt8]) throws -> JSONValue { try text.withUnsafeBytes { try JSONValue($0) } }
    let isSkipped = (try? skipJSON(input)) != nil
    var (scanner, copy) = (JSONScanner(input), [UInt8]())
    try? scanner.copyValue(to: &copy, countMax: input.count)
    guard let read = try? JSONValue(input) else { return false }
    try requireEqual(isSkipped && isUTF8(input), true, "valid")
    try requireEqual(value(of: copy), read, "copied")
    try requireEqual(value(of: Array(read.description.utf8)).inDoubles, read.inDoubles, "written and read")
    return true
}

func skipJSON(_ text: UnsafeRawBufferPointer) throws {
    var scanner = JSONScanner(text)
    try scanner.skipValue()
    try scanner.finish()
}

extension JSONValue {
    /// A decimal that rounds to a whole number is written as one.
    fileprivate var inDoubles: JSONValue {
        switch self {
        case .integer(let whole): .decimal(Double(whole))
        case .array(let elements): .array(elements.map(\.inDoubles))
        case .object(let members): .object(members.map { Member($0.name, $0.value.inDoubles) })
        default: self
        }
    }
}
