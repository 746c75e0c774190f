package import NIOCore

/// Appends JSON to memory of its own: no tree, no intermediate strings, and commas where they belong.
///
/// - Doubles are written with the fewest digits that read back as the same double, whole ones without a point: `330.3`,
///   `5`, `1e+16`.
/// - Infinite ones are strings: `"Infinity"`, `"-Infinity"`.
/// - Integers are written in full. Readers that keep numbers as doubles lose digits beyond ±2^53: `quoted` writes a
///   string for them.
///
/// Adding a piece is a comparison and a copy; `ByteBuffer` would check and count for each.
///
/// The functions that write answers to submissions are `@inlinable`: closures and names are compiled into the calling
/// code.
@usableFromInline
package struct JSONWriter: ~Copyable {
    @usableFromInline var storage: UnsafeMutableRawBufferPointer
    @usableFromInline var count = 0
    /// A comma goes before the next element.
    @usableFromInline var needsComma = false

    package init(capacity: Int = 512) {
        storage = .allocate(byteCount: max(capacity, 64), alignment: 1)
    }

    deinit { storage.deallocate() }

    /// A copy of what was written so far.
    package var buffer: ByteBuffer {
        var buffer = ByteBufferAllocator().buffer(capacity: count)
        buffer.writeBytes(written)
        return buffer
    }

    /// The same as a string.
    package var text: String { String(decoding: written, as: UTF8.self) }

    /// The same without a copy, valid until the writer changes.
    @inlinable
    package var written: UnsafeRawBufferPointer { UnsafeRawBufferPointer(rebasing: storage[..<count]) }

    /// Begins another document in the same memory, unless that has grown beyond `byteCount`.
    package mutating func removeAll(keepingAtMost byteCount: Int) {
        (count, needsComma) = (0, false)
        if storage.count > byteCount { self = JSONWriter() }
    }
}

// Bytes.
extension JSONWriter {
    /// Memory for `byteCount` more bytes.
    @inlinable @inline(__always)
    mutating func room(_ byteCount: Int) -> UnsafeMutableRawPointer {
        if storage.count &- count < byteCount { grow(byteCount) }
        return storage.baseAddress.unsafelyUnwrapped + count
    }

    @inline(never) @usableFromInline
    mutating func grow(_ byteCount: Int) {
        let larger = UnsafeMutableRawBufferPointer.allocate(
            byteCount: max(2 * storage.count, count + byteCount), alignment: 1)
        larger.copyMemory(from: written)
        storage.deallocate()
        storage = larger
    }

    @inlinable @inline(__always)
    mutating func raw(_ bytes: UnsafeRawBufferPointer) {
        guard let address = bytes.baseAddress else { return }
        room(bytes.count).copyMemory(from: address, byteCount: bytes.count)
        count += bytes.count
    }

    @inlinable @inline(__always)
    mutating func raw(_ byte: UInt8) {
        room(1).storeBytes(of: byte, as: UInt8.self)
        count += 1
    }

    @inlinable @inline(__always)
    mutating func raw(_ text: StaticString) { raw(UnsafeRawBufferPointer(text)) }
}

// Structure.
extension JSONWriter {
    @inlinable @inline(__always)
    package mutating func object(_ members: (inout JSONWriter) -> Void) {
        element()
        raw("{")
        needsComma = false
        members(&self)
        raw("}")
        needsComma = true
    }

    @inlinable @inline(__always)
    package mutating func array<Elements: Sequence>(
        _ elements: Elements, _ write: (inout JSONWriter, Elements.Element) -> Void
    ) {
        element()
        raw("[")
        needsComma = false
        for item in elements { write(&self, item) }
        raw("]")
        needsComma = true
    }

    /// A member's name, which must need no escapes. A value follows.
    @inlinable @inline(__always)
    package mutating func name(_ name: StaticString) {
        let (length, start) = (name.utf8CodeUnitCount, needsComma ? 1 : 0)
        let target = room(length + 4)
        // The quote overwrites a comma that isn't needed.
        target.storeBytes(of: UInt8(ascii: ","), as: UInt8.self)
        (target + start).storeBytes(of: UInt8(ascii: "\""), as: UInt8.self)
        (target + start + 1).copyMemory(from: name.utf8Start, byteCount: length)
        (target + start + 1 + length).storeBytes(of: UInt8(ascii: "\""), as: UInt8.self)
        (target + start + 2 + length).storeBytes(of: UInt8(ascii: ":"), as: UInt8.self)
        count &+= start &+ length &+ 3
        needsComma = false
    }

