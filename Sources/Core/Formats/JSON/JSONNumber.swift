/// A number: a whole one exactly where it fits into 64 bits, any other as the nearest double.
///
/// A number without fraction is an integer however it is written (`5`, `5.0`, `5e0`), as in JSON Schema: clients in
/// languages that know only doubles may send integers. Nothing else is rounded to an integer: `0.99999999999999999999`
/// is the double 1, so that a reader that wants integers can refuse it.
@usableFromInline
package enum JSONNumber: Hashable, Sendable {
    case integer(Int64)
    case decimal(Double)
}

extension JSONScanner {
    @inlinable @inline(__always)
    package mutating func number() throws(JSONError) -> JSONNumber {
        skipSpace()
        let start = offset
        let isNegative = offset < bytes.count && bytes[offset] == UInt8(ascii: "-")
        if isNegative { offset += 1 }
        guard var digit = digit() else { throw missingNumber(at: start, isNegative) }
        var mantissa = UInt64(digit)
        // Digits of the mantissa. More than 19 don't fit, and are read again by the exact method.
        var significantCount = digit == 0 ? 0 : 1
        offset += 1
        if digit == 0 {
            if self.digit() != nil { throw syntax("A number can't begin with a zero and another digit.") }
        } else {
            while let next = self.digit() {
                digit = next
                mantissa = mantissa &* 10 &+ UInt64(digit)
                significantCount += 1
                offset += 1
            }
        }
        if offset < bytes.count, continuesNumber(bytes[offset]) {
            return try decimal(from: start, mantissa, significantCount, isNegative)
        }
        guard significantCount <= 19, mantissa <= UInt64(Int64.max) + (isNegative ? 1 : 0) else {
            return try longNumber(from: start)
        }
        return .integer(isNegative ? Int64(truncatingIfNeeded: 0 &- mantissa) : Int64(mantissa))
    }

    @inlinable @inline(__always)
    func digit() -> UInt8? {
        guard offset < bytes.count else { return nil }
        let digit = bytes[offset] &- UInt8(ascii: "0")
        return digit <= 9 ? digit : nil
    }

    @inlinable @inline(__always)
    func continuesNumber(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: ".") || byte | 0x20 == UInt8(ascii: "e")
    }

    @usableFromInline
    mutating func missingNumber(at start: Int, _ isNegative: Bool) -> JSONError {
        offset = start
        return isNegative ? syntax("Digits are missing after the minus sign.") : wrongKind("a number")
    }

    /// Continues after the whole part of a number.
    @usableFromInline
    mutating func decimal(
        from start: Int, _ whole: UInt64, _ wholeCount: Int, _ isNegative: Bool
    ) throws(JSONError) -> JSONNumber {
        var mantissa = whole
        var significantCount = wholeCount
        var exponent = 0
        if bytes[offset] == UInt8(ascii: ".") {
            offset += 1
            let first = offset
            while let digit = digit() {
                mantissa = mantissa &* 10 &+ UInt64(digit)
                if significantCount > 0 || digit != 0 { significantCount += 1 }
                offset += 1
            }
            if offset == first { throw syntax("Digits are missing after the decimal point.") }
            exponent = first - offset
        }
        if offset < bytes.count, bytes[offset] | 0x20 == UInt8(ascii: "e") { exponent += try writtenExponent() }
        // Below 2^53 only a whole number becomes a whole double: a fraction that 16 digits can express is further from
        // a whole number than from its nearest double.
        guard significantCount <= 19, let magnitude = exactDouble(mantissa, exponent),
            magnitude < 9_007_199_254_740_992
        else { return try longNumber(from: start) }
        if magnitude == magnitude.rounded(.towardZero) {
            return .integer(isNegative ? -Int64(magnitude) : Int64(magnitude))
        }
        return .decimal(isNegative ? -magnitude : magnitude)
    }

    /// The number that ends at the cursor, read again by the exact method.
    @inline(never) @usableFromInline
    func longNumber(from start: Int) throws(JSONError) -> JSONNumber {
        let text = UnsafeRawBufferPointer(rebasing: bytes[start..<offset])
        guard text.count <= Self.numberByteCountMax else {
            throw JSONError(.numberOutOfRange, "A number may have at most \(Self.numberByteCountMax) characters.")
        }
        // The standard library's conversion rounds correctly whatever the length.
        guard let value = Double(String(decoding: text, as: UTF8.self)), value.isFinite else {
            throw JSONError(.numberOutOfRange, "The number is beyond what a 64-bit floating-point number holds.")
        }
        if value == value.rounded(.towardZero), let integer = Int64(wholeNumber: text) { return .integer(integer) }
        return .decimal(value == 0 ? 0 : value)
    }

    private mutating func writtenExponent() throws(JSONError) -> Int {
        offset += 1
        var isNegative = false
        if offset < bytes.count, bytes[offset] == UInt8(ascii: "-") || bytes[offset] == UInt8(ascii: "+") {
            isNegative = bytes[offset] == UInt8(ascii: "-")
            offset += 1
        }
        let first = offset
        var exponent = 0
        while let digit = digit() {
            // No double has such an exponent: the number can only be zero or out of range.
            exponent = min(exponent * 10 + Int(digit), 100_000)
            offset += 1
        }
        if offset == first { throw syntax("Digits are missing in the exponent.") }
        return isNegative ? -exponent : exponent
    }

    /// If mantissa and power of ten are both exact doubles, one multiplication or division rounds once, and so
    /// correctly (W. D. Clinger, "How to read floating point numbers accurately", 1990).
    @inline(__always)
    private func exactDouble(_ mantissa: UInt64, _ exponent: Int) -> Double? {
        guard mantissa <= 1 << 53, (-22...22).contains(exponent) else { return nil }
        return exponent < 0
            ? Double(mantissa) / powersOfTen[-exponent] : Double(mantissa) * powersOfTen[exponent]
    }
}

extension Int64 {
    /// The value of a JSON number that has no fraction and fits, however it is written: `12e2`, `500e-2`, `7.000`.
    fileprivate init?(wholeNumber text: UnsafeRawBufferPointer) {
        let mantissa = text.prefix { $0 | 0x20 != UInt8(ascii: "e") }
        let fractionCount = mantissa.drop { $0 != UInt8(ascii: ".") }.dropFirst().count
        var digits = mantissa.filter(\.isDigit)
        var scale = exponent(writtenIn: text[mantissa.endIndex...].dropFirst()) - fractionCount
        while digits.last == UInt8(ascii: "0") {
            digits.removeLast()
            scale += 1
        }
        if digits.isEmpty { scale = 0 }
        guard 0..<19 ~= scale else { return nil }
        let start = text.first == UInt8(ascii: "-") ? "-0" : "0"
        self.init(start + String(decoding: digits, as: UTF8.self) + String(repeating: "0", count: scale))
    }
}

/// The number after the e. Beyond 100,000 its size makes no difference.
private func exponent(writtenIn text: Slice<UnsafeRawBufferPointer>) -> Int {
    var exponent = 0
    for byte in text where byte &- UInt8(ascii: "0") <= 9 {
        exponent = min(exponent * 10 + Int(byte - UInt8(ascii: "0")), 100_000)
    }
    return text.first == UInt8(ascii: "-") ? -exponent : exponent
}

/// 10^0 to 10^22, the powers that doubles hold exactly.
private let powersOfTen: InlineArray<23, Double> = [
    1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19, 1e20,
    1e21, 1e22,
]
