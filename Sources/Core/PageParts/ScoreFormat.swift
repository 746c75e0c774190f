package import Leaderboards

/// How the scores of one list are written: with as few decimals as tell the different ones apart.
///
/// Each column has its own number of decimals. board.js follows the same rules for rows that arrive later.
package struct ScoreFormat: Sendable {
    private let decimals: [Int]
    /// A column with fixed decimals shows all of them, or none if its values are all whole.
    private let fixedDecimals: [Int?]

    package init(_ scores: [Score], columns: [Column] = []) {
        fixedDecimals = columns.indices.map { column in
            let values = scores.filter { column < $0.count }.map { $0.value(column).double }
            // A closed season may date from before the column had fixed decimals.
            let areRounded = values.allSatisfy { columns[column].fixedPoint?.rounded($0) == $0 }
            return areRounded && values.contains { $0 != $0.rounded() } ? columns[column].decimals : nil
        }
        decimals = (0..<(scores.map(\.count).max() ?? 0)).map { column in
            Words.decimals(toTellApart: scores.filter { column < $0.count }.map { $0.value(column).double })
        }
    }

    /// Tells board.js the fixed decimals of a live table. Nil if there are none.
    package static func attribute(for columns: [Column]) -> HTML? {
        if columns.allSatisfy({ $0.decimals == nil }) { return nil }
        let list = columns.map { String($0.decimals ?? 0) }.joined(separator: ",")
        return " data-decimals=\"\(list)\""
    }

    /// All columns: `61.2341 · 7`
    package func text(_ score: Score) -> String {
        (0..<score.count).map { text(score, column: $0) }.joined(separator: " · ")
    }

    package func text(_ score: Score, column: Int) -> String {
        if column < fixedDecimals.count, let count = fixedDecimals[column] {
            let fixed = FixedPoint(decimals: count)
            if let units = Int(exactly: fixed.units(of: score.value(column).double.magnitude)) {
                let (scale, sign) = (Int(fixed.scale), score.value(column).double < 0 ? "-" : "")
                return "\(sign)\(Words.number(units / scale)).\(String(scale + units % scale).dropFirst())"
            }
        }
        return Words.number(score.value(column), decimals: column < decimals.count ? decimals[column] : 0)
    }
}

extension Words {
    /// A number that needs more decimals is written as programs write it.
    private static let decimalsMax = 20
    /// Further digits are the noise of adding doubles, as in 0.1 + 0.2.
    fileprivate static let significantDigitsMax = 12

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
        let different = Set(numbers.map(withoutNoise))
        let enough = (0...decimalsMax).first { decimals in
            let shown = different.compactMap { rounded($0, decimals: decimals) }
            return Set(shown).count == shown.count
        }
        return enough ?? decimalsMax + 1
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
        let short = rounded(to: places - max(0, String(significand.magnitude).count - Words.significantDigitsMax))
        return Double("\(short.significand)e\(-short.places)") ?? 0
    }

    /// It always has a point, which shows that 1,000.0 was rounded.
    var text: String {
        let digits = String(repeating: "0", count: places) + String(significand.magnitude)
        let whole = Words.number(Int(digits.dropLast(places)) ?? 0)
        return "\(significand < 0 ? "-" : "")\(whole).\(places == 0 ? "0" : digits.suffix(places))"
    }
}