    /// A member's name of any characters.
    package mutating func name(escaping name: String) {
        string(name)
        raw(":")
        needsComma = false
    }

    /// Ends one document of a stream of documents.
    package mutating func newline() {
        raw("\n")
        needsComma = false
    }

    /// Bytes that are already JSON.
    package mutating func json(_ bytes: [UInt8]) {
        element()
        bytes.withUnsafeBytes { raw($0) }
    }

    @inlinable @inline(__always)
    mutating func element() {
        if needsComma { raw(",") }
        needsComma = true
    }
}

// Values.
extension JSONWriter {
    @usableFromInline
    package mutating func null() {
        element()
        raw("null")
    }

    @usableFromInline
    package mutating func boolean(_ value: Bool) {
        element()
        if value { raw("true") } else { raw("false") }
    }

    @usableFromInline
    package mutating func integer(_ value: Int64) {
        element()
        digits(value.magnitude, isNegative: value < 0)
    }

    @usableFromInline
    package mutating func double(_ value: Double) {
        if value == value.rounded(.towardZero), value.magnitude < 9_007_199_254_740_992 {
            element()
            digits(UInt64(value.magnitude), isNegative: value < 0)
        } else {
            decimal(value)
        }
    }

    /// With a point or an exponent, also if the number is whole: `12.0`.
    mutating func decimal(_ value: Double) {
        element()
        if value.isInfinite {
            // Java, C# and Protocol Buffers read these strings as numbers, and so does Number("…") of JavaScript.
            raw(value < 0 ? "\"-Infinity\"" : "\"Infinity\"")
        } else if !shortDecimal(value) {
            var text = value.description
            text.withUTF8 { raw(UnsafeRawBufferPointer($0)) }
        }
    }

    package mutating func number(_ value: JSONNumber) {
        switch value {
        case .integer(let integer): self.integer(integer)
        case .decimal(let decimal): double(decimal)
        }
    }

    /// A number as a string.
    package mutating func quoted(_ value: JSONNumber) {
        element()
        raw("\"")
        needsComma = false
        number(value)
        raw("\"")
    }

    package mutating func quoted(_ value: UInt64) {
        element()
        raw("\"")
        digits(value, isNegative: false)
        raw("\"")
    }

    @usableFromInline
    package mutating func string(_ text: String) {
        var text = text
        text.withUTF8 { string(UnsafeRawBufferPointer($0)) }
    }

    /// - Parameter text: well-formed UTF-8
    package mutating func string(_ text: UnsafeRawBufferPointer) {
        if stringIfPlain(text) { return }
        element()
        raw("\"")
        escaped(text)
        raw("\"")
    }

    /// - Parameter text: well-formed UTF-8
    package mutating func string(_ text: ArraySlice<UInt8>) { text.withUnsafeBytes { string($0) } }

    /// Writes a string if it is ASCII and needs no escapes. Returns whether it did.
    package mutating func stringIfPlain(_ text: UnsafeRawBufferPointer) -> Bool {
        var scanner = JSONScanner(text)
        // A byte order mark is part of the string.
        scanner.offset = 0
        scanner.skipPlain()
        guard scanner.offset == text.count else { return false }
        string(byteCountMax: text.count) { target in
            target.copyMemory(from: text)
            return text.count
        }
        return true
    }

    /// A string that needs no escapes.
    ///
    /// - Parameter write: writes the text into a buffer of `byteCountMax` bytes, and returns its length
    @inlinable @inline(__always)
    package mutating func string(byteCountMax: Int, _ write: (UnsafeMutableRawBufferPointer) -> Int) {
        element()
        raw("\"")
        let target = UnsafeMutableRawBufferPointer(start: room(byteCountMax), count: byteCountMax)
        count += write(target)
        raw("\"")
    }
}

