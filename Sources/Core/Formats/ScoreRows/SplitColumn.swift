import Leaderboards

/// A value in several columns. An option joins them as `minutes+seconds`, or takes the first with a value as `user|guest`.
///
/// The combined value replaces the first column's cell, so the rest of the reader sees an ordinary column.
package struct SplitColumn: Sendable {
    let columns: [Int]
    let isJoined: Bool
    /// Of each column, if they are the parts of a duration.
    let units: [TimeUnit]?

    /// Nil unless all parts are different columns, and the whole isn't one.
    init?(_ name: String, in headings: Headings) {
        isJoined = !name.contains("|")
        let parts = name.split(separator: isJoined ? "+" : "|")
        guard parts.count > 1, !headings.has(name) else { return nil }
        columns = parts.compactMap { headings.matches(String($0)).first }
        guard Set(columns).count == parts.count else { return nil }
        let units = columns.compactMap { HeadingUnit(headings.names[$0]).unit }
        self.units = isJoined && units.count == parts.count ? units : nil
    }

    func cell(in row: [Cell]) -> Cell {
        let cells = columns.map { row[cell: $0] }
        guard isJoined else { return cells.first { !$0.text.isEmpty } ?? .text("") }
        let texts = cells.enumerated().filter { !$1.text.isEmpty }.map { index, cell -> String in
            if case .date(let local) = cell.kind { return "\(CivilTime(local).date)" }
            return cell.text + (units?[index].rawValue ?? "")
        }
        return .text(texts.joined(separator: " "))
    }

    /// The combinations that these headings suggest.
    package static func usual(in names: [String]) -> [String] {
        let headings = Headings(names, ignoring: [])
        let pairs = [
            "first name+last name", "first name+surname", "first+last", "date+time", "user id|guest", "user|guest",
            "run.players.1.id|run.players.1.name",
        ]
        let found = pairs.compactMap { Self($0, in: headings) }.map { split in
            split.columns.map { names[$0] }.joined(separator: split.isJoined ? "+" : "|")
        }
        let parts = headings.durationParts.map { names[$0] }
        return found + (parts.isEmpty ? [] : [parts.joined(separator: "+")])
    }
}
