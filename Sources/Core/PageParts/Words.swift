package import Leaderboards

/// Numbers and times as people read them, in English.
package enum Words {
    /// 1,204
    package static func number(_ number: Int) -> String { Numerals.number(number) }

    /// 1.9 GiB
    package static func size(_ bytes: Int) -> String {
        var (size, units) = (Double(bytes), ["B", "KiB", "MiB", "GiB", "TiB"][...])
        // From here on it would be rounded to 1024.
        while size >= 1023.95, units.count > 1 {
            size /= 1024
            units.removeFirst()
        }
        let tenths = Int((size * 10).rounded())
        return tenths.isMultiple(of: 10) || tenths >= 1000
            ? "\(number(tenths / 10)) \(units[units.startIndex])"
            : "\(tenths / 10).\(tenths % 10) \(units[units.startIndex])"
    }

    /// As programs write it.
    package static func plain(_ value: Column.Value) -> String {
        switch value {
        case .integer(let number): String(number)
        case .decimal(let number):
            number == number.rounded() && number.magnitude < 0x1p53 ? String(Int64(number)) : String(number)
        }
    }

    /// 1st
    package static func ordinal(_ number: Int) -> String {
        let ending =
            switch (number % 100, number % 10) {
            case (11...13, _): "th"
            case (_, 1): "st"
            case (_, 2): "nd"
            case (_, 3): "rd"
            default: "th"
            }
        return self.number(number) + ending
    }

    package static func count(_ number: Int, _ one: String, _ many: String? = nil) -> String {
        "\(self.number(number)) \(number == 1 ? one : many ?? one + "s")"
    }

    /// One, two … as a sentence begins with it.
    package static func first(_ number: Int) -> String {
        let words = ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine", "Ten"]
        return words.indices.contains(number) ? words[number] : self.number(number)
    }

    // MARK: Times

    private static let units = [("day", "d", 86_400), ("hour", "h", 3600), ("minute", "min", 60), ("second", "s", 1)]

    /// 3 days 15 hours
    package static func span(_ seconds: Int) -> String {
        let parts = self.parts(of: seconds).map { count($0.count, $0.name) }
        return parts.isEmpty ? "a moment" : parts.joined(separator: " ")
    }

    /// 3 d 15 h
    package static func shortSpan(_ seconds: Int) -> String {
        let parts = self.parts(of: seconds).map { "\($0.count) \($0.short)" }
        return parts.isEmpty ? "now" : parts.joined(separator: " ")
    }

    private static func parts(of seconds: Int) -> [(count: Int, name: String, short: String)] {
        guard let first = units.firstIndex(where: { seconds >= $0.2 }) else { return [] }
        var (rest, parts) = (seconds, [(count: Int, name: String, short: String)]())
        for (name, short, size) in units[first..<min(first + 2, units.count)] {
            if rest >= size { parts.append((rest / size, name, short)) }
            rest %= size
        }
        return parts
    }

    package static func seconds(from start: Timestamp, to end: Timestamp) -> Int {
        Int(max(0, end.milliseconds - start.milliseconds) / 1000)
    }

    /// 22 min, for what happened; a date after a week.
    package static func ago(_ time: Timestamp, _ now: Timestamp) -> String {
        let seconds = seconds(from: time, to: now)
        switch seconds {
        case ..<60: return "just now"
        case ..<3600: return "\(seconds / 60) min"
        case ..<86_400: return "\(seconds / 3600) h"
        case ..<604_800: return count(seconds / 86_400, "day")
        default: return date(time)
        }
    }

    /// 08:14
    package static func clock(_ time: Timestamp) -> String {
        let time = CivilTime(time)
        return "\(zeroPadded(time.hour, 2)):\(zeroPadded(time.minute, 2))"
    }

    /// 19 November 2026
    package static func date(_ time: Timestamp) -> String {
        let date = CivilTime(time).date
        return "\(date.day) \(months[date.month - 1]) \(date.year)"
    }

    /// Thursday, 19 November
    package static func day(_ time: Timestamp) -> String {
        let date = CivilTime(time).date
        return "\(name(date.weekday)), \(date.day) \(months[date.month - 1])"
    }

    /// 19 Nov
    package static func shortDay(_ time: Timestamp) -> String {
        let date = CivilTime(time).date
        return "\(date.day) \(months[date.month - 1].prefix(3))"
    }

    /// 08:14 today, else the day.
    package static func whenShort(_ time: Timestamp, _ now: Timestamp) -> String {
        time.day == now.day ? clock(time) : shortDay(time)
    }

    /// As a sentence has it: at 08:14, yesterday at 08:14, on 19 November 2026.
    package static func whenPast(_ time: Timestamp, _ now: Timestamp) -> String {
        switch now.day - time.day {
        case 0: "at \(clock(time))"
        case 1: "yesterday at \(clock(time))"
        default: "on \(date(time))"
        }
    }

    package static func name(_ weekday: Weekday) -> String {
        weekday.name.prefix(1).uppercased() + weekday.name.dropFirst()
    }

    package static func month(_ number: Int) -> String { months[number - 1] }

    private static let months = [
        "January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November",
        "December",
    ]
}
