/// Reads one JSON text (RFC 8259) strictly and in place: a cursor that steps over values and allocates nothing.
///
/// A string is returned as the range between its quotes, and decoded only when its bytes are needed. A byte order mark
/// at the beginning is skipped, as the RFC allows (8.1). Of what the RFC leaves open, trailing bytes are refused, and
/// so are numbers beyond a double and values nested deeper than `depthMax`, unless they are only skipped. Names that
/// occur twice, and texts with half a surrogate pair, are for the caller to refuse, since only the caller knows where
/// to look.
///
/// Unsafe: the scanner, and every `JSONString` it returns, must not outlive the bytes it was made for.
///
/// The functions that read submissions are `@inlinable`: compiled into the gateway's readers, they are as fast as if
/// they were part of them (docs/internals/http.md).
///
/// Invariant: every byte before `offset` was checked and taken.
@usableFromInline
package struct JSONScanner {
    @usableFromInline package let bytes: UnsafeRawBufferPointer
    @usableFromInline package var offset: Int
    /// How many arrays and objects are open.
    @usableFromInline var depth = 0
    /// How many may be.
    @usableFromInline let depthMax: Int

    /// Arrays and objects inside one another, unless the caller wants another limit.
    package static let depthMax = 32
    /// The longest text of a number: room for every digit of every double, of which the least takes 1077.
    static let numberByteCountMax = 1100

    package init(_ bytes: UnsafeRawBufferPointer, depthMax: Int = JSONScanner.depthMax) {
        self.bytes = bytes
        self.depthMax = depthMax
        offset = hasByteOrderMark(bytes) ? 3 : 0
    }
}

/// Whether a text begins with the three bytes by which Windows' tools mark UTF-8.
package func hasByteOrderMark(_ text: UnsafeRawBufferPointer) -> Bool {
    text.count >= 3 && text[0] == 0xEF && text[1] == 0xBB && text[2] == 0xBF
}

/// The type of a value, as its first byte tells.
package enum JSONKind: String, CustomStringConvertible {
    case object = "an object"
    case array = "an array"
    case string = "a string"
    case number = "a number"
    case boolean = "a boolean"
    case null

    /// As error messages name it.
    package var description: String { rawValue }
}

extension JSONScanner {
    /// Skips white space. Most texts have none.
    @inlinable @inline(__always)
    package mutating func skipSpace() {
        while offset < bytes.count, bytes[offset] <= 0x20, isSpace(bytes[offset]) { offset += 1 }
    }

    @inlinable @inline(__always)
    func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x0A || byte == 0x0D || byte == 0x09 }

    /// Takes `byte` if it comes next.
    @inlinable @inline(__always)
    package mutating func take(_ byte: UInt8) -> Bool {
        skipSpace()
        guard offset < bytes.count, bytes[offset] == byte else { return false }
        offset += 1
        return true
    }

    /// The type of the next value, which is not taken.
    package mutating func kind() throws(JSONError) -> JSONKind {
        skipSpace()
        guard offset < bytes.count else { throw syntax("A value is missing at the end of the text.") }
        switch bytes[offset] {
        case UInt8(ascii: "{"): return .object
        case UInt8(ascii: "["): return .array
        case UInt8(ascii: "\""): return .string
        case UInt8(ascii: "-"), UInt8(ascii: "0")...UInt8(ascii: "9"): return .number
        case UInt8(ascii: "t"), UInt8(ascii: "f"): return .boolean
        case UInt8(ascii: "n"): return .null
        default: throw syntax("A value can't begin with \(describe(bytes[offset])).")
        }
    }

    /// Whether the next value is null. It is not taken.
    @inlinable @inline(__always)
    package mutating func isAtNull() -> Bool {
        skipSpace()
        return offset < bytes.count && bytes[offset] == UInt8(ascii: "n")
    }

    /// The end of the whole text.
    package mutating func finish() throws(JSONError) {
        skipSpace()
        guard offset == bytes.count else { throw syntax("Something follows the end of the JSON value.") }
    }

    package mutating func null() throws(JSONError) { try literal("null") }

    package mutating func boolean() throws(JSONError) -> Bool {
        guard try kind() == .boolean else { throw wrongKind("true or false") }
        let value = bytes[offset] == UInt8(ascii: "t")
        try skipValue()
        return value
    }

    /// `true`, `false` or `null`, whose first letter was seen.
    mutating func literal(_ text: StaticString) throws(JSONError) {
        let count = text.utf8CodeUnitCount
        guard bytes.count - offset >= count,
            JSONString(UnsafeRawBufferPointer(rebasing: bytes[offset..<offset + count])).equals(text)
        else {
            throw syntax("A value can't begin with \(describe(bytes[offset])).")
        }
        offset += count
    }
}

