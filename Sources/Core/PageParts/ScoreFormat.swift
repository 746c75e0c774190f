package import Leaderboards

/// How the scores of one list are written: with as few decimals as tell the different ones apart.
///
/// Each column has its own number of decimals. board.js follows the same rules for rows that arrive later.
/// If a column has a format or a unit, scores are instead written as in the API's `display`.
package struct ScoreFormat: Sendable {
    private let decimals: [Int]
    /// A column with fixed decimals shows all of them, or none if its values are all whole.
    private let fixedDecimals: [Int?]
    /// Empty unless a column has a format or a unit.
    private let formatters: [ValueFormatter]

    package init(_ scores: [Score], of definition: LeaderboardDefinition? = nil) {
        let columns = definition?.columns ?? []
        formatters =
            definition?.notations.isEmpty == false
            ? columns.indices.compactMap { definition?.formatter(column: $0) } : []
        fixedDecimals = columns.indices.map { column in
            let values = scores.filter { column < $0.count }.map { $0.value(column).double }
            // A closed season may date from before the column had fixed decimals.
            let areRounded = values.allSatisfy { columns[column].fixedPoint?.rounded($0) == $0 }
            return areRounded && values.contains { $0 != $0.rounded() } ? columns[column].decimals : nil
        }
        decimals = (0..<(scores.map(\.count).max() ?? 0)).map { column in
            Numerals.decimals(toTellApart: scores.filter { column < $0.count }.map { $0.value(column).double })
        }
    }

    /// Tells board.js the fixed decimals of a live table. Nil if there are none.
    package static func attribute(for columns: [Column]) -> HTML? {
        if columns.allSatisfy({ $0.decimals == nil }) { return nil }
        let list = columns.map { String($0.decimals ?? 0) }.joined(separator: ",")
        return " data-decimals=\"\(list)\""
    }

    /// All columns: `61.2341 · 7`
    package func text(_ score: Score) -> String {
        (0..<score.count).map { text(score, column: $0) }.joined(separator: " · ")
    }

    package func text(_ score: Score, column: Int) -> String {
        if column < formatters.count { return formatters[column].text(score.value(column)) }
        if column < fixedDecimals.count, let count = fixedDecimals[column],
            let text = Numerals.fixed(score.value(column).double, decimals: count)
        {
            return text
        }
        return Numerals.number(score.value(column), decimals: column < decimals.count ? decimals[column] : 0)
    }
}
