import Leaderboards

/// Times as people and programs write them.
final class WrittenTime {
    typealias Readings = (dayFirst: Timestamp?, monthFirst: Timestamp?)

    let zone: TimeZoneRules

    private let clock =
        /[ t,]+(\d{1,2}):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?\s*([ap]m)?\s*(z|utc|gmt)?(?:([+-])(\d\d):?(\d\d)?)?$/
    private static let months = [
        "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november",
        "december",
    ]

    init(zone: TimeZoneRules) { self.zone = zone }

    /// Each is nil if the cell isn't a time with days and months in that order.
    func readings(of cell: Cell) -> Readings {
        unambiguous(cell).map { ($0, $0) } ?? readings(ofLowercase: cell.text.lowercased())
    }

    private func readings(ofLowercase text: String) -> Readings {
        guard text.utf8.count <= 64 else { return (nil, nil) }
        let match = text.contains(":") ? text.firstMatch(of: clock) : nil
        func number(_ digits: Substring?) -> Int { ClientNumber.integer(digits, in: 0...999) ?? 0 }
        func read(_ order: DateOrder) -> Timestamp? {
            guard let match else { return date(text[...], order).map { zone.timestamp(ofLocal: CivilTime($0)) } }
            let hour = match.5.map { number(match.1) % 12 + ($0 == "pm" ? 12 : 0) } ?? number(match.1)
            guard let day = date(text[..<match.range.lowerBound], order),
                let minute = TimeOfDay(hour: hour, minute: number(match.2)), number(match.3) < 60
            else { return nil }
            let local = CivilTime(day, at: minute)
            let offset = (number(match.8) * 3600 + number(match.9) * 60) * (match.7 == "-" ? -1 : 1)
            let start = match.6 == nil && match.7 == nil ? zone.timestamp(ofLocal: local) : local.asUTC
            return start.advanced(
                by: .seconds(number(match.3) - offset) + .milliseconds(number(((match.4 ?? "") + "000").prefix(3))))
        }
        return (read(.dayFirst), read(.monthFirst))
    }

    private func unambiguous(_ cell: Cell) -> Timestamp? {
        if case .date(let local) = cell.kind { return zone.timestamp(ofLocal: CivilTime(local)) }
        if let time = Timestamp(rfc3339: cell.text) { return time }
        if case .serial(let epoch) = cell.kind, let days = ClientNumber.decimal(cell.text, in: 10_000.0..<100_000.0) {
            return zone.timestamp(
                ofLocal: CivilTime(Timestamp(milliseconds: Int64(((days + Double(epoch)) * 86_400_000).rounded()))))
        }
        if let time = compact(cell.text) { return time }
        // Seconds or milliseconds since 1970, from 1973 on.
        if let number = ClientNumber.decimal(cell.text, in: 1e8..<1e13) {
            return Timestamp(milliseconds: Int64((number < 1e11 ? number * 1000 : number).rounded()))
        }
        // `2026-03-04 19:30:00`, as databases write it. The pattern would take longer than all the rest of the row.
        guard cell.text.utf8.count == 19, let local = Timestamp(rfc3339: cell.text + "Z")?.milliseconds, local >= 0,
            local % 1000 == 0
        else { return nil }
        let minute = CivilTime(Timestamp(milliseconds: local - local % 60_000))
        return zone.timestamp(ofLocal: minute).advanced(by: .milliseconds(local % 60_000))
    }

    /// `202603041930`, with or without seconds. As Unix time, it would be in 1976.
    private func compact(_ text: String) -> Timestamp? {
        guard text.utf8.count == 12 || text.utf8.count == 14, text.hasPrefix("19") || text.hasPrefix("20"),
            let clock = ClientNumber.integer((text + "00").dropFirst(8).prefix(6), in: 0...999_999), clock % 100 < 60,
            let day = date(text.prefix(8), .dayFirst),
            let minute = TimeOfDay(hour: clock / 10_000, minute: clock / 100 % 100)
        else { return nil }
        return zone.timestamp(ofLocal: CivilTime(day, at: minute)).advanced(by: .seconds(clock % 100))
    }

    private func date(_ text: Substring, _ order: DateOrder) -> CivilDate? {
        var words = text.split { !$0.isLetter && !$0.isNumber }
        if words.count == 4, Weekday.allCases.contains(where: { $0.name.hasPrefix(words[0]) }) { words.removeFirst() }
        if words.count == 1, text.count == 8 { words = [text.prefix(4), text.dropFirst(4).prefix(2), text.suffix(2)] }
        guard words.count == 3 else { return nil }
        let named = words.map { word in Self.months.firstIndex { word.count >= 3 && $0.hasPrefix(word) }.map { $0 + 1 }
        }
        let numbers = words.map {
            ClientNumber.integer(["st", "nd", "rd", "th"].contains($0.suffix(2)) ? $0.dropLast(2) : $0, in: 0...9999)
        }
        let isMonthFirst = named[0] != nil || named[1] == nil && order == .monthFirst
        let places = numbers[0] ?? 0 > 31 ? (0, 1, 2) : isMonthFirst ? (2, 0, 1) : (2, 1, 0)
        guard let year = numbers[places.0], 1000...9999 ~= year, let month = named[places.1] ?? numbers[places.1],
            let day = numbers[places.2]
        else { return nil }
        return CivilDate(year: year, month: month, day: day)
    }
}
