import Formats
import Leaderboards

/// Numbers in strings, from clients whose own numbers would lose digits: `"9007199254740993"`, `"18.50"`. Infinite
/// numbers can only be strings: `"Infinity"` as in answers, or `"-inf"` as in Redis.
extension JSONString {
    func number() throws(JSONError) -> Column.Value {
        if !hasEscapes { return try numberWritten(as: raw) }
        // A plus may be written \u002B.
        return try numberWritten(as: string)
    }
}

func numberWritten(as text: String) throws(JSONError) -> Column.Value {
    try text[...].withBytes { bytes throws(JSONError) in try numberWritten(as: bytes) }
}

func numberWritten(as text: UnsafeRawBufferPointer) throws(JSONError) -> Column.Value {
    if let infinity = Double(infinity: text) { return .decimal(infinity) }
    // JSON has no leading plus, but many programs print one.
    let hasPlus = text.count > 1 && text[0] == UInt8(ascii: "+") && text[1] &- UInt8(ascii: "0") <= 9
    var scanner = JSONScanner(hasPlus ? UnsafeRawBufferPointer(rebasing: text[1...]) : text)
    do {
        let value = Column.Value(try scanner.number())
        try scanner.finish()
        return value
    } catch {
        if error.code == .numberOutOfRange { throw error }
        let hint =
            text.contains(UInt8(ascii: ","))
            ? " Write a point before the fraction, and no separator between thousands." : ""
        throw JSONError(
            .wrongType,
            "Expected a number, or a string with one, such as 18.5. \(quotation(of: text)) isn't a number.\(hint)"
        )
    }
}

extension Double {
    fileprivate init?(infinity text: UnsafeRawBufferPointer) {
        // Most strings end with a digit.
        guard let last = text.last, last | 0x20 >= UInt8(ascii: "a"), text.count <= 9 else { return nil }
        switch String(decoding: text, as: UTF8.self).lowercased() {
        case "infinity", "inf", "+infinity", "+inf": self = .infinity
        case "-infinity", "-inf": self = -.infinity
        default: return nil
        }
    }
}

/// The beginning of a client's text, for a message.
func quotation(of text: UnsafeRawBufferPointer) -> String {
    let countMax = 40
    let text = String(decoding: text.prefix(4 * countMax), as: UTF8.self)
    return text.count > countMax ? "'\(text.prefix(countMax))…'" : "'\(text)'"
}
