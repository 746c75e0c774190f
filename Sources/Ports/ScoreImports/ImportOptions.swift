package import Leaderboards
package import Sheets

/// What the person has said about a source. Everything else is found out, or refused as ambiguous.
package struct ImportOptions: Sendable {
    package var leaderboard: String?
    package var user: String?
    package var scores: [String] = []
    package var time: String?
    package var dimensions: [String] = []
    package var metadata: [String] = []
    package var encoding: String?
    package var sheet: String?
    package var decimalMark: DecimalMark?
    package var dateOrder: DateOrder?
    package var timeZone = TimeZoneRules.utc
    /// By leaderboard, the columns that take `1:23.456` in seconds. Others take it in milliseconds.
    package var columnsInSeconds: [String: Set<Int>] = [:]

    package init() {}
}

package enum DateOrder: String, Sendable, CaseIterable {
    case dayFirst = "day-first"
    case monthFirst = "month-first"
}
