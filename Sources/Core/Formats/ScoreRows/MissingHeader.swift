import Leaderboards

/// Tables that start with their first score.
package enum MissingHeader {
    /// Names the columns by position, from 1. The only text is the user and the only number the score, unless the options
    /// choose others. Nil if the row can't start a table.
    package static func names(startingWith row: [String], _ options: ImportOptions) -> [String]? {
        let filled = row.indices.filter { !row[$0].isEmpty }
        // The row may have been split at a decimal comma.
        let hasOtherCells = row.contains { $0.contains(where: ";\t".contains) && $0.utf8.contains(where: \.isDigit) }
        guard filled.count > 1, !hasOtherCells else { return nil }
        var names = row.indices.map { "\($0 + 1)" }
        let scores = filled.filter { isScore(row[$0]) }
        if options.scores.isEmpty, scores.count == 1 { names[scores[0]] = "score" }
        if options.user == nil, filled.count == scores.count + 1, let index = filled.first(where: { !isScore(row[$0]) })
        {
            names[index] = "user"
        }
        return names
    }

    /// A file of refused rows has a header, even if its source had none.
    package static func applies(to row: [String], _ options: ImportOptions) -> Bool {
        options.hasHeader == false && row.last != "error"
    }

    package static func isScore(_ text: String) -> Bool {
        let cell = Cell.text(text)
        return cell.number(.point) != nil || cell.number(.comma) != nil || cell.duration(in: .seconds) != nil
    }
}
