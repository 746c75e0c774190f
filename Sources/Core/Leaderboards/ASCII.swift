extension UInt8 {
    /// Whether it is an ASCII letter, a digit, `_` or `-`.
    @inlinable package var isNameByte: Bool {
        (self | 0x20) &- UInt8(ascii: "a") < 26 || self &- UInt8(ascii: "0") < 10 || self == UInt8(ascii: "_")
            || self == UInt8(ascii: "-")
    }

    /// Whether it can be in the id of a leaderboard or a request, which may also have `.` and `:`.
    @inlinable package var isIDByte: Bool { isNameByte || self == UInt8(ascii: ".") || self == UInt8(ascii: ":") }
}

extension String {
    /// Escapes every byte but ASCII letters, digits, `_`, `-` and the given marks.
    package func percentEncoded(keeping marks: String) -> String {
        utf8.reduce(into: "") { text, byte in
            let isKept = byte.isNameByte || marks.utf8.contains(byte)
            text += isKept ? String(Unicode.Scalar(byte)) : "%" + zeroPadded(byte, 2, radix: 16).uppercased()
        }
    }
}

/// A number with at least `width` digits, in lower case.
package func zeroPadded(_ number: some BinaryInteger, _ width: Int, radix: Int = 10) -> String {
    let digits = String(number.magnitude, radix: radix)
    return (number < 0 ? "-" : "") + String(repeating: "0", count: max(0, width - digits.utf8.count)) + digits
}
