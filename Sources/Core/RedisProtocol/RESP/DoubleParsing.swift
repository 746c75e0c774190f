internal import Glibc

/// Reads a double like Redis 7.0 reads scores (`string2d`): everything that C's `strtod` accepts completely, including
/// hexadecimal numbers and infinities in any case.
/// - Returns: nil for an empty text, white space, NaN, and numbers outside a double's range
package func parseDouble(_ bytes: borrowing Span<UInt8>) -> Double? {
    parseShortDecimal(bytes) ?? parseAnyDouble(bytes)
}

/// Handles most scores: an optional minus sign and up to 15 digits with at most one point.
///
/// Both the digits and the power of ten are then exact doubles, so their quotient is correctly rounded (Clinger).
private func parseShortDecimal(_ bytes: borrowing Span<UInt8>) -> Double? {
    guard !bytes.isEmpty, bytes.count <= 17 else { return nil }
    let isNegative = bytes[0] == UInt8(ascii: "-")
    var digits: Int64 = 0
    var index = isNegative ? 1 : 0
    let wholeCount = readDigits(of: bytes, at: &index, into: &digits)
    if index < bytes.count, bytes[index] == UInt8(ascii: ".") { index += 1 }
    let fractionCount = readDigits(of: bytes, at: &index, into: &digits)
    guard index == bytes.count, (1...15).contains(wholeCount + fractionCount) else { return nil }
    let magnitude = Double(digits) / powersOfTen[fractionCount]
    return isNegative ? -magnitude : magnitude
}

/// Returns how many there are.
@inline(__always)
private func readDigits(of bytes: borrowing Span<UInt8>, at index: inout Int, into number: inout Int64) -> Int {
    let start = index
    while index < bytes.count {
        let digit = unsafe bytes[unchecked: index] &- UInt8(ascii: "0")
        if digit > 9 { break }
        number = number &* 10 &+ Int64(digit)
        index &+= 1
    }
    return index &- start
}

private let powersOfTen: InlineArray<16, Double> = [
    1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15,
]

private func parseAnyDouble(_ bytes: borrowing Span<UInt8>) -> Double? {
    // `strtod` would skip white space, and stop at a NUL.
    guard !bytes.isEmpty, bytes[0] > 0x20 else { return nil }
    return unsafe withUnsafeTemporaryAllocation(of: CChar.self, capacity: bytes.count + 1) { text -> Double? in
        for index in bytes.indices { unsafe text[index] = CChar(bitPattern: bytes[index]) }
        unsafe text[bytes.count] = 0
        guard let start = text.baseAddress else { return nil }
        var end: UnsafeMutablePointer<CChar>?
        errno = 0
        let value = unsafe strtod(start, &end)
        let isOutOfRange = errno == ERANGE && (value.isInfinite || value.isZero)
        return unsafe end != start + bytes.count || isOutOfRange || value.isNaN ? nil : value
    }
}
