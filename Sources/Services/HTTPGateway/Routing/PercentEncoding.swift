import Formats
import Leaderboards

/// Decodes `%2F` and the like (RFC 3986, 2.1). Throws if a % has no two hexadecimal digits, or the result isn't UTF-8.
func percentDecoded(_ text: Substring, _ code: ProblemCode = .invalidPath) throws(Problem) -> String {
    try text.withBytes { bytes throws(Problem) in
        try withPercentDecoded(bytes, code) { $0.text }
    }
}

/// The same for bytes. A text without escapes isn't copied.
@inline(__always)
func withPercentDecoded<Value>(
    _ bytes: UnsafeRawBufferPointer, plusIsSpace: Bool = false, _ code: ProblemCode = .invalidPath,
    at field: String = "",
    _ body: (UnsafeRawBufferPointer) -> Value
) throws(Problem) -> Value {
    if bytes.offset(of: "%") == bytes.count, !plusIsSpace || bytes.offset(of: "+") == bytes.count,
        bytes.endOfASCII() == bytes.count
    {
        return body(bytes)
    }
    return try unescaped(bytes, plusIsSpace, code, field).withUnsafeBytes(body)
}

private func unescaped(_ bytes: UnsafeRawBufferPointer, _ plusIsSpace: Bool, _ code: ProblemCode, _ field: String)
    throws(Problem) -> [UInt8]
{
    var decoded: [UInt8] = []
    decoded.reserveCapacity(bytes.count)
    var index = 0
    while index < bytes.count {
        switch bytes[index] {
        case UInt8(ascii: "%"):
            guard index + 2 < bytes.count, let high = hexadecimalDigit(bytes[index + 1]),
                let low = hexadecimalDigit(bytes[index + 2])
            else { throw Problem(code, at: field, "A % must be followed by two hexadecimal digits.") }
            decoded.append(high << 4 | low)
            index += 3
        case UInt8(ascii: "+") where plusIsSpace:
            decoded.append(UInt8(ascii: " "))
            index += 1
        default:
            decoded.append(bytes[index])
            index += 1
        }
    }
    guard decoded.withUnsafeBytes(isUTF8) else {
        throw Problem(
            code, at: field,
            "Percent-encoded bytes must be UTF-8: an é is %C3%A9. Other bytes of a name are %1A and two digits.")
    }
    return decoded
}

extension Substring {
    /// `withUTF8` with a typed error.
    func withBytes<Value, Failure>(_ body: (UnsafeRawBufferPointer) throws(Failure) -> Value) throws(Failure) -> Value {
        var text = self
        let result = text.withUTF8 { bytes -> Result<Value, Failure> in
            Result { () throws(Failure) in try body(UnsafeRawBufferPointer(bytes)) }
        }
        return try result.get()
    }
}

extension Route.Match {
    /// A leaderboard's id, or the key of a plain sorted set, which may be any text in the Redis protocol.
    func leaderboardID() throws(Problem) -> String {
        let id = try percentDecoded(self.id)
        guard (1...Self.keyByteCountMax).contains(id.utf8.count) else {
            throw Problem(
                .invalidPath, at: "id",
                "An id has 1 to 128 of the characters A-Z a-z 0-9 _ - . : and a sorted set's key 1 to "
                    + "\(Self.keyByteCountMax) bytes."
            )
        }
        return id
    }

    /// The same limit as in the Redis protocol.
    static let keyByteCountMax = 512

    func userName() throws(Problem) -> [UInt8] {
        if let linkedGuest { return linkedGuest }
        guard let name = UserName.decoded(Array(try percentDecoded(self[.user]).utf8)) else {
            throw Problem(.invalidPath, at: "user", UserName.unreadable)
        }
        return name
    }
}
