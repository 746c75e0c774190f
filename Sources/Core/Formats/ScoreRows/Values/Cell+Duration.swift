import Leaderboards

extension Cell {
    /// Reads `1:23.456`, `1:02:03`, `1'23.456`, `1'23"456`, `2m 12.99s`, `450 ms` and `PT1M23S`.
    ///
    /// `2M` and `5'11` aren't durations, because they may be millions, metres or feet.
    func duration(in unit: DurationUnit) -> Column.Value? {
        guard case .text = kind, text.utf8.count <= 64,
            text.scanned({ $0.contains { $0 > UInt8(ascii: "9") || $0 == UInt8(ascii: "'") } })
        else { return nil }
        let compact = text.lowercased().filter { !$0.isWhitespace }
        if compact.hasSuffix("ms") {
            return ClientNumber.opaque(compact.dropLast(2), as: Int64.self).map {
                unit.value(.integer($0), from: .milliseconds)
            }
        }
        let clock = compact.contains(":") ? compact : Self.clock(ofPrimes: compact) ?? Self.clock(ofUnits: compact)
        return clock.flatMap((unit == .seconds ? Notation.Format.seconds : .milliseconds).value)
    }

    private static func clock(ofPrimes text: String) -> String? {
        guard let prime = text.firstIndex(where: "'’′".contains) else { return nil }
        let rest = text[prime...].split(whereSeparator: "'’′\"”″.,".contains)
        return rest.count == 2 ? "\(text[..<prime]):\(rest[0]).\(rest[1])" : nil
    }

    private static let secondsPerUnit: [Substring: Int] = ["h": 3600, "m": 60, "min": 60, "s": 1, "sec": 1]

    private static func clock(ofUnits text: String) -> String? {
        let parts = text.dropFirst(text.hasPrefix("pt") ? 2 : 0)
        let (numbers, units) = (parts.split(whereSeparator: \.isLetter), parts.split { !$0.isLetter })
        guard parts.first?.isNumber == true, numbers.count == units.count, units != ["m"] || text.hasPrefix("pt") else {
            return nil
        }
        var (seconds, fraction, previous) = (0, "" as Substring, Int.max)
        for (number, unit) in zip(numbers, units) {
            let whole = number.prefix(while: \.isNumber)
            fraction = number[whole.endIndex...]
            guard let size = secondsPerUnit[unit], size < previous,
                let count = ClientNumber.integer(whole, in: 0...Int(Int32.max)),
                fraction.isEmpty || size == 1
            else { return nil }
            (seconds, previous) = (seconds + count * size, size)
        }
        // 1,234s may have a separator of thousands.
        if numbers.count == 1, fraction.first == ",", fraction.count == 4 { return nil }
        return "\(seconds / 60):\(seconds % 60 / 10)\(seconds % 10)\(fraction)"
    }
}

extension DurationUnit {
    func value(_ value: Column.Value, from unit: DurationUnit) -> Column.Value {
        if unit == self { return value }
        // Scaled as text, because 1.001 * 1000 isn't 1001.
        let scaled =
            ClientNumber.decimal("\(value.double)e\(self == .seconds ? -3 : 3)", in: ClientNumber.finiteDecimals)
            ?? value.double * (self == .seconds ? 0.001 : 1000)
        return Int64(exactly: scaled).map { .integer($0) } ?? .decimal(scaled)
    }
}
