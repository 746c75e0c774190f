internal import ControlPlane
internal import Leaderboards
import SQLDatabases

extension KeyRecord: StoredRecord {
    static let table = RecordTable(
        "api_keys",
        [
            "id", "project", "name", "digest", "hint", "scopes", "leaderboards", "rate", "created_at", "expires_at",
            "revoked_at", "replaced_by",
        ])

    var values: [SQLValue] {
        [
            .text(id.text), .text(project.text), .text(name), .text(digest.hexadecimal), .text(hint),
            .integer(Int64(grant.scopes.rawValue)), StoredDocument.optionalText(grant.leaderboards),
            StoredDocument.optionalText(rate), .integer(createdAt.milliseconds), SQLValue(expiresAt?.milliseconds),
            SQLValue(revokedAt?.milliseconds), SQLValue(replacedBy?.text),
        ]
    }

    init(from row: inout SQLRow) throws(SQLError) {
        let id: KeyID = try row.id()
        try self.init(
            id: id, project: row.id(), name: row.text(), digest: row.digest(of: "key \(id)"), hint: row.text(),
            grant: KeyGrant(scopes: row.scopes(of: id), leaderboards: row.optionalDocument()),
            rate: row.optionalDocument(),
            createdAt: row.time(), expiresAt: row.optionalTime(), revokedAt: row.optionalTime(),
            replacedBy: row.optionalID())
    }
}
