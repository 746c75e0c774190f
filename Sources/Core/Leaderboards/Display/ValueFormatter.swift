/// Writes the values of one column in its format and unit, for the API, pages and chat messages alike.
package struct ValueFormatter: Hashable, Sendable {
    package let notation: Notation?
    /// The column's fixed decimals, and 0 for integers.
    private let fixedDecimals: Int?

    /// For plain numbers.
    package init() {
        notation = nil
        fixedDecimals = nil
    }

    package init(_ notation: Notation?, of column: Column) {
        self.notation = notation
        fixedDecimals = column.type == .integer ? 0 : column.decimals
    }

    /// Nil unless the values are durations.
    package var unitsPerSecond: Double? { notation?.format?.unitsPerSecond }

    /// - Parameter decimals: a plain number is rounded to no fewer than these
    package func text(_ value: Column.Value, decimals: Int = 0) -> String {
        withUnit(duration(value) ?? fixed(value) ?? Numerals.number(value, decimals: decimals))
    }

    /// Without rounding, for a limit that somebody typed.
    package func exact(_ value: Column.Value) -> String { withUnit(exactDuration(value) ?? Numerals.exact(value)) }

    /// Nil unless the value is a duration that reads back unchanged.
    package func exactDuration(_ value: Column.Value) -> String? {
        duration(value).flatMap { notation?.format?.value(ofDuration: $0)?.double == value.double ? $0 : nil }
    }

    /// How far two values are apart: `0.214 s`, `1:02.000` or `40 m`. Equal values always give `0`.
    package func gap(_ first: Column.Value, _ second: Column.Value) -> String {
        let distance = Numerals.distance(first, second)
        if distance.double == 0 { return "0" }
        guard let unitsPerSecond, let clock = duration(distance), clock.hasPrefix("0:") else { return text(distance) }
        if clock.allSatisfy({ "0:.".contains($0) }) {
            return Numerals.number(.decimal(distance.double / unitsPerSecond)) + " s"
        }
        return "\(clock.dropFirst(clock.hasPrefix("0:0") ? 3 : 2)) s"
    }

    /// A label on an axis, which has no room for a fraction of zero.
    package func tick(_ value: Double, decimals: Int) -> String {
        guard let clock = duration(.decimal(value)) else { return text(.decimal(value), decimals: decimals) }
        let parts = clock.split(separator: ".")
        return parts.count == 2 && parts[1].allSatisfy({ $0 == "0" }) ? String(parts[0]) : clock
    }

    private func withUnit(_ text: String) -> String {
        guard let unit = notation?.unit else { return text }
        return unit == "%" ? text + unit : "\(text) \(unit)"
    }

    private func fixed(_ value: Column.Value) -> String? {
        guard notation != nil, let fixedDecimals, fixedDecimals > 0, value.double != value.double.rounded() else {
            return nil
        }
        return Numerals.fixed(value.double, decimals: fixedDecimals)
    }

    /// `1:23.456` or `2:01:23.456`. Nil for other formats, and beyond 15 digits.
    private func duration(_ value: Column.Value) -> String? {
        guard unitsPerSecond != nil else { return nil }
        let isSeconds = notation?.format == .seconds
        let places = isSeconds ? fixedDecimals ?? 3 : 3
        let units = FixedPoint(decimals: isSeconds ? places : 0).units(of: value.double)
        guard units.magnitude < 1e15 else { return nil }
        let scale = Int(FixedPoint(decimals: places).scale)
        let (seconds, fraction) = Int(units.magnitude).quotientAndRemainder(dividingBy: scale)
        func sixtieths(_ number: Int) -> String { (number % 60 < 10 ? ":0" : ":") + String(number % 60) }
        var text = units < 0 ? "-" : ""
        text += String(seconds < 3600 ? seconds / 60 : seconds / 3600)
        if seconds >= 3600 { text += sixtieths(seconds / 60) }
        text += sixtieths(seconds)
        return places == 0 ? text : "\(text).\(String(scale + fraction).dropFirst())"
    }
}

extension Notation.Format {
    /// Reads `1:23`, `1:23.456` or `2:01:23,456` in the format's unit. Nil for other texts, and for `number`.
    package func value(ofDuration text: String) -> Column.Value? {
        guard self != .number, text.utf8.contains(UInt8(ascii: ":")) else { return nil }
        let sign = text.hasPrefix("-") ? "-" : ""
        let sides = text.dropFirst(sign.count).split(omittingEmptySubsequences: false) { $0 == "." || $0 == "," }
        let fields = sides[0].split(separator: ":", omittingEmptySubsequences: false)
        let fraction: Substring = sides.count > 1 ? sides[1] : "0"
        func number(_ digits: Substring) -> Int? {
            digits.count <= 9 && digits.allSatisfy(\.isNumber) ? Int(digits) : nil
        }
        guard sides.count <= 2, (2...3).contains(fields.count), number(fraction) != nil, var total = number(fields[0])
        else { return nil }
        for field in fields.dropFirst() {
            guard field.count == 2, let part = number(field), part < 60 else { return nil }
            total = total * 60 + part
        }
        // Scaled as text, because 1.001 * 1000 isn't 1001.
        guard let value = Double("\(sign)\(total).\(fraction)e\(self == .seconds ? 0 : 3)") else { return nil }
        return Int64(exactly: value).map { .integer($0) } ?? .decimal(value)
    }
}
