package import Leaderboards

/// One value of a row, with what its file says about its type.
package struct Cell: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// As a person may have typed it.
        case text
        /// In JSON's form.
        case number
        /// A spreadsheet's number, which has 15 digits and may be a date: days after the given one, which counts from 1970.
        case serial(epoch: Int)
        /// A spreadsheet's date, which has no time zone.
        case date(local: Timestamp)
        /// The result of a formula that failed, such as `#N/A`.
        case error
    }

    package let text: String
    package let kind: Kind

    package static func text(_ text: String) -> Cell { Cell(text: text, kind: .text) }
    package static func number(_ text: String) -> Cell { Cell(text: text, kind: .number) }
    package static func serial(_ text: String, epoch: Int) -> Cell { Cell(text: text, kind: .serial(epoch: epoch)) }
    package static func date(_ text: String, local: Timestamp) -> Cell { Cell(text: text, kind: .date(local: local)) }
    package static func error(_ text: String) -> Cell { Cell(text: text, kind: .error) }
}

extension [Cell] {
    /// Rows may end before their last columns.
    package subscript(cell index: Int) -> Cell { index < count ? self[index] : .text("") }

    /// Nil if there is no such column, or the cell is empty.
    @inline(__always)
    func text(at index: Int?) -> String? {
        guard let index, index < count, !self[index].text.isEmpty else { return nil }
        return self[index].text
    }
}
