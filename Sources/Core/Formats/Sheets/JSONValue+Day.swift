import Leaderboards

extension JSONValue {
    /// `2026-11-23`, from the days since 1970-01-01.
    package static func day(_ number: Int) -> JSONValue { .string(CivilDate(dayNumber: number).description) }
}
