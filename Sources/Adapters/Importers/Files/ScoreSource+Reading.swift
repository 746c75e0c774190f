package import Formats
import Leaderboards

extension RowReader {
    /// Surveys a whole source.
    package init(_ source: any ScoreSource, _ options: ImportOptions, usualBoard: String) throws {
        var options = options
        if !source.hasTexts { options.hasLiteralUsers = true }
        self.init(names: source.names, options, usualBoard: usualBoard, prefersPoints: source.prefersPoints)
        try checkColumns()
        if source.hasTexts { try source.forEachRow { _, row in try survey(row) } }
    }
}

extension ScoreSource {
    /// The leaderboards that the rows name, sorted.
    package func leaderboards() throws -> [String] {
        guard let column = ColumnMap.leaderboard(in: names) else { return [] }
        var ids: Set<String> = []
        try forEachRow { _, row in
            if LeaderboardDefinition.isID(row[cell: column].text.utf8) { ids.insert(row[cell: column].text) }
        }
        return ids.sorted()
    }
}
