/// Position of a number among the 64-bit integers, exact to the last digit that the client wrote.
///
/// Leaderboards can have integer columns, and a double has only 53 bits: it would turn 9007199254740993 into another
/// score and drop a fraction after many digits.
enum IntegerPlace: Equatable, Sendable {
    case exactly(Int64)
    /// Between this integer and the next.
    case above(Int64)
    case belowAll
    case aboveAll

    /// - Parameters:
    ///   - text: a number that C's `strtod` accepted
    ///   - value: the double that it returned
    init(_ text: Argument, readAs value: Double) {
        if let integer = Self.short(byteCount: text.count, readAs: value) {
            self = .exactly(integer)
            return
        }
        let text = text.cString.drop { $0.isSpace }
        let isNegative = text.first == UInt8(ascii: "-")
        let digits = isNegative || text.first == UInt8(ascii: "+") ? text.dropFirst() : text
        guard let first = digits.first, first == UInt8(ascii: ".") || first.digit != nil else {
            // Either empty or an infinity.
            self = value == 0 ? .exactly(0) : value < 0 ? .belowAll : .aboveAll
            return
        }
        self.init(Magnitude(digits), isNegative: isNegative)
    }

    /// The integer value of a text that is short enough for a double to be exact; nil for longer texts and for
    /// fractions.
    static func short(byteCount: Int, readAs value: Double) -> Int64? {
        byteCount <= 16 && value.magnitude < 0x1p53 ? Int64(exactly: value) : nil
    }

    private init(_ magnitude: Magnitude, isNegative: Bool) {
        let floor = isNegative ? -magnitude.whole - (magnitude.hasFraction ? 1 : 0) : magnitude.whole
        if let integer = Int64(exactly: floor) {
            self = magnitude.hasFraction ? .above(integer) : .exactly(integer)
        } else {
            self = isNegative ? .belowAll : .aboveAll
        }
    }
}

/// A number without its sign, decimal or hexadecimal, split into whole part and fraction.
private struct Magnitude {
    /// Inexact if it exceeds 64 bits.
    private(set) var whole: Int128 = 0
    private(set) var hasFraction = false

    init(_ text: Argument) {
        let isHexadecimal = text.dropFirst().first.map { $0 | 0x20 } == UInt8(ascii: "x")
        let (text, exponentMark) = (text.dropFirst(isHexadecimal ? 2 : 0), UInt8(ascii: isHexadecimal ? "p" : "e"))
        var digits: [UInt8] = []
        var pointPlace: Int?
        var exponent = 0
        for index in text.indices {
            let byte = text[index]
            if byte == UInt8(ascii: ".") {
                pointPlace = digits.count
            } else if byte | 0x20 == exponentMark {
                exponent = Self.exponent(text[(index + 1)...])
                break
            } else if isHexadecimal {
                let digit = byte.digit.map { UInt8($0) } ?? (byte | 0x20) &- UInt8(ascii: "a") &+ 10
                for bit in (0..<4).reversed() { digits.append(digit >> UInt8(bit) & 1) }
            } else {
                digits.append(byte &- UInt8(ascii: "0"))
            }
        }
        self.init(digits, base: isHexadecimal ? 2 : 10, wholeCount: (pointPlace ?? digits.count) + exponent)
    }

    /// - Parameter wholeCount: number of digits before the point; may exceed `digits`, which then count as padded with
    ///   zeros
    private init(_ digits: [UInt8], base: Int128, wholeCount: Int) {
        hasFraction = digits[min(max(wholeCount, 0), digits.count)...].contains { $0 != 0 }
        guard let first = digits.firstIndex(where: { $0 != 0 }), first < wholeCount else { return }
        for index in first..<wholeCount {
            whole = whole * base + (index < digits.count ? Int128(digits[index]) : 0)
            if whole > UInt64.max { return }
        }
    }

    /// Clamped, because an argument has at most a million digits.
    private static func exponent(_ text: Argument) -> Int {
        let isNegative = text.first == UInt8(ascii: "-")
        var exponent = 0
        for byte in text { if let digit = byte.digit { exponent = min(exponent * 10 + Int(digit), 1 << 40) } }
        return isNegative ? -exponent : exponent
    }
}
