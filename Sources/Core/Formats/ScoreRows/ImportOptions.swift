package import Leaderboards

/// What the person has said about a source. Everything else is found out, or refused as ambiguous.
package struct ImportOptions: Sendable {
    /// How the file arrives. An upload usually comes from a program, and nobody sees a preview of it.
    package enum Channel: Sendable {
        case command, dashboard, upload
    }

    /// The level of rows that name none.
    package enum Level: Hashable, Sendable {
        /// As `alps` or `track:alps`. All rows must be on it.
        case named(String)
        /// That of the row above, as merged cells are saved in CSV.
        case above
        /// They count on no level.
        case absent

        package init(_ text: String) { self = text == "above" ? .above : text == "none" ? .absent : .named(text) }
    }

    package var leaderboard: String?
    package var leaderboardColumn: String?
    package var user: String?
    /// The login whose namespace the users belong to, or `none`.
    package var login: String?
    package var hasHeader: Bool?
    package var clock: ClockFormat?
    package var scores: [String] = []
    package var time: String?
    package var dimensions: [String] = []
    package var level: Level?
    package var levelColumn: String?
    /// Whether to accept levels that look like a mistake.
    package var hasLiteralLevels = false
    /// The order of a new leaderboard's first column.
    package var lowestLeads: Bool?
    package var metadata: [String] = []
    package var encoding: String?
    package var sheet: String?
    package var decimalMark: DecimalMark?
    package var dateOrder: DateOrder?
    package var timeZone = TimeZoneRules.utc
    /// The unit of plain numbers: those in the file, and those in a leaderboard's column that has no unit.
    package var unit: DurationUnit?
    /// Columns to leave out.
    package var ignored: [String] = []
    /// Whether to accept users that look like a total, or like a spreadsheet's mistake.
    package var hasLiteralUsers = false
    /// For rows that don't name one.
    package var `operator`: SubmissionTerms.Override?
    /// The leaderboards that exist, by id.
    package var boards: [String: BoardShape] = [:]
    package var channel = Channel.command

    package init() {}

    /// The options that may combine columns.
    var splittable: [String] { [user, time].compactMap { $0 } + scores }

    /// Whether an option names an element of this JSON array, as `players.1.id` does.
    package func namesElement(of array: String) -> Bool {
        let names = (splittable + dimensions + metadata + [levelColumn ?? ""]).flatMap {
            $0.split(whereSeparator: "+|".contains)
        }
        return names.contains { $0.hasPrefix(array + ".") && $0.dropFirst(array.count + 1).first?.isNumber == true }
    }
}

package enum DurationUnit: String, Sendable, CaseIterable {
    case seconds, milliseconds
}

package enum DateOrder: String, Sendable, CaseIterable {
    case dayFirst = "day-first"
    case monthFirst = "month-first"
}
