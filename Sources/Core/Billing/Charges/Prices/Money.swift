/// An amount as people write it, such as `29` or `0.000023`: exact, never negative, with up to nine digits on each side.
package struct DecimalAmount: Hashable, Sendable, Codable, RawRepresentable, CustomStringConvertible {
    let billionths: Int64

    static let digitCount = 9
    package static let zero = DecimalAmount(rawValue: "0")!

    package init?(rawValue text: String) {
        let parts = text.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        guard parts.count <= 2, parts.allSatisfy({ 1...Self.digitCount ~= $0.count && $0.allSatisfy(digits.contains) })
        else { return nil }
        let number = parts.joined().reduce(Int64(0)) { $0 * 10 + Int64($1 - digits.lowerBound) }
        billionths = number * power(Self.digitCount - (parts.count == 2 ? parts[1].count : 0))
    }

    /// Without zeros at the end.
    package var rawValue: String {
        var text = decimal(billionths, digitCount: Self.digitCount)
        while text.last == "0" { text.removeLast() }
        return text.last == "." ? String(text.dropLast()) : text
    }

    package var description: String { rawValue }

    /// A price per million bytes as a price per GiB, rounded to six decimals.
    var perGibibyte: DecimalAmount? {
        let millionths = (Int128(billionths) << 30 + 500_000_000) / 1_000_000_000
        return DecimalAmount(rawValue: decimal(Int64(millionths), digitCount: 6))
    }
}

/// A code of ISO 4217. Amounts that are owed are whole numbers of its minor unit, such as cents.
package struct Currency: Hashable, Sendable, Codable, RawRepresentable, CustomStringConvertible {
    package let rawValue: String

    /// Nil unless it has three capital letters.
    package init?(rawValue: String) {
        let letters = UInt8(ascii: "A")...UInt8(ascii: "Z")
        guard rawValue.utf8.count == 3, rawValue.utf8.allSatisfy(letters.contains) else { return nil }
        self.rawValue = rawValue
    }

    /// After the point.
    package var digitCount: Int {
        switch rawValue {
        case "BIF", "CLP", "DJF", "GNF", "ISK", "JPY", "KMF", "KRW", "PYG", "RWF", "UGX", "UYI", "VND", "VUV", "XAF",
            "XOF", "XPF":
            0
        case "BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND": 3
        case "CLF", "UYW": 4
        default: 2
        }
    }

    package var description: String { rawValue }

    /// `80.15`
    package func text(_ minorUnits: Int64) -> String { decimal(minorUnits, digitCount: digitCount) }

    /// Rounded half up.
    package func minorUnits(of amount: DecimalAmount) -> Int64 {
        minorUnits(of: Int128(amount.billionths), digitCount: DecimalAmount.digitCount)
    }

    /// No line is larger, so that the sum of a statement's lines is exact in every JSON parser.
    package static let minorUnitsMax: Int64 = 1_000_000_000_000_000

    /// Rounds a number with `count` digits after its point half up.
    func minorUnits(of number: Int128, digitCount count: Int) -> Int64 {
        let unit = Int128(power(count - digitCount))
        return Int64(min((number + unit / 2) / unit, Int128(Self.minorUnitsMax)))
    }
}

private func power(_ exponent: Int) -> Int64 { (0..<exponent).reduce(1) { power, _ in power * 10 } }

private func decimal(_ number: Int64, digitCount: Int) -> String {
    if digitCount == 0 { return String(number) }
    let unit = power(digitCount)
    return "\(number / unit).\(String(unit + number % unit).dropFirst())"
}
