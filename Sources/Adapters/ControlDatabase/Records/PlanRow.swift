internal import ControlPlane
import SQLDatabases

extension Plan: StoredRecord {
    static let table = RecordTable("plans", ["id", "name", "quota"])

    var values: [SQLValue] { [.text(id.text), .text(name), .text(StoredDocument.text(quota))] }

    init(from row: inout SQLRow) throws(SQLError) {
        try self.init(id: row.id(), name: row.text(), quota: row.document())
    }
}
