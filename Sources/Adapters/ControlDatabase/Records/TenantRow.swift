internal import ControlPlane
internal import Leaderboards
import SQLDatabases

extension Tenant: StoredRecord {
    static let table = RecordTable("tenants", ["id", "name", "plan", "status", "created_at", "allows_scripts"])

    var values: [SQLValue] {
        [
            .text(id.text), .text(name), .text(plan.text), .text(status.rawValue), .integer(createdAt.milliseconds),
            SQLValue(allowsScripts),
        ]
    }

    init(from row: inout SQLRow) throws(SQLError) {
        try self.init(id: row.id(), name: row.text(), plan: row.id(), status: row.word(), createdAt: row.time())
        // Null in rows that an older version inserted.
        if let flag = try row.optionalInteger() { allowsScripts = flag != 0 }
    }
}
