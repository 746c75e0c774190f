/// A table whose rows are merged with those that have the same key.
package struct MergedTable: Sendable {
    /// What becomes of a stored value.
    package enum Merge: Sendable { case replaced, added, greatest }

    private let head: String
    private let tail: String

    /// Rows have the columns of the key, then the others.
    package init(_ name: String, key: [String], _ others: KeyValuePairs<String, Merge>) {
        let changes = others.map { column, merge in
            let (old, new) = ("\(name).\(column)", "excluded.\(column)")
            return switch merge {
            case .replaced: "\(column) = \(new)"
            case .added: "\(column) = \(old) + \(new)"
            case .greatest: "\(column) = CASE WHEN \(new) > \(old) THEN \(new) ELSE \(old) END"
            }
        }
        head = "INSERT INTO \(name) (\((key + others.map(\.key)).joined(separator: ", "))) VALUES "
        tail = " ON CONFLICT (\(key.joined(separator: ", "))) DO UPDATE SET " + changes.joined(separator: ", ")
    }

    /// Precondition: no two rows have the same key.
    package func merge(_ rows: [[SQLValue]], _ connection: any SQLConnection) throws(SQLError) {
        try connection.run(each: rows) { statement(for: $0) }
    }

    package func statement(for places: String) -> String { head + places + tail }
}
