/// Rows with named columns: objects for programs, and CSV for spreadsheets.
package struct Sheet: Hashable, Sendable {
    package let columns: [String]
    /// Each has a value for every column.
    package let rows: [[JSONValue]]

    package init(_ columns: [String], rows: [[JSONValue]]) {
        precondition(rows.allSatisfy { $0.count == columns.count })
        self.columns = columns
        self.rows = rows
    }

    package var json: JSONValue { .array(rows.map { row in .object(zip(columns, row).map { .init($0, $1) }) }) }

    /// After RFC 4180. Null is an empty cell.
    package var csv: String {
        ([columns.map(JSONValue.string)] + rows).map(Self.line).joined()
    }

    package static func line(_ row: [JSONValue]) -> String { row.map(cell).joined(separator: ",") + "\r\n" }

    private static func cell(_ value: JSONValue) -> String {
        switch value {
        case .null: ""
        case .string(let text): TableCell.text(text)
        default: TableCell.quoted(value.description)
        }
    }
}
