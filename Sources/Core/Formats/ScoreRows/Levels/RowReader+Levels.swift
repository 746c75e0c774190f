/// The levels of rows.
extension RowReader {
    /// The run dimensions of a leaderboard, or those that it needs if it is new.
    package func levelDimensions(of id: String) -> [String] { (try? map(of: id))?.levels.dimensions ?? [] }

    /// Gives an empty level cell the last value above it, if the options ask for that. Call it for each row in order.
    ///
    /// - Parameter above: by column. Empty at the start of a pass.
    package func filled(_ cells: [Cell], above: inout [Int: Cell]) -> [Cell] {
        guard options.level == .above, !isFiller(cells),
            let map = try? map(of: options.leaderboard ?? namedBoard(cells))
        else { return cells }
        let columns = map.levels.columns.map(\.index)
        for index in columns where cells.text(at: index) != nil { above[index] = cells[index] }
        // A level alone in its row is a heading for the next ones.
        if cells.indices.allSatisfy({ columns.contains($0) || cells[$0].text.isEmpty }) { return [] }
        return (0..<max(cells.count, headings.names.count)).map { index in
            (columns.contains(index) ? above[index] : nil) ?? cells[cell: index]
        }
    }

    func readLevels(_ row: [Cell], _ map: ColumnMap, into score: inout ScoreRow) throws(ImportProblem) {
        let levels = map.levels.levels(of: row)
        if let name = map.levels.needed.first, !levels.contains(where: { map.levels.needed.contains($0.dimension) }) {
            let advice: ImportProblem = options.level == .above ? ImportProblem("No row above has one.") : .fillLevels
            throw advice.prefixed("The row has no \(name). ")
        }
        if let fixed = map.levels.fixed {
            if let other = levels.first(where: { $0.dimension == fixed.dimension && $0 != fixed }) {
                throw ImportProblem(
                    "It is on another level, \(quoted(other.value)). To put all rows on \(quoted(fixed.value)), ignore that column."
                )
            }
            if !score.dimensions.contains(where: { $0.name == fixed.dimension }) {
                score.dimensions.append((fixed.dimension, fixed.value))
            }
        }
        if !options.hasLiteralLevels { try check(levels, in: row, map, of: score.leaderboard) }
        score.levels = levels
    }

    private func check(_ levels: [RowLevel], in row: [Cell], _ map: ColumnMap, of board: String) throws(ImportProblem) {
        for column in map.levels.columns {
            guard case .date = row[cell: column.index].kind else { continue }
            throw ImportProblem.keepLevel.prefixed(
                "The \(column.name) is a spreadsheet's date, as a typed 1-2 becomes. Format the column as text. ")
        }
        for level in levels {
            if let doubt = findings.levels.doubt(about: level, of: board) {
                throw ImportProblem.keepLevel.prefixed("The \(level.dimension) \(quoted(level.value)) \(doubt). ")
            }
            if options.channel == .upload { findings.levels.trust(level, of: board) }
        }
    }
}
