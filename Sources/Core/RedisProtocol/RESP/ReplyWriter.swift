package import NIOCore

/// Version of the protocol, chosen by `HELLO`.
package enum ProtocolVersion: Int, Sendable, Hashable {
    case v2 = 2
    case v3 = 3
}

/// Writes replies to a buffer.
///
/// In version 2, types that it lacks are written as Redis does: maps, sets and pushes as arrays; doubles, big numbers
/// and verbatim texts as bulk strings; Booleans as 1 and 0.
package struct ReplyWriter: Sendable {
    /// The written replies. May be taken and cleared between replies.
    package var buffer: ByteBuffer
    /// May change between replies.
    package var version: ProtocolVersion
    /// Number of errors written. May be reset at any time.
    package var errorCount = 0

    package init(to buffer: ByteBuffer = ByteBuffer(), version: ProtocolVersion = .v2) {
        self.buffer = buffer
        self.version = version
    }

    /// A short text. CR and LF become spaces, because they would end it.
    package mutating func simpleString(_ text: String) { line("+", text.utf8) }

    package mutating func ok() { buffer.writeStaticString("+OK\r\n") }

    /// `text` starts with the code, as in `ERR no such board`. CR and LF become spaces.
    package mutating func error(_ text: String) {
        errorCount += 1
        line("-", text.utf8)
    }

    /// The same for bytes that may not be UTF-8, because they quote a client.
    package mutating func error(bytes: [UInt8]) {
        errorCount += 1
        line("-", bytes)
    }

    /// The last reply before the connection is closed.
    package mutating func error(_ error: ProtocolError) {
        guard case .expectedBulk(let got) = error else { return self.error("ERR \(error)") }
        self.error(bytes: Array("ERR Protocol error: expected '$', got '".utf8) + [got, UInt8(ascii: "'")])
    }

    package mutating func integer(_ value: Int64) { header(":", value) }

    package mutating func integer(_ value: Int) { header(":", Int64(value)) }

    /// The integer 0 or 1 for each of the lowest `count` bits. Returns the length of one such reply.
    package mutating func integers(bits: UInt32, count: Int) -> Int {
        let zero: UInt32 = 0x3A30_0D0A  // ":0\r\n"
        unsafe buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: 4 * count) { bytes in
            for index in 0..<count {
                let reply = zero | (bits >> index & 1) << 16
                unsafe bytes.storeBytes(of: reply.bigEndian, toByteOffset: 4 * index, as: UInt32.self)
            }
            return 4 * count
        }
        return 4
    }

    package mutating func bulk(_ text: String) {
        header("$", Int64(text.utf8.count))
        buffer.writeString(text)
        endLine()
    }

    package mutating func bulk(_ bytes: ByteBuffer) {
        header("$", Int64(bytes.readableBytes))
        buffer.writeImmutableBuffer(bytes)
        endLine()
    }

    package mutating func bulk(_ bytes: some Collection<UInt8>) {
        header("$", Int64(bytes.count))
        buffer.writeBytes(bytes)
        endLine()
    }

    /// A missing value.
    package mutating func null() { buffer.writeStaticString(version == .v2 ? "$-1\r\n" : "_\r\n") }

    /// A missing array.
    package mutating func nullArray() { buffer.writeStaticString(version == .v2 ? "*-1\r\n" : "_\r\n") }

    package mutating func boolean(_ value: Bool) {
        switch version {
        case .v2: buffer.writeStaticString(value ? ":1\r\n" : ":0\r\n")
        case .v3: buffer.writeStaticString(value ? "#t\r\n" : "#f\r\n")
        }
    }

    /// Human-readable UTF-8 text. `format` has three letters, such as `txt` or `mkd`.
    package mutating func verbatim(_ text: String, format: StaticString = "txt") {
        precondition(format.utf8CodeUnitCount == 3, "a format has three letters")
        if version == .v2 { return bulk(text) }
        header("=", Int64(text.utf8.count + 4))
        buffer.writeStaticString(format)
        buffer.writeStaticString(":")
        buffer.writeString(text)
        endLine()
    }

    /// A decimal integer of any length.
    package mutating func bigNumber(_ digits: String) {
        switch version {
        case .v2: bulk(digits)
        case .v3: line("(", digits.utf8)
        }
    }
}

extension ReplyWriter {
    /// Starts an array; write its `count` elements next.
    package mutating func arrayHeader(_ count: Int) { header("*", Int64(count)) }

    /// An array of bulk strings.
    package mutating func array(_ elements: some Collection<some Collection<UInt8>>) {
        arrayHeader(elements.count)
        for element in elements { bulk(element) }
    }

    /// Starts a map; write `count` keys next, each followed by its value.
    package mutating func mapHeader(_ count: Int) {
        header(version == .v2 ? "*" : "%", Int64(version == .v2 ? 2 * count : count))
    }

    /// A key of a map with its value.
    package mutating func field(_ key: String, _ value: String) {
        bulk(key)
        bulk(value)
    }

    package mutating func field(_ key: String, _ value: Int) {
        bulk(key)
        integer(value)
    }

    /// Starts a set; write its `count` elements next.
    package mutating func setHeader(_ count: Int) { header(version == .v2 ? "*" : "~", Int64(count)) }

    /// Starts an out-of-band message; write its kind and the other elements next.
    package mutating func pushHeader(_ count: Int) { header(version == .v2 ? "*" : ">", Int64(count)) }
}

extension ReplyWriter {
    /// A mark, a number and the line end.
    mutating func header(_ mark: Unicode.Scalar, _ value: Int64) {
        let mark = UInt8(ascii: mark)
        if (0..<10).contains(value) {
            let digit = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: value)
            buffer.writeInteger(UInt32(mark) << 24 | UInt32(digit) << 16 | 0x0D0A)
            return
        }
        unsafe buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: 24) { bytes in
            unsafe bytes[0] = mark
            let end = unsafe 1 + writeInteger(value, to: UnsafeMutableRawBufferPointer(rebasing: bytes[1...]))
            unsafe bytes[end] = .carriageReturn
            unsafe bytes[end + 1] = .lineFeed
            return end + 2
        }
    }

    mutating func endLine() { buffer.writeInteger(UInt16(0x0D0A)) }

    private mutating func line(_ mark: Unicode.Scalar, _ text: some Sequence<UInt8>) {
        buffer.writeInteger(UInt8(ascii: mark))
        buffer.writeBytes(text.lazy.map { $0 == .carriageReturn || $0 == .lineFeed ? UInt8(ascii: " ") : $0 })
        endLine()
    }
}
