/// The strings of a JSON text, names and values. Invalid JSON is refused elsewhere; here
/// everything after a quote counts as a string, so nothing is missed.
enum JSONStrings: Escaping {
    /// Calls `body` with the range between the quotes of each string.
    static func forEach(in json: UnsafeRawBufferPointer, _ body: (Range<Int>, _ hasEscapes: Bool) -> Void) {
        var index = 0
        while index < json.count {
            index += 1
            guard json[index - 1] == UInt8(ascii: "\"") else { continue }
            let start = index
            var hasEscapes = false
            index = json.place(of: "\"", or: "\\", from: index)
            while index < json.count, json[index] == UInt8(ascii: "\\") {
                hasEscapes = true
                index = json.place(of: "\"", or: "\\", from: min(index + 2, json.count))
            }
            body(start..<index, hasEscapes)
            index += 1
        }
    }

    static var marker: Unicode.Scalar { "\\" }

    @inline(__always)
    static func decodeEscape(_ text: UnsafeRawBufferPointer, at start: Int, _ emit: (UInt8) -> Void) -> Int {
        // A backslash at the end stands for itself.
        var end = min(start + 2, text.count)
        switch text[end - 1] {
        case UInt8(ascii: "u"): UTF8.encode(scalar(text, &end), into: emit)
        case UInt8(ascii: "n"): emit(UInt8(ascii: "\n"))
        case UInt8(ascii: "r"): emit(UInt8(ascii: "\r"))
        case UInt8(ascii: "t"): emit(UInt8(ascii: "\t"))
        case UInt8(ascii: "b"): emit(8)
        case UInt8(ascii: "f"): emit(12)
        case let escaped: emit(escaped)
        }
        return end
    }

    /// Decodes the digits after `\u`. Half a surrogate pair becomes U+FFFD.
    private static func scalar(_ json: UnsafeRawBufferPointer, _ index: inout Int) -> Unicode.Scalar {
        guard let first = unit(json, index) else { return "\u{FFFD}" }
        index += 4
        guard UTF16.isLeadSurrogate(first) else { return Unicode.Scalar(first) ?? "\u{FFFD}" }
        guard index + 1 < json.count, json[index] == UInt8(ascii: "\\"), json[index + 1] == UInt8(ascii: "u"),
            let second = unit(json, index + 2), UTF16.isTrailSurrogate(second)
        else { return "\u{FFFD}" }
        index += 6
        return Unicode.Scalar(0x10000 + (UInt32(first) - 0xD800) << 10 + (UInt32(second) - 0xDC00))!
    }

    private static func unit(_ json: UnsafeRawBufferPointer, _ index: Int) -> UInt16? {
        guard index + 4 <= json.count else { return nil }
        var unit: UInt16 = 0
        for place in index..<index + 4 {
            guard let digit = json[place].hexadecimalValue else { return nil }
            unit = unit << 4 | UInt16(digit)
        }
        return unit
    }
}
