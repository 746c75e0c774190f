import Formats

/// A column of a table: its title, and the text for each record.
struct Column<Record>: Sendable {
    var title: String
    var text: @Sendable (Record) -> String

    init<Value: Cell>(_ title: String, _ value: @escaping @Sendable (Record) -> Value) {
        self.title = title
        text = { value($0).cell }
    }
}

/// A column of a table of JSON objects. A string literal shows the member of that name.
typealias JSONColumn = Column<JSONValue>

extension Column: ExpressibleByStringLiteral, ExpressibleByExtendedGraphemeClusterLiteral,
    ExpressibleByUnicodeScalarLiteral
where Record == JSONValue {
    init(stringLiteral name: String) { self.init(member: name) }

    /// A score with several columns is in `scores`.
    init(member name: String) {
        self.init(name) { name == "score" && $0[field: name] == .null ? $0[field: "scores"] : $0[field: name] }
    }
}

/// Aligned columns with titles, two spaces apart.
struct Table<Record> {
    var columns: [Column<Record>]
    var items: [Record]

    var text: String {
        let titles = columns.map { $0.title.uppercased().replacing("_", with: " ") }
        let rows = [titles] + items.map { item in columns.map { Output.printable($0.text(item)) } }
        let widths = columns.indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
        return rows.map { row in
            let cells = row.indices.map { $0 == row.count - 1 ? row[$0] : Table.padded(row[$0], to: widths[$0]) }
            return cells.joined(separator: "  ")
        }.joined(separator: "\n")
    }

    /// One line for each field of a record.
    static func lines(of record: Record, _ fields: [Column<Record>]) -> String {
        let titles = fields.map { $0.title.replacing("_", with: " ") + ":" }
        let width = titles.map(\.count).max() ?? 0
        return zip(titles, fields).map { title, field in
            "\(padded(title, to: width))  \(Output.printable(field.text(record)))"
        }.joined(separator: "\n")
    }

    private static func padded(_ text: String, to width: Int) -> String {
        text + String(repeating: " ", count: max(0, width - text.count))
    }
}