/// Arrays and objects are read from the outside: begin, then ask for the next element until there is none.
///
///     try scanner.beginObject()
///     var isFirst = true
///     while let name = try scanner.nextName(&isFirst) { … }
extension JSONScanner {
    @inlinable @inline(__always)
    package mutating func beginObject() throws(JSONError) {
        guard take(UInt8(ascii: "{")) else { throw wrongKind("an object") }
        try descend()
    }

    @inlinable @inline(__always)
    package mutating func nextName(_ isFirst: inout Bool) throws(JSONError) -> JSONString? {
        if take(UInt8(ascii: "}")) {
            depth -= 1
            return nil
        }
        if !isFirst, !take(UInt8(ascii: ",")) { throw syntax("A comma or the end of the object is missing.") }
        isFirst = false
        return try name()
    }

    /// A member's name and the colon after it.
    @inlinable @inline(__always)
    mutating func name() throws(JSONError) -> JSONString {
        skipSpace()
        guard offset < bytes.count, bytes[offset] == UInt8(ascii: "\"") else { throw missingName() }
        let name = try string()
        guard take(UInt8(ascii: ":")) else { throw syntax("The colon after a member's name is missing.") }
        return name
    }

    @usableFromInline
    func missingName() -> JSONError {
        syntax(
            offset < bytes.count && bytes[offset] == UInt8(ascii: "}")
                ? "There is a comma before the end of the object." : "A member's name in quotes is missing.")
    }

    package mutating func beginArray() throws(JSONError) {
        guard take(UInt8(ascii: "[")) else { throw wrongKind("an array") }
        try descend()
    }

    /// Whether there is another element; the cursor is then before it.
    package mutating func nextElement(_ isFirst: inout Bool) throws(JSONError) -> Bool {
        if take(UInt8(ascii: "]")) {
            depth -= 1
            return false
        }
        if !isFirst, !take(UInt8(ascii: ",")) { throw syntax("A comma or the end of the array is missing.") }
        isFirst = false
        return true
    }

    @inlinable @inline(__always)
    mutating func descend() throws(JSONError) {
        depth += 1
        if depth > depthMax { throw tooDeep() }
    }

    @usableFromInline
    func tooDeep() -> JSONError { JSONError(.tooDeep, "Values are nested more than \(depthMax) deep.") }
}

extension JSONScanner {
    /// The text isn't JSON.
    @usableFromInline
    func syntax(_ message: String) -> JSONError { JSONError(.invalidJSON, "\(message) (byte \(offset + 1))") }

    /// The next value isn't the expected one. If the text isn't JSON from here on, the error says that instead.
    @usableFromInline
    package func wrongKind(_ expected: String) -> JSONError {
        var look = self
        do {
            let kind = try look.kind()
            try look.skipValue()
            return JSONError(.wrongType, "Expected \(expected), not \(kind.rawValue).")
        } catch {
            return error
        }
    }

    private func describe(_ byte: UInt8) -> String {
        byte > 0x20 && byte < 0x7F
            ? "'\(Character(Unicode.Scalar(byte)))'" : "byte 0x\(String(byte, radix: 16, uppercase: true))"
    }
}
