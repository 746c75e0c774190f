internal import NIOCore

extension ReplyWriter {
    package mutating func bulk(_ bytes: UnsafeRawBufferPointer) {
        unsafe bulks(count: 1, byteCountMax: bytes.count) { unsafe bytes }
    }

    /// Writes `count` bulk strings, which `next` returns.
    ///
    /// - Parameter byteCountMax: at least the sum of their lengths
    @inline(__always)
    package mutating func bulks(count: Int, byteCountMax: Int, _ next: () -> UnsafeRawBufferPointer) {
        let frameByteCount = 5 + decimalDigitCount(UInt64(byteCountMax))
        unsafe buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: byteCountMax + count * frameByteCount) {
            memory in
            var (writer, left) = unsafe (EntryWriter(memory), byteCountMax)
            for _ in 0..<count {
                let bytes = unsafe next()
                left -= bytes.count
                precondition(left >= 0)
                unsafe writer.header(UInt8(ascii: "$"), bytes.count)
                unsafe writer.bytes(bytes)
                unsafe writer.endLine()
            }
            return writer.count
        }
    }

    /// A double in Redis's format, see `writeDouble(_:to:)`; `inf` and `-inf` for infinities, `nan` for NaN.
    package mutating func double(_ value: Double) {
        let isTyped = version == .v3
        unsafe buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: 40) { bytes in
            var writer = unsafe EntryWriter(bytes)
            unsafe writer.double(value, isTyped: isTyped)
            return writer.count
        }
    }

    /// Writes a member, and its score if given, as elements of an array. Optimized, because replies can have thousands.
    ///
    /// - Parameter isNested: write them as an array of their own
    package mutating func entry(_ member: UnsafeRawBufferPointer, score: Double?, isNested: Bool) {
        // More than enough for two headers, three line ends and a double.
        let room = member.count + 96
        let isTyped = version == .v3
        unsafe buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: room) { bytes in
            var writer = unsafe EntryWriter(bytes)
            if isNested { unsafe writer.header(UInt8(ascii: "*"), 2) }
            unsafe writer.header(UInt8(ascii: "$"), member.count)
            unsafe writer.bytes(member)
            unsafe writer.endLine()
            if let score { unsafe writer.double(score, isTyped: isTyped) }
            return writer.count
        }
    }
}

/// Writes to the start of a buffer that is known to have enough room.
@safe private struct EntryWriter {
    private let memory: UnsafeMutableRawBufferPointer
    private(set) var count = 0

    @unsafe init(_ memory: UnsafeMutableRawBufferPointer) { unsafe self.memory = unsafe memory }

    @unsafe private var rest: UnsafeMutableRawBufferPointer {
        unsafe UnsafeMutableRawBufferPointer(rebasing: memory[count...])
    }

    @inline(__always)
    @unsafe mutating func header(_ mark: UInt8, _ value: Int) {
        unsafe memory[count] = mark
        count += 1
        if value < 100 {
            let (tens, ones) = UInt8(truncatingIfNeeded: value).quotientAndRemainder(dividingBy: 10)
            unsafe memory[count] = UInt8(ascii: "0") &+ tens
            count += tens > 0 ? 1 : 0
            unsafe memory[count] = UInt8(ascii: "0") &+ ones
            count += 1
        } else {
            count += unsafe writeInteger(Int64(value), to: rest)
        }
        unsafe endLine()
    }

    @unsafe mutating func bytes(_ source: UnsafeRawBufferPointer) {
        unsafe rest.copyMemory(from: source)
        count += source.count
    }

    @unsafe mutating func endLine() {
        unsafe memory[count] = .carriageReturn
        unsafe memory[count + 1] = .lineFeed
        count += 2
    }

    @unsafe mutating func double(_ value: Double, isTyped: Bool) {
        if isTyped {
            unsafe memory[count] = UInt8(ascii: ",")
            count += 1
            count += unsafe writeScore(value, to: rest)
            return unsafe endLine()
        }
        // The length nearly always has two digits, so the text is written where it belongs in that case.
        let headerByteCount = 5
        let text = unsafe UnsafeMutableRawBufferPointer(rebasing: memory[(count + headerByteCount)...])
        let length = unsafe writeScore(value, to: text)
        let start = count
        unsafe header(UInt8(ascii: "$"), length)
        if count < start + headerByteCount {
            unsafe rest.copyMemory(from: UnsafeRawBufferPointer(rebasing: text[..<length]))
        }
        count += length
        unsafe endLine()
    }
}

/// Writes any double in Redis's format. `bytes` must have room for 32.
@unsafe private func writeScore(_ value: Double, to bytes: UnsafeMutableRawBufferPointer) -> Int {
    if let integer = exactInteger(value) { return unsafe writeInteger(integer, to: bytes) }
    if value.isFinite { return unsafe writeDouble(value, to: bytes) }
    let text: StaticString = value.isNaN ? "nan" : value < 0 ? "-inf" : "inf"
    text.withUTF8Buffer { unsafe bytes.copyMemory(from: UnsafeRawBufferPointer($0)) }
    return text.utf8CodeUnitCount
}

/// The value if `%.17g` writes it as an integer: at most 17 digits, and not negative zero.
func exactInteger(_ value: Double) -> Int64? {
    guard value.magnitude < 1e17, !(value.isZero && value.sign == .minus) else { return nil }
    return Int64(exactly: value)
}
