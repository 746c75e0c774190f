package import Formats
import Leaderboards

extension RowReader {
    private struct Stop: Error {}

    convenience init(_ source: any ScoreSource, _ options: ImportOptions, usualBoard: String) throws {
        var options = options
        if !source.hasTexts { options.hasLiteralUsers = true }
        self.init(names: source.names, options, usualBoard: usualBoard, prefersPoints: source.prefersPoints)
        try checkColumns()
    }

    func survey(_ source: any ScoreSource, through lastRow: Int = .max) throws {
        guard source.hasTexts else { return }
        do {
            try source.forEachRow { number, row in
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
