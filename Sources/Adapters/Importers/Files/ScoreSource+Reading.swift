package import Formats
import Leaderboards

extension RowReader {
    private struct Stop: Error {}

    convenience init(_ source: any ScoreSource, _ options: ImportOptions, usualBoard: String) throws {
        var options = options
        if !source.hasTexts { options.hasLiteralUsers = true }
        if source.hasOwnNames { options.hasHeader = false }
        self.init(names: source.names, options, usualBoard: usualBoard, prefersPoints: source.prefersPoints)
        try checkColumns()
    }

    /// The rows as they are surveyed and read.
    func forEachRow(of source: any ScoreSource, _ body: (_ number: Int, [Cell]) throws -> Void) throws {
        var above: [Int: Cell] = [:]
        try source.forEachRow { number, cells in try body(number, filled(cells, above: &above)) }
    }

    func survey(_ source: any ScoreSource, through lastRow: Int = .max) throws {
        guard source.hasTexts else { return }
        do {
            try forEachRow(of: source) { number, row in
                guard number <= lastRow else { throw Stop() }
                try survey(row)
            }
        } catch is Stop {}
    }
}

extension ScoreSource {
    /// The leaderboards that the rows name, sorted.
    package func leaderboards(_ options: ImportOptions) throws -> [String] {
        guard let column = ColumnMap.leaderboard(in: names, options) else { return [] }
        var ids: Set<String> = []
        try forEachRow { _, row in
            if LeaderboardDefinition.isID(row[cell: column].text.utf8) { ids.insert(row[cell: column].text) }
        }
        return ids.sorted()
    }
}
