package import Leaderboards

/// A month of the calendar in UTC: `2026-11`.
package struct Month: Hashable, Comparable, Sendable, Codable, RawRepresentable, CustomStringConvertible {
    /// Months since January of the year 0.
    package let rawValue: Int

    package init(rawValue: Int) { self.rawValue = rawValue }

    /// - Parameter day: since 1970-01-01
    package init(day: Int) {
        let date = CivilDate(dayNumber: day)
        rawValue = date.year * 12 + date.month - 1
    }

    package init?(_ text: String) {
        guard let date = CivilDate(text + "-01"), 1970..<9999 ~= date.year else { return nil }
        self.init(day: date.dayNumber)
    }

    package var start: CivilDate { CivilDate(year: rawValue / 12, month: rawValue % 12 + 1, day: 1)! }
    package var days: ClosedRange<Int> { start.dayNumber...next.start.dayNumber - 1 }
    package var next: Month { Month(rawValue: rawValue + 1) }
    package var previous: Month { Month(rawValue: rawValue - 1) }

    /// When its statements are closed: 48 hours after its end.
    package var closesAt: Timestamp { Timestamp(day: next.start.dayNumber + 2) }

    package var description: String { String(start.description.prefix(7)) }
    package static func < (left: Month, right: Month) -> Bool { left.rawValue < right.rawValue }
}
