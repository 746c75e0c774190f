/// The offsets of a time zone in all future years, in the notation of POSIX's `TZ`: `CET-1CEST,M3.5.0,M10.5.0/3`.
struct YearlyZoneRule: Sendable {
    private let standard: Int
    private var daylight: (offset: Int, start: ClockChange, end: ClockChange)?

    init?(_ text: ArraySlice<UInt8>) {
        var reader = RuleReader(rest: text)
        // POSIX counts westwards.
        guard reader.skipName(), let west = reader.seconds(), abs(west) < 86_400 else { return nil }
        standard = -west
        if reader.rest.isEmpty { return }
        guard reader.skipName() else { return nil }
        let offset = reader.seconds().map { -$0 } ?? standard + 3600
        guard abs(offset) < 86_400, let start = reader.change(), let end = reader.change(), reader.rest.isEmpty else {
            return nil
        }
        daylight = (offset, start, end)
    }

    func offsetSeconds(at second: Int) -> Int {
        guard let daylight else { return standard }
        // The calendar repeats after 400 years.
        let second = flooredRemainder(second, 146_097 * 86_400)
        let year = CivilDate(dayNumber: second / 86_400).year
        var latest = (second: Int.min, offset: standard)
        // A change's time of day can move it into another year.
        for year in (year - 1)...(year + 1) {
            let start = daylight.start.localSecond(in: year) - standard
            let end = daylight.end.localSecond(in: year) - daylight.offset
            if latest.second...second ~= start { latest = (start, daylight.offset) }
            if latest.second...second ~= end { latest = (end, standard) }
        }
        return latest.offset
    }
}

private struct ClockChange {
    enum Day {
        /// Sunday is 0, and week 5 is the last.
        case weekday(Int, week: Int, month: Int)
        /// From 1, without 29 February.
        case julian(Int)
        /// From 0.
        case ordinal(Int)
    }

    let day: Day
    /// After midnight. May be negative, or several days.
    let seconds: Int

    func localSecond(in year: Int) -> Int { dayNumber(in: year) * 86_400 + seconds }

    private func dayNumber(in year: Int) -> Int {
        func first(of month: Int) -> CivilDate { CivilDate(year: year, month: month, day: 1)! }
        switch day {
        case .ordinal(let day): return first(of: 1).dayNumber + day
        case .julian(let day): return day < 60 ? first(of: 1).dayNumber + day - 1 : first(of: 3).dayNumber + day - 60
        case .weekday(let weekday, let week, let month):
            let start = first(of: month)
            let days = flooredRemainder(weekday - start.weekday.rawValue, 7) + 7 * (week - 1)
            return start.dayNumber + (days < CivilDate.dayCount(ofMonth: month, year: year) ? days : days - 7)
        }
    }
}

private struct RuleReader {
    var rest: ArraySlice<UInt8>

    /// `CET` or `<+03>`
    mutating func skipName() -> Bool {
        guard skip("<") else { return !take { UInt8(ascii: "a")...UInt8(ascii: "z") ~= $0 | 0x20 }.isEmpty }
        return !take { $0 != UInt8(ascii: ">") }.isEmpty && skip(">")
    }

    /// `-3` or `2:45:00`
    mutating func seconds() -> Int? {
        let isNegative = !skip("+") && skip("-")
        guard let hours = number(0...167) else { return nil }
        var seconds = hours * 3600
        for unit in [60, 1] where skip(":") {
            guard let count = number(0...59) else { return nil }
            seconds += count * unit
        }
        return isNegative ? -seconds : seconds
    }

    /// `,M10.5.0/3`
    mutating func change() -> ClockChange? {
        guard skip(","), let day = day(), let seconds = skip("/") ? seconds() : 7200 else { return nil }
        return ClockChange(day: day, seconds: seconds)
    }

    private mutating func day() -> ClockChange.Day? {
        if skip("J") { return number(1...365).map { .julian($0) } }
        guard skip("M") else { return number(0...365).map { .ordinal($0) } }
        guard let month = number(1...12), skip("."), let week = number(1...5), skip(".") else { return nil }
        return number(0...6).map { .weekday($0, week: week, month: month) }
    }

    private mutating func number(_ range: ClosedRange<Int>) -> Int? {
        let digits = take { UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 }
        return Int(String(decoding: digits, as: UTF8.self)).flatMap { range ~= $0 ? $0 : nil }
    }

    private mutating func skip(_ character: Unicode.Scalar) -> Bool {
        guard rest.first == UInt8(ascii: character) else { return false }
        rest.removeFirst()
        return true
    }

    private mutating func take(while matches: (UInt8) -> Bool) -> ArraySlice<UInt8> {
        let taken = rest.prefix(while: matches)
        rest.removeFirst(taken.count)
        return taken
    }
}
