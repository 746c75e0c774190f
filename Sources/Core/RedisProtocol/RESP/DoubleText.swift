internal import Glibc

/// Writes a finite double like Redis 7.0 (`%.17g`) to the start of `bytes`, which must have room for 32.
///
/// This isn't the shortest text that reads back the same, but what clients expect: 0.1 is `0.10000000000000001`.
/// - Returns: the number of bytes written, at most 24
@unsafe func writeDouble(_ value: Double, to bytes: UnsafeMutableRawBufferPointer) -> Int {
    precondition(value.isFinite && bytes.count >= 32)
    if let decimal = SeventeenDigits(value) { return unsafe decimal.write(isNegative: value < 0, to: bytes) }
    return unsafe withVaList([value]) { arguments in
        Int(unsafe vsnprintf(bytes.baseAddress, bytes.count, "%.17g", arguments))
    }
}

/// The first 17 decimal digits of a double, rounded like in C: to nearest, ties to even.
///
/// `%g` writes magnitudes from 1e-4 to 1e17 without an exponent. In that range the digits are the product of the
/// significand and a power of ten, exact in 128 bits, followed by a shift. C uses arbitrary precision, which takes ten
/// times as long.
private struct SeventeenDigits {
    /// At least 10^16, less than 10^17.
    let digits: UInt64
    /// Exponent of the first digit: 0 for the ones.
    let exponent: Int

    /// Nil if the magnitude is outside the range.
    init?(_ value: Double) {
        let magnitude = value.magnitude
        // From 2^53 on, doubles are integers. The caller writes those.
        guard magnitude >= 1e-4, magnitude < 0x1p53 else { return nil }
        let significand = magnitude.significandBitPattern | 1 << 52
        let shift = UInt64(52 - Int(magnitude.exponent))
        // log10(2) is slightly larger than this, so the estimate is either right or one too low.
        var exponent = (Int(magnitude.exponent) * 1233) >> 12
        while true {
            let product = UInt128(significand) * powersOfTen[16 - exponent]
            var quotient = shift == 0 ? product : product >> UInt128(shift)
            if shift > 0 {
                let rest = product & (1 << UInt128(shift) - 1)
                let half: UInt128 = 1 << UInt128(shift - 1)
                if rest > half || (rest == half && quotient & 1 == 1) { quotient += 1 }
            }
            if quotient >= 100_000_000_000_000_000 {
                exponent += 1
            } else if quotient < 10_000_000_000_000_000 {
                exponent -= 1
            } else {
                (digits, self.exponent) = (UInt64(truncatingIfNeeded: quotient), exponent)
                return
            }
        }
    }

    @unsafe func write(isNegative: Bool, to bytes: UnsafeMutableRawBufferPointer) -> Int {
        var significant = digits
        var digitCount = 17
        while significant % 10 == 0 {
            significant /= 10
            digitCount -= 1
        }
        var start = 0
        if isNegative {
            unsafe bytes[0] = UInt8(ascii: "-")
            start = 1
        }
        if exponent < 0 {
            // 0.000ddd: the exponent includes the zero before the point.
            let end = start + 1 - exponent + digitCount
            unsafe zeros(start..<(end - digitCount), in: bytes)
            unsafe bytes[start + 1] = UInt8(ascii: ".")
            unsafe writeDigits(of: significant, endingAt: end, in: bytes)
            return end
        }
        let wholeCount = exponent + 1
        if digitCount <= wholeCount {
            // ddd000
            unsafe writeDigits(of: significant, endingAt: start + digitCount, in: bytes)
            unsafe zeros((start + digitCount)..<(start + wholeCount), in: bytes)
            return start + wholeCount
        }
        // ddd.ddd: digits after the point are shifted right by one.
        let end = start + digitCount + 1
        unsafe writeDigits(of: significant, endingAt: end, in: bytes)
        for index in start..<(start + wholeCount) { unsafe bytes[index] = unsafe bytes[index + 1] }
        unsafe bytes[start + wholeCount] = UInt8(ascii: ".")
        return end
    }

    @unsafe private func zeros(_ range: Range<Int>, in bytes: UnsafeMutableRawBufferPointer) {
        for index in range { unsafe bytes[index] = UInt8(ascii: "0") }
    }
}

private let powersOfTen: InlineArray<22, UInt128> = [
    1, 10, 100, 1000, 10000, 100000, 1_000_000, 10_000_000, 100_000_000, 1_000_000_000, 10_000_000_000,
    100_000_000_000, 1_000_000_000_000, 10_000_000_000_000, 100_000_000_000_000, 1_000_000_000_000_000,
    10_000_000_000_000_000, 100_000_000_000_000_000, 1_000_000_000_000_000_000, 10_000_000_000_000_000_000,
    100_000_000_000_000_000_000, 1_000_000_000_000_000_000_000,
]
