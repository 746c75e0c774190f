/// A date and a time of day, to the millisecond, without a time zone.
///
/// Interpreted as UTC, it corresponds to exactly one `Timestamp` (`init(_:)`, `asUTC`). For other time zones,
/// `TimeZoneRules` does the conversion.
package struct CivilTime: Hashable, Sendable {
    package let date: CivilDate
    package let hour: Int
    package let minute: Int
    package let second: Int
    package let millisecond: Int

    /// Nil unless the date exists, its year is 1 to 9999, and the time is 00:00:00.000 to 23:59:59.999.
    package init?(
        year: Int, month: Int, day: Int, hour: Int = 0, minute: Int = 0, second: Int = 0, millisecond: Int = 0
    ) {
        guard let date = CivilDate(year: year, month: month, day: day),
            (0..<24).contains(hour), (0..<60).contains(minute), (0..<60).contains(second),
            (0..<1000).contains(millisecond)
        else { return nil }
        self.date = date
        self.hour = hour
        self.minute = minute
        self.second = second
        self.millisecond = millisecond
    }

    package init(_ date: CivilDate, at time: TimeOfDay = .midnight) {
        self.date = date
        hour = time.hour
        minute = time.minute
        second = 0
        millisecond = 0
    }

    /// The date and time in UTC.
    package init(_ timestamp: Timestamp) {
        let dayNumber = flooredQuotient(timestamp.milliseconds, Self.millisecondsPerDay)
        // From 0 up to 86,400,000. Subtracting the product instead could overflow near Int64.min.
        let sinceMidnight = Int(flooredRemainder(timestamp.milliseconds, Self.millisecondsPerDay))
        date = CivilDate(dayNumber: Int(dayNumber))
        hour = sinceMidnight / 3_600_000
        minute = sinceMidnight / 60_000 % 60
        second = sinceMidnight / 1000 % 60
        millisecond = sinceMidnight % 1000
    }

    /// The timestamp of this date and time in UTC.
    package var asUTC: Timestamp {
        let seconds = (hour * 60 + minute) * 60 + second
        return Timestamp(
            milliseconds: Int64(date.dayNumber) * Self.millisecondsPerDay + Int64(seconds * 1000 + millisecond))
    }

    static let millisecondsPerDay: Int64 = 86_400_000
}

extension CivilTime {
    package var year: Int { date.year }
    package var month: Int { date.month }
    package var day: Int { date.day }
    package var weekday: Weekday { date.weekday }

    /// Without seconds and milliseconds.
    package var timeOfDay: TimeOfDay { TimeOfDay(existingHour: hour, minute: minute) }
}

extension CivilTime: Comparable {
    package static func < (left: CivilTime, right: CivilTime) -> Bool {
        if left.date != right.date { return left.date < right.date }
        return (left.hour, left.minute, left.second, left.millisecond)
            < (right.hour, right.minute, right.second, right.millisecond)
    }
}

/// A time of day in minutes, such as `04:00`.
package struct TimeOfDay: Hashable, Sendable {
    package let hour: Int
    package let minute: Int

    /// Nil unless 00:00 to 23:59.
    package init?(hour: Int, minute: Int) {
        guard (0..<24).contains(hour), (0..<60).contains(minute) else { return nil }
        self.init(existingHour: hour, minute: minute)
    }

    init(existingHour hour: Int, minute: Int) {
        self.hour = hour
        self.minute = minute
    }

    package static let midnight = TimeOfDay(existingHour: 0, minute: 0)
}

extension TimeOfDay: Comparable {
    package static func < (left: TimeOfDay, right: TimeOfDay) -> Bool {
        (left.hour, left.minute) < (right.hour, right.minute)
    }
}

extension TimeOfDay: CustomStringConvertible {
    package var description: String { "\(zeroPadded(hour, 2)):\(zeroPadded(minute, 2))" }

    /// Parses exactly the format `04:00`.
    package init?(_ text: String) {
        guard let time = DigitReader.parse(text, { $0.timeOfDay() }) else { return nil }
        self = time
    }
}
