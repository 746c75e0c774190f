import Formats
import Leaderboards

/// The parameters of an upload in `text/csv`.
extension ImportOptions {
    static let parameters: [Parameter] = [
        .leaderboard, .decimal, .dates, .timeZone, .unit, .userColumn, .scoreColumn, .atColumn, .ignore, .literalUsers,
        .leaderboardColumn, .header, .clock, .login, .level, .levelColumn, .literalLevels,
    ]

    init(_ query: Query) throws(Problem) {
        self.init()
        channel = .upload
        (leaderboard, user, time) = (query[.leaderboard], query[.userColumn], query[.atColumn])
        (scores, ignored) = (query.columnNames(.scoreColumn), query.columnNames(.ignore))
        decimalMark = try query.option(.decimal)
        dateOrder = try query.option(.dates)
        unit = try query.option(.unit)
        clock = try query.option(.clock)
        (leaderboardColumn, login) = (query[.leaderboardColumn], query[.login])
        if query[.header] != nil { hasHeader = try query.flag(.header) }
        hasLiteralUsers = try query.flag(.literalUsers)
        (level, levelColumn) = (query[.level].map(ImportOptions.Level.init), query[.levelColumn])
        hasLiteralLevels = try query.flag(.literalLevels)
        guard let zone = TimeZoneRules(id: query[.timeZone] ?? "UTC") else {
            throw Problem(invalid: .timeZone, "It must be a time zone such as Europe/Oslo.")
        }
        timeZone = zone
    }
}

extension Query {
    fileprivate func columnNames(_ parameter: Parameter) -> [String] {
        self[parameter]?.split(separator: ",").map(String.init) ?? []
    }

    func option<Value: CaseIterable & RawRepresentable<String>>(_ parameter: Parameter) throws(Problem) -> Value? {
        guard let text = self[parameter] else { return nil }
        if let value = Value(rawValue: text) { return value }
        let names = Value.allCases.map(\.rawValue).joined(separator: " or ")
        throw Problem(invalid: parameter, "It must be \(names).")
    }
}
