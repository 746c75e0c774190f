/// A string of a JSON text: the range between its quotes, checked but not decoded.
@usableFromInline
package struct JSONString {
    @usableFromInline package let raw: UnsafeRawBufferPointer
    /// Without escapes the raw bytes are the string.
    @usableFromInline package let hasEscapes: Bool
    /// Half of a surrogate pair is missing, as in a name that was cut in the middle of an emoji. That is valid JSON
    /// (RFC 8259, 8.2), but not valid text, and can't be written as UTF-8: decoding puts U+FFFD in its place.
    @usableFromInline package let isCut: Bool

    @inlinable @inline(__always)
    package init(_ raw: UnsafeRawBufferPointer, hasEscapes: Bool = false, isCut: Bool = false) {
        self.raw = raw
        self.hasEscapes = hasEscapes
        self.isCut = isCut
    }

    /// Whether the string is `text`, with or without escapes.
    @inlinable @inline(__always)
    package func equals(_ text: StaticString) -> Bool {
        if hasEscapes { return decodedEquals(text) }
        let other = UnsafeRawBufferPointer(text)
        guard raw.count == other.count else { return false }
        for index in 0..<other.count where raw[index] != other[index] { return false }
        return true
    }

    @usableFromInline
    func decodedEquals(_ text: StaticString) -> Bool { decoded().elementsEqual(UnsafeRawBufferPointer(text)) }

    func equals(_ other: JSONString) -> Bool {
        if hasEscapes || other.hasEscapes { return decoded() == other.decoded() }
        return raw.count == other.raw.count && raw.elementsEqual(other.raw)
    }

    /// Appends the string's bytes in UTF-8 to `output`, and returns how many there are.
    @inlinable @inline(__always)
    @discardableResult
    package func append(to output: inout [UInt8]) -> Int {
        if !hasEscapes {
            output.append(contentsOf: raw)
            return raw.count
        }
        return appendDecoding(to: &output)
    }

    package func decoded() -> [UInt8] {
        var output: [UInt8] = []
        append(to: &output)
        return output
    }

    package var string: String {
        hasEscapes ? String(decoding: decoded(), as: UTF8.self) : String(decoding: raw, as: UTF8.self)
    }

    @usableFromInline
    func appendDecoding(to output: inout [UInt8]) -> Int {
        let start = output.count
        var index = 0
        while index < raw.count {
            guard raw[index] == UInt8(ascii: "\\") else {
                output.append(raw[index])
                index += 1
                continue
            }
            let letter = raw[index + 1]
            index += 2
            switch letter {
            case UInt8(ascii: "b"): output.append(0x08)
            case UInt8(ascii: "f"): output.append(0x0C)
            case UInt8(ascii: "n"): output.append(0x0A)
            case UInt8(ascii: "r"): output.append(0x0D)
            case UInt8(ascii: "t"): output.append(0x09)
            case UInt8(ascii: "u"):
                output.append(contentsOf: UTF8.encode(scalar(at: &index))!)
            default: output.append(letter)
            }
        }
        return output.count - start
    }

    /// The scalar whose four digits begin at `index`. Of a surrogate pair both halves are read.
    private func scalar(at index: inout Int) -> Unicode.Scalar {
        let unit = hexadecimal(raw, at: index)!
        if let low = lowSurrogate(after: unit, in: raw, at: index + 4) {
            index += 10
            return Unicode.Scalar(0x10000 + ((unit & 0x3FF) << 10 | low & 0x3FF))!
        }
        index += 4
        return Unicode.Scalar(unit) ?? "\u{FFFD}"
    }
}

/// The second half of a surrogate pair, if `unit` is a first half and an escape with the second one follows.
private func lowSurrogate(after unit: UInt32, in bytes: UnsafeRawBufferPointer, at offset: Int) -> UInt32? {
    guard unit & 0xFC00 == 0xD800, bytes.count - offset >= 6, bytes[offset] == UInt8(ascii: "\\"),
        bytes[offset + 1] == UInt8(ascii: "u"), let low = hexadecimal(bytes, at: offset + 2), low & 0xFC00 == 0xDC00
    else { return nil }
    return low
}

extension UnsafeRawBufferPointer {
    @inlinable @inline(__always)
    init(_ text: StaticString) { self.init(start: text.utf8Start, count: text.utf8CodeUnitCount) }
}