// Digits and escapes.
extension JSONWriter {
    private mutating func digits(_ magnitude: UInt64, isNegative: Bool) {
        if isNegative { raw(UInt8(ascii: "-")) }
        let isLong = magnitude >= 100_000_000
        if isLong { digits(magnitude / 100_000_000, isNegative: false) }
        let word = Self.eightDigits(isLong ? magnitude % 100_000_000 : magnitude)
        let zeroCount = isLong ? 0 : min(word.trailingZeroBitCount >> 3, 7)
        let text = (word | 0x3030_3030_3030_3030) &>> UInt64(truncatingIfNeeded: 8 &* zeroCount)
        room(8).storeBytes(of: text.littleEndian, as: UInt64.self)
        count &+= 8 &- zeroCount
    }

    /// The digits of a number below 10^8, the first in the lowest byte. Each step divides all lanes of the word at once,
    /// by multiplying with a scaled reciprocal.
    @inline(__always)
    private static func eightDigits(_ number: UInt64) -> UInt64 {
        let fours: UInt64 = (number / 10_000) | (number % 10_000) << 32
        let hundreds: UInt64 = ((fours &* 10_486) >> 20) & 0x7F_0000_007F
        let pairs: UInt64 = hundreds | (fours &- hundreds &* 100) << 16
        let tens: UInt64 = ((pairs &* 103) >> 10) & 0xF_000F_000F_000F
        return tens | (pairs &- tens &* 10) << 8
    }

    /// Writes a number with at most four decimals, as most scores are. Returns false for others.
    ///
    /// No two texts of at most 15 digits read as the same double, so this one is the shortest.
    private mutating func shortDecimal(_ value: Double) -> Bool {
        let scaled = (value.magnitude * 10_000).rounded(.toNearestOrEven)
        guard scaled >= 10, scaled < 1e15, scaled / 10_000 == value.magnitude else { return false }
        digits(UInt64(scaled) / 10_000, isNegative: value < 0)
        raw(".")
        var rest = UInt64(scaled) % 10_000
        repeat {
            raw(UInt8(ascii: "0") + UInt8(rest / 1000))
            rest = rest % 1000 * 10
        } while rest > 0
        return true
    }

    /// Escapes only what RFC 8259 demands: quotes, backslashes and control characters.
    private mutating func escaped(_ bytes: UnsafeRawBufferPointer) {
        var start = 0
        for index in 0..<bytes.count where bytes[index] < 0x20 || bytes[index] == 0x22 || bytes[index] == 0x5C {
            raw(UnsafeRawBufferPointer(rebasing: bytes[start..<index]))
            escape(bytes[index])
            start = index + 1
        }
        raw(UnsafeRawBufferPointer(rebasing: bytes[start...]))
    }

    private mutating func escape(_ byte: UInt8) {
        switch byte {
        case 0x22: raw("\\\"")
        case 0x5C: raw("\\\\")
        case 0x08: raw("\\b")
        case 0x09: raw("\\t")
        case 0x0A: raw("\\n")
        case 0x0C: raw("\\f")
        case 0x0D: raw("\\r")
        default:
            raw("\\u00")
            raw(hexadecimalLetter(byte >> 4))
            raw(hexadecimalLetter(byte & 0xF))
        }
    }
}

/// The lowercase hexadecimal digit of a number below 16.
package func hexadecimalLetter(_ nibble: UInt8) -> UInt8 {
    nibble < 10 ? UInt8(ascii: "0") + nibble : UInt8(ascii: "a") + nibble - 10
}

// Members.
extension JSONWriter {
    @inlinable @inline(__always)
    package mutating func member(_ name: StaticString, _ value: String) {
        self.name(name)
        string(value)
    }

    @inlinable @inline(__always)
    package mutating func member(_ name: StaticString, _ value: String?) {
        self.name(name)
        if let value { string(value) } else { null() }
    }

    @inlinable @inline(__always)
    package mutating func member(_ name: StaticString, _ value: Int) {
        self.name(name)
        integer(Int64(value))
    }

    @inlinable @inline(__always)
    package mutating func member(_ name: StaticString, _ value: Bool) {
        self.name(name)
        boolean(value)
    }

    @inlinable @inline(__always)
    package mutating func member(_ name: StaticString, _ value: Double) {
        self.name(name)
        double(value)
    }
}
