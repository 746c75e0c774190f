import Leaderboards

extension Cell {
    /// Reads `1:23.456`, `1:23:456`, `1:02:03`, `1'23"456`, `1h 02' 03"`, `1m 23s 456ms`, `1m23.456` and `PT1M23S`.
    ///
    /// `2M`, `1m80` and `5'11` aren't durations, because they may be millions, metres or feet.
    func duration(in unit: DurationUnit) -> Column.Value? {
        guard case .text = kind, text.utf8.count <= 64,
            text.scanned({ $0.contains { $0 > UInt8(ascii: "9") || $0 == UInt8(ascii: "'") } })
        else { return nil }
        let isCompact = text.utf8.allSatisfy { $0 > UInt8(ascii: " ") && $0 < UInt8(ascii: "A") }
        let compact = isCompact ? text : text.lowercased().filter { !$0.isWhitespace }
        guard let clock = Self.clock(ofColons: compact) ?? Self.clock(ofPrimes: compact) else {
            return Self.milliseconds(ofUnits: compact).map(unit.value(ofMilliseconds:))
        }
        return (unit == .seconds ? Notation.Format.seconds : .milliseconds).value(ofDuration: clock)
    }

    private static func clock(ofColons text: String) -> String? {
        guard let colon = text.lastIndex(of: ":") else { return nil }
        let (head, last) = (text[..<colon], text[colon...].dropFirst())
        if last.count == 3, last.allSatisfy(\.isNumber) { return "\(head).\(last)" }
        if last.hasSuffix("h") { return text.dropLast() + (head.contains(":") ? "" : ":00") }
        return last.hasSuffix("min") && !head.contains(":")
            ? String(text.dropLast(3)) : String(text.dropLast(last.hasSuffix("s") ? 1 : 0))
    }

    private static func clock(ofPrimes text: String) -> String? {
        guard let prime = text.firstIndex(where: "'’′".contains) else { return nil }
        let (head, rest) = (text[..<prime], text[prime...].split(whereSeparator: "'’′\"”″.,".contains))
        guard rest.count == 2 || rest.count == 1 && head.contains("h") else { return nil }
        return "\(head.replacing("h", with: ":")):\(rest.joined(separator: "."))"
    }

    private static func milliseconds(ofUnits text: String) -> Double? {
        let (isISO, isNegative) = (text.hasPrefix("pt"), text.hasPrefix("-"))
        let parts = text.dropFirst(isISO ? 2 : isNegative ? 1 : 0)
        var (numbers, words) = (parts.split(whereSeparator: \.isLetter), parts.split { !$0.isLetter })
        // Each word needs a number before it. Numerals such as 三 and Ⅳ are letters too.
        guard let first = parts.first, first.isNumber, !first.isLetter, let last = words.last else { return nil }
        if numbers.count > words.count, let tail = numbers.popLast() {
            switch TimeUnit(word: last) {
            case .seconds: numbers[numbers.count - 1] += "." + tail
            case .minutes where last != "m" || tail.contains(".") || words.count > 1:
                (numbers, words) = (numbers + [tail], words + ["s"])
            default: return nil
            }
        }
        // 分 alone also means points.
        guard isISO || words.count > 1 || !["m", "d", "分"].contains(last) else { return nil }
        var (total, previous) = (0.0, Double.infinity)
        for (index, word) in words.enumerated() {
            // The comma of "1 hour, 2 minutes".
            let digits = numbers[index].dropFirst(numbers[index].first == "," ? 1 : 0)
            let fraction = digits.drop(while: \.isNumber)
            // 1,234s may have a separator of thousands.
            if words.count == 1, fraction.first == ",", fraction.count == 4 { return nil }
            guard let size = TimeUnit(word: word)?.inMilliseconds, size < previous, digits.first?.isNumber == true,
                fraction.isEmpty || index == words.count - 1,
                let count = ClientNumber.decimal(String(digits.replacing(",", with: ".")), in: 0...1e15)
            else { return nil }
            (total, previous) = (total + count * size, size)
        }
        return isNegative ? -total : total
    }
}
