package import Leaderboards

/// One value of a row, with what its file says about its type.
package enum Cell: Hashable, Sendable {
    /// As a person may have typed it.
    case text(String)
    /// In JSON's form.
    case number(String)
    /// A spreadsheet's number, which has 15 digits and may be a date: days after the given one, which counts from 1970.
    case serial(String, epoch: Int)
    /// A spreadsheet's date, which has no time zone.
    case date(String, local: Timestamp)
    /// The result of a formula that failed, such as `#N/A`.
    case error(String)

    package var text: String {
        switch self {
        case .text(let text), .number(let text), .serial(let text, _), .date(let text, _), .error(let text): text
        }
    }
}

extension [Cell] {
    /// Rows may end before their last columns.
    package subscript(cell index: Int) -> Cell { index < count ? self[index] : .text("") }

    /// Nil if there is no such column, or the cell is empty.
    func text(at index: Int?) -> String? {
        guard let index, index < count, !self[index].text.isEmpty else { return nil }
        return self[index].text
    }
}
