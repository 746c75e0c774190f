import AdminUseCases
import Formats
import UseCases

/// The parameters and answers of routes that report on days.
extension Exchange {
    /// More than a year, so that a day can be compared with the same day of last year.
    private static let dayCountMax = 400

    /// The days that `from`, `to` and `days` name.
    func days(until today: Int? = nil, usualCount: Int = 30) throws -> ClosedRange<Int> {
        let (from, count) = (try day(.from), try integer(.days, in: 1...Self.dayCountMax))
        guard from == nil || count == nil else {
            throw AdminProblem(.invalidParameter, at: "days", "Give from or days, not both.")
        }
        let last = try day(.to) ?? today ?? administration.today
        let first = from ?? last - (count ?? usualCount) + 1
        guard first <= last, last - first < Self.dayCountMax else {
            throw AdminProblem(.invalidParameter, at: "from", "The range must have 1 to \(Self.dayCountMax) days.")
        }
        return first...last
    }

    /// The first of `words` if the parameter is missing.
    func word(_ parameter: AdminParameter, of words: [String]) throws -> String {
        try value(parameter, "One of \(words.joined(separator: ", ")) is allowed.") { words.contains($0) ? $0 : nil }
            ?? words[0]
    }

    /// CSV if `format` says so. Otherwise the object `head`, with the rows as its `items`.
    func answer(_ sheet: Sheet, _ head: JSONValue) throws -> AdminAnswer {
        if try word(.format, of: ["json", "csv"]) == "csv" {
            return AdminAnswer(Array(sheet.csv.utf8), type: "text/csv; charset=utf-8")
        }
        return AdminAnswer(head.merged(with: ["items": sheet.json]))
    }
}
