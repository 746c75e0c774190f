internal import ControlPlane
internal import Leaderboards
import SQLDatabases

extension Project: StoredRecord {
    static let table = RecordTable(
        "projects", ["id", "tenant", "name", "environment", "settings", "deleted", "created_at"])

    var values: [SQLValue] {
        [
            .text(id.text), .text(tenant.text), .text(name), .text(environment.rawValue),
            .text(StoredDocument.text(settings)), SQLValue(isDeleted), .integer(createdAt.milliseconds),
        ]
    }

    init(from row: inout SQLRow) throws(SQLError) {
        try self.init(
            id: row.id(), tenant: row.id(), name: row.text(), environment: row.word(), settings: row.document(),
            isDeleted: row.flag(), createdAt: row.time())
    }
}
