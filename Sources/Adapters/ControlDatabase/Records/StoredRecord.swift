internal import ControlPlane
import SQLDatabases

/// A record as a row: its table, columns and values, in the same order.
///
/// Rows of old versions stay readable: the migration that adds a column gives it a value in every row.
protocol StoredRecord: RowDecodable {
    static var table: RecordTable { get }

    /// Without the revision.
    var values: [SQLValue] { get }
    var version: Int64 { get set }

    /// The caller reads the revision, which follows.
    init(from row: inout SQLRow) throws(SQLError)
}

extension StoredRecord {
    init(row: SQLRow) throws(SQLError) {
        var row = row
        try self.init(from: &row)
        version = try row.integer()
    }
}

/// The statements of a table, built once, so that each connection prepares them only once.
struct RecordTable: Sendable {
    let name: String
    /// Parameters: the values, the revision. Returns a row, or none if the id exists.
    let insert: String
    /// Parameters: the values without the id, the revision, the id, the version to replace. Returns a row if that
    /// version was there.
    let replace: String
    let select: String

    /// - Parameter columns: the id first. Without the revision, which is the last column.
    init(_ name: String, _ columns: [String]) {
        self.name = name
        let all = (columns + ["revision"]).joined(separator: ", ")
        let places = (1...columns.count + 1).map { "$\($0)" }.joined(separator: ", ")
        insert = "INSERT INTO \(name) (\(all)) VALUES (\(places)) ON CONFLICT (id) DO NOTHING RETURNING id"
        let changes = (columns.dropFirst() + ["revision"]).enumerated().map { "\($1) = $\($0 + 1)" }
        let count = columns.count
        replace =
            "UPDATE \(name) SET \(changes.joined(separator: ", ")) WHERE id = $\(count + 1) AND revision = $\(count + 2)"
            + " RETURNING id"
        select = "SELECT \(all) FROM \(name)"
    }

    var one: String { "\(select) WHERE id = $1" }

    /// Parameters: the last id of the page before, limit.
    var page: String { "\(select) WHERE id > $1 ORDER BY id LIMIT $2" }

    /// Parameters: the owner, the last id of the page before, limit.
    func page(ofOwner column: String) -> String {
        "\(select) WHERE \(column) = $1 AND id > $2 ORDER BY id LIMIT $3"
    }

    /// Parameters: the last revision that is known, the last one to read.
    var changes: String { "\(select) WHERE revision > $1 AND revision <= $2 ORDER BY revision, id" }
}
