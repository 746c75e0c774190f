internal import ControlPlane
internal import Leaderboards
import SQLDatabases

extension Member: StoredRecord {
    static let table = RecordTable(
        "members", ["id", "tenant", "email", "email_key", "role", "removed", "created_at"])

    var values: [SQLValue] {
        [
            .text(id.text), .text(tenant.text), .text(email),
            // For comparisons. Lower-cased here, since databases differ in how they do it.
            .text(email.lowercased()),
            .text(role.rawValue), SQLValue(isRemoved), .integer(createdAt.milliseconds),
        ]
    }

    init(from row: inout SQLRow) throws(SQLError) {
        let (id, tenant, email, _): (MemberID, TenantID, String, String) = try (
            row.id(), row.id(), row.text(), row.text()
        )
        try self.init(
            id: id, tenant: tenant, email: email, role: row.word(), isRemoved: row.flag(), createdAt: row.time())
    }
}
