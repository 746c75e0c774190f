/// Numbers as people read them, in English.
package enum Numerals {
    /// A number that needs more decimals is written as programs write it.
    private static let decimalsMax = 20
    /// Further digits are the noise of adding doubles, as in 0.1 + 0.2.
    fileprivate static let significantDigitsMax = 12

    /// 1,204
    package static func number(_ number: Int) -> String {
        let digits = String(number.magnitude)
        var text = ""
        for (index, digit) in digits.enumerated() {
            if index > 0, (digits.count - index).isMultiple(of: 3) { text += "," }
            text.append(digit)
        }
        return number < 0 ? "-" + text : text
    }

    /// With exactly that many decimals, at least one. Nil if the number is too large.
    package static func fixed(_ value: Double, decimals: Int) -> String? {
        let fixed = FixedPoint(decimals: decimals)
        guard let units = Int(exactly: fixed.units(of: value.magnitude)) else { return nil }
        let (scale, sign) = (Int(fixed.scale), value < 0 ? "-" : "")
        return "\(sign)\(number(units / scale)).\(String(scale + units % scale).dropFirst())"
    }

    /// Rounds to three decimals, or to six below 1. It takes more where the number would show as 0 otherwise.
    /// Decimals beyond 12 significant digits are never shown.
    ///
    /// - Parameter decimals: rounds to no fewer than these. Zeros at the end are left out.
    package static func number(_ value: Column.Value, decimals: Int = 0) -> String {
        text(value, decimals: decimals, isExact: false)
    }

    private static func text(_ value: Column.Value, decimals: Int, isExact: Bool) -> String {
        switch value {
        case .integer(let number): return self.number(Int(number))
        case .decimal(let number):
            if number.magnitude < 0x1p53, number == number.rounded() { return self.number(Int(number)) }
            let shown = isExact ? number : withoutNoise(number)
            return rounded(shown, decimals: decimals)?.text ?? String(shown)
        }
    }

    /// With all its decimals, for a number that somebody typed.
    package static func exact(_ value: Column.Value) -> String { text(value, decimals: decimalsMax, isExact: true) }

    /// The fewest `decimals` with which different numbers look different.
    package static func decimals(toTellApart numbers: [Double]) -> Int {
        if numbers.allSatisfy({ $0 == $0.rounded() }) { return 0 }
        let different = Set(numbers.map(withoutNoise))
        let enough = (0...decimalsMax).first { decimals in
            let shown = different.compactMap { rounded($0, decimals: decimals) }
            return Set(shown).count == shown.count
        }
        return enough ?? decimalsMax + 1
    }

    package static func difference(_ first: Column.Value, _ second: Column.Value) -> String {
        number(distance(first, second))
    }

    static func distance(_ first: Column.Value, _ second: Column.Value) -> Column.Value {
        if case .integer(let first) = first, case .integer(let second) = second {
            let (difference, overflows) = first.subtractingReportingOverflow(second)
            if !overflows, difference != .min { return .integer(abs(difference)) }
        }
        // Infinite scores of a sorted set can't be subtracted from each other.
        if withoutNoise(first.double) == withoutNoise(second.double) { return .integer(0) }
        return .decimal(abs(first.double - second.double))
    }

    /// Rounded to 12 significant digits. A number with more digits before its point stays as it is.
    static func withoutNoise(_ number: Double) -> Double {
        number.magnitude < 999_999_999_999.5 ? DecimalDigits(number).significant : number
    }

    /// Nil if the number is too large or too small to be rounded.
    private static func rounded(_ number: Double, decimals: Int) -> DecimalDigits? {
        guard number.magnitude < 1e12, decimals <= decimalsMax else { return nil }
        let digits = DecimalDigits(number)
        for places in max(decimals, number.magnitude < 1 ? 6 : 3)...decimalsMax {
            let rounded = digits.rounded(to: places)
            if rounded.significand != 0 || number == 0 { return rounded }
        }
        return nil
    }
}

/// The number `significand` / 10 ^ `places`.
///
/// It starts from the shortest digits that identify a double, as browsers do, so both round 1.0005 up.
private struct DecimalDigits: Hashable {
    private(set) var significand: Int
    private var places: Int

    /// - Parameter number: its magnitude is below 10¹²
    init(_ number: Double) {
        // Such as 61.2341 or -1.5e-07.
        let parts = String(number).split(separator: "e")
        let sides = parts[0].split(separator: ".")
        let exponent = parts.count > 1 ? Int(parts[1]) ?? 0 : 0
        significand = Int(sides.joined()) ?? 0
        places = (sides.count > 1 ? sides[1].count : 0) - exponent
    }

    /// Halves go away from zero. The result has no zeros at its end, so equal numbers compare equal.
    func rounded(to wanted: Int) -> DecimalDigits {
        var result = self
        while result.places > wanted {
            let half = result.places == wanted + 1 ? 5 * significand.signum() : 0
            result.significand = (result.significand + half) / 10
            result.places -= 1
        }
        while result.places > 0, result.significand.isMultiple(of: 10) {
            result.significand /= 10
            result.places -= 1
        }
        return result
    }

    var significant: Double {
        let short = rounded(to: places - max(0, String(significand.magnitude).count - Numerals.significantDigitsMax))
        return Double("\(short.significand)e\(-short.places)") ?? 0
    }

    /// It always has a point, which shows that 1,000.0 was rounded.
    var text: String {
        let digits = String(repeating: "0", count: places) + String(significand.magnitude)
        let whole = Numerals.number(Int(digits.dropLast(places)) ?? 0)
        return "\(significand < 0 ? "-" : "")\(whole).\(places == 0 ? "0" : digits.suffix(places))"
    }
}
