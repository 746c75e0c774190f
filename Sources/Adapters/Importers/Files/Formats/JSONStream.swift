import Formats

/// A cursor in JSON of any length. It steps through arrays and objects, and lends `JSONScanner` one short value at a time.
final class JSONStream {
    private let text: ByteStream
    private var line = 1
    private var depth = 0

    init(_ text: ByteStream) { self.text = text }

    /// The type of the next value; nil at the end of the text.
    func kind() throws -> JSONKind? { try nextByte() == nil ? nil : peek { try $0.kind() }.value }

    /// Reads from the next 1 MiB without moving on.
    func peek<Value>(_ read: (inout JSONScanner) throws -> Value) throws -> (value: Value, byteCount: Int) {
        // The margin tells a value that was cut from one that is malformed.
        try text.peek(FileLimits.rowByteCountMax + 4096).withUnsafeBytes { bytes in
            var scanner = JSONScanner(bytes)
            scanner.offset = 0  // A byte order mark is valid only at the start of the file.
            do {
                let value = try read(&scanner)
                if scanner.offset <= FileLimits.rowByteCountMax { return (value, scanner.offset) }
            } catch let error as JSONError {
                if scanner.offset <= FileLimits.rowByteCountMax {
                    // The scanner counts bytes from the value, not from the start of the file.
                    let message = String(error.message.split(separator: " (byte ")[0])
                    throw malformed(message, linesAhead: bytes.prefix(scanner.offset).count { $0 == 10 })
                }
            }
            throw ImportProblem("Line \(line) has a row or value of more than 1 MiB.")
        }
    }

    func take<Value>(_ read: (inout JSONScanner) throws -> Value) throws -> Value {
        let (value, byteCount) = try peek(read)
        try consume(byteCount)
        return value
    }

    func consume(_ count: Int) throws {
        line += try text.peek(count).count { $0 == 10 }
        text.consume(count)
    }

    /// Precondition: an array is next. `body` consumes one element.
    func forEachElement(_ body: () throws -> Void) throws { try forEachItem(until: "]", body) }

    /// Precondition: an object is next. `body` consumes the member's value.
    func forEachMember(_ body: (_ name: String) throws -> Void) throws {
        try forEachItem(until: "}") {
            guard try nextByte() == UInt8(ascii: "\"") else { throw malformed("A member's name in quotes is missing.") }
            let name = try take { try $0.wholeString() }
            guard try skip(":") else { throw malformed("The colon after a member's name is missing.") }
            try body(name)
        }
    }

    func skipValue() throws {
        switch try kind() {
        case .array: try forEachElement(skipValue)
        case .object: try forEachMember { _ in try skipValue() }
        default: try take { try $0.skipValue() }
        }
    }

    private func forEachItem(until end: Unicode.Scalar, _ body: () throws -> Void) throws {
        depth += 1
        defer { depth -= 1 }
        guard depth <= JSONScanner.depthMax else {
            throw malformed("Values are nested more than \(JSONScanner.depthMax) deep.")
        }
        text.consume(1)
        if try skip(end) { return }
        repeat { try body() } while try skip(",")
        guard try skip(end) else { throw malformed("A comma or '\(end)' is missing.") }
    }

    private func skip(_ symbol: Unicode.Scalar) throws -> Bool {
        guard try nextByte() == UInt8(ascii: symbol) else { return false }
        text.consume(1)
        return true
    }

    /// Skips white space, and between top-level values also separators such as those of RFC 7464.
    private func nextByte() throws -> UInt8? {
        while let byte = try text.peek(1).first {
            guard byte == 0x20 || byte == 10 || byte == 13 || byte == 9 || byte < 0x20 && depth == 0 else {
                return byte
            }
            if byte == 10 { line += 1 }
            text.consume(1)
        }
        return nil
    }

    private func malformed(_ message: String, linesAhead: Int = 0) -> ImportProblem {
        ImportProblem("Line \(line + linesAhead) isn't JSON with scores. \(message)", code: .invalidJSON)
    }
}

extension JSONScanner {
    mutating func wholeString() throws -> String {
        let text = try string()
        if text.isCut { throw JSONError.halfCharacter() }
        return text.string
    }
}