extension JSONScanner {
    /// The string that begins at the cursor.
    @inlinable @inline(__always)
    package mutating func string() throws(JSONError) -> JSONString {
        guard take(UInt8(ascii: "\"")) else { throw wrongKind("a string") }
        let start = offset
        var hasEscapes = false
        var isCut = false
        while true {
            skipPlain()
            guard offset < bytes.count else { throw syntax("A string has no end.") }
            if bytes[offset] == UInt8(ascii: "\"") { break }
            try special(&hasEscapes, &isCut)
        }
        offset += 1
        return JSONString(
            UnsafeRawBufferPointer(rebasing: bytes[start..<offset - 1]), hasEscapes: hasEscapes, isCut: isCut)
    }

    /// Skips ordinary characters, eight bytes at a time: all but `"`, `\`, controls and bytes beyond ASCII.
    @inlinable @inline(__always)
    mutating func skipPlain() {
        let ones: UInt64 = 0x0101_0101_0101_0101
        let highs = ones << 7
        while bytes.count - offset >= 8 {
            let word = UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
            let quote = word ^ (ones &* 0x22)
            let backslash = word ^ (ones &* 0x5C)
            // A byte's high bit is set where the byte is zero (or less than 0x20); the lowest such bit is exact.
            let stops =
                ((quote &- ones) & ~quote | (backslash &- ones) & ~backslash | (word &- ones &* 0x20) & ~word | word)
                & highs
            if stops != 0 {
                offset += stops.trailingZeroBitCount >> 3
                return
            }
            offset += 8
        }
        while offset < bytes.count {
            let byte = bytes[offset]
            if byte == 0x22 || byte == 0x5C || byte < 0x20 || byte >= 0x80 { return }
            offset += 1
        }
    }

    /// Steps over an escape or a character beyond ASCII.
    @usableFromInline
    mutating func special(_ hasEscapes: inout Bool, _ isCut: inout Bool) throws(JSONError) {
        switch bytes[offset] {
        case UInt8(ascii: "\\"):
            hasEscapes = true
            try escape(&isCut)
        case 0x80...:
            guard let length = utf8Length(bytes, at: offset) else { throw notUTF8() }
            offset += length
        default: throw syntax("A control character in a string must be escaped.")
        }
    }

    /// Mostly a text that was saved in a code page. The characters before the byte help to find it.
    private func notUTF8() -> JSONError {
        let before = bytes[..<offset].suffix(20).reversed().prefix { (0x20..<0x7F).contains($0) && $0 != 0x22 }
            .reversed()
        let byte = String(bytes[offset], radix: 16, uppercase: true)
        let place = before.isEmpty ? "" : ", after '\(String(decoding: before, as: UTF8.self))'"
        return JSONError(
            .invalidUTF8,
            "The text is not UTF-8 at byte \(offset + 1) (0x\(byte)\(place)). If it was saved in a code page such as "
                + "Windows-1252, save it as UTF-8.")
    }

    private mutating func escape(_ isCut: inout Bool) throws(JSONError) {
        guard bytes.count - offset >= 2 else { throw syntax("A string has no end.") }
        switch bytes[offset + 1] {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"), UInt8(ascii: "b"), UInt8(ascii: "f"),
            UInt8(ascii: "n"), UInt8(ascii: "r"), UInt8(ascii: "t"):
            offset += 2
        case UInt8(ascii: "u"): try unicodeEscape(&isCut)
        default: throw syntax("JSON has no such escape.")
        }
    }

    private mutating func unicodeEscape(_ isCut: inout Bool) throws(JSONError) {
        guard let unit = hexadecimal(bytes, at: offset + 2) else {
            throw syntax("\\u must be followed by four hexadecimal digits.")
        }
        offset += 6
        guard unit & 0xF800 == 0xD800 else { return }
        if lowSurrogate(after: unit, in: bytes, at: offset) != nil { offset += 6 } else { isCut = true }
    }
}

/// Four hexadecimal digits.
private func hexadecimal(_ bytes: UnsafeRawBufferPointer, at offset: Int) -> UInt32? {
    guard bytes.count - offset >= 4 else { return nil }
    var value: UInt32 = 0
    for index in offset..<offset + 4 {
        guard let digit = hexadecimalDigit(bytes[index]) else { return nil }
        value = value << 4 | UInt32(digit)
    }
    return value
}

/// The value of a hexadecimal digit in either case.
package func hexadecimalDigit(_ byte: UInt8) -> UInt8? {
    switch byte {
    case UInt8(ascii: "0")...UInt8(ascii: "9"): byte - UInt8(ascii: "0")
    case UInt8(ascii: "a")...UInt8(ascii: "f"): byte - UInt8(ascii: "a") + 10
    case UInt8(ascii: "A")...UInt8(ascii: "F"): byte - UInt8(ascii: "A") + 10
    default: nil
    }
}
