import Formats
import Foundation

/// The row with the names of a table's columns: the first that names a user and a score, or else the widest of the first rows.
struct Header {
    private(set) var names: [String] = []
    private(set) var number = 0
    private var (isCertain, isMissing) = (false, false)
    private var lastNumber = 0

    var summary: String { isMissing ? "scores from row \(number + 1)" : "names in row \(number)" }

    /// Whether a later row could be better.
    var isOpen: Bool { !isCertain && lastNumber < 30 }

    /// True if the row is the best so far.
    mutating func consider(_ row: [Cell], at number: Int, _ options: ImportOptions) -> Bool {
        guard !isCertain else { return false }
        let texts = row.map { $0.text.trimmingCharacters(in: .whitespacesAndNewlines) }
        lastNumber = number
        if MissingHeader.applies(to: texts, options) {
            guard let positions = MissingHeader.names(startingWith: texts, options) else { return false }
            (names, self.number, isCertain, isMissing) = (positions, number - 1, true, true)
            return true
        }
        isCertain = ColumnMap.missing(in: texts, options) == nil
        guard isCertain || texts.count(where: { !$0.isEmpty }) > names.count(where: { !$0.isEmpty }) else {
            return false
        }
        (names, self.number) = (texts, number)
        return true
    }
}
