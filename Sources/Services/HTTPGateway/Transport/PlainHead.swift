import Formats

/// The framing of a request that any reader understands in the same way.
struct PlainHead {
    /// With the empty line at its end.
    var byteCount = 0
    var bodyByteCount = 0
    /// The client asks to close the connection after the response.
    var isLast = false

    var wholeByteCount: Int { byteCount + bodyByteCount }
}

/// Reads plain heads in one pass, without allocating.
///
/// Everything else is left to the parser: other methods and versions, bodies in chunks, more than one host or length,
/// bytes beyond ASCII, white space in unusual places.
struct PlainHeadReader {
    enum Outcome {
        case head(PlainHead)
        /// The rest may still come.
        case incomplete
        case other
    }

    private enum Stop: Error { case incomplete, other }

    private let byteCountMax: Int
    private static var lineCountMax: Int { 50 }

    init(byteCountMax: Int) { self.byteCountMax = min(byteCountMax, 8192) }

    /// - Parameter request: an empty one. Only if the outcome is a head may it be read.
    func read(_ bytes: UnsafeRawBufferPointer, into request: inout RequestBytes) -> Outcome {
        do {
            return .head(try Self.head(bytes.part(0..<min(bytes.count, byteCountMax)), &request))
        } catch {
            return error == .incomplete && bytes.count < byteCountMax ? .incomplete : .other
        }
    }

    private static func head(_ bytes: UnsafeRawBufferPointer, _ request: inout RequestBytes) throws(Stop) -> PlainHead {
        var offset = 0
        request.method = try method(bytes, &offset)
        let target = offset..<bytes.endOfASCII(from: offset, lowest: 0x21)
        try skip("/", bytes, &offset)
        guard bytes.part(target).offset(of: "#") == target.count else { throw .other }
        offset = target.upperBound
        try skip(" HTTP/1.1\r\n", bytes, &offset)
        var (head, seen, lineCount) = (PlainHead(), UInt32(0), 0)
        while offset < bytes.count, bytes[offset] != UInt8(ascii: "\r") {
            lineCount += 1
            guard lineCount <= lineCountMax else { throw .other }
            let (name, value) = try field(bytes, &offset)
            let known = KnownField(bytes.part(name))
            if let known {
                try note(known, bytes.part(value), isRepeated: seen & known.bit != 0, in: &head)
                seen |= known.bit
                if case .host = known { continue }
            }
            request.noteField(known, name: name, value: value)
        }
        try skip("\r\n", bytes, &offset)
        guard seen & KnownField.host.bit != 0 else { throw .other }
        request.setHead(bytes.part(0..<offset), target: target)
        head.byteCount = offset
        return head
    }

    @inline(__always)
    private static func method(_ bytes: UnsafeRawBufferPointer, _ offset: inout Int) throws(Stop) -> RequestBytes.Method
    {
        while offset < min(bytes.count, 7), bytes[offset] &- UInt8(ascii: "A") < 26 { offset += 1 }
        let name = bytes.part(0..<offset)
        try skip(" ", bytes, &offset)
        guard let method = RequestBytes.Method(name) else { throw .other }
        return method
    }

    @inline(__always)
    private static func skip(_ text: StaticString, _ bytes: UnsafeRawBufferPointer, _ offset: inout Int) throws(Stop) {
        let rest = bytes.part(from: offset)
        guard rest.begins(with: text) else { throw text.bytes.starts(with: rest) ? .incomplete : .other }
        offset += text.utf8CodeUnitCount
    }

    @inline(__always)
    private static func field(
        _ bytes: UnsafeRawBufferPointer, _ offset: inout Int
    ) throws(Stop) -> (name: Range<Int>, value: Range<Int>) {
        let name = offset..<bytes.endOfToken(from: offset)
        offset = name.upperBound
        try skip(":", bytes, &offset)
        while offset < bytes.count, bytes[offset] == UInt8(ascii: " ") { offset &+= 1 }
        let value = offset..<bytes.endOfASCII(from: offset)
        offset = value.upperBound
        try skip("\r\n", bytes, &offset)
        guard !name.isEmpty, value.isEmpty || bytes[value.upperBound - 1] != UInt8(ascii: " ") else { throw .other }
        return (name, value)
    }

    @inline(__always)
    private static func note(
        _ field: KnownField, _ value: UnsafeRawBufferPointer, isRepeated: Bool, in head: inout PlainHead
    ) throws(Stop) {
        switch field {
        case .host: guard !isRepeated, !value.isEmpty, value.allSatisfy(isHostByte) else { throw .other }
        case .contentLength:
            guard !isRepeated, (1...9).contains(value.count), value.allSatisfy({ $0 &- 0x30 < 10 }) else {
                throw .other
            }
            head.bodyByteCount = value.reduce(0) { $0 * 10 + Int($1 - 0x30) }
        case .connection:
            head.isLast = value.matches("close")
            guard !isRepeated, head.isLast || value.matches("keep-alive") else { throw .other }
        case .framing: throw .other
        default: break
        }
    }
}
