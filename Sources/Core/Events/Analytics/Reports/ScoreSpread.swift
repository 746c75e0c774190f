package import Formats
package import Leaderboards

/// The scores that it took on a day to be among the best of a leaderboard's all-time ranking, in its first column.
package struct ScoreSpread: Hashable, Sendable {
    /// Stored spreads have them in this order.
    package static let percents = [1, 5, 10, 25, 50, 75, 90, 100]

    package var day: Int
    package var entryCount: Int
    /// One for each of `percents`.
    package var scores: [Column.Value]

    /// Nil unless there is a score for each of `percents`.
    package init?(day: Int, entryCount: Int, scores: [Column.Value]) {
        guard scores.count == Self.percents.count else { return nil }
        self.day = day
        self.entryCount = entryCount
        self.scores = scores
    }
}

extension Sheet {
    package init(_ spreads: [ScoreSpread]) {
        self.init(
            ["day", "entries"] + ScoreSpread.percents.map { "top_\($0)" },
            rows: spreads.map { [JSONValue.day($0.day), .integer($0.entryCount)] + $0.scores.map(\.cell) })
    }
}

extension Column.Value {
    fileprivate var cell: JSONValue {
        switch self {
        case .integer(let number): .integer(number)
        case .decimal(let number):
            Int64(exactly: number).map { .integer($0) } ?? (number.isFinite ? .decimal(number) : .null)
        }
    }
}
