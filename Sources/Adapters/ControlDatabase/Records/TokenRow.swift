internal import ControlPlane
internal import Leaderboards
import SQLDatabases

extension TokenRecord: StoredRecord {
    static let table = RecordTable(
        "member_tokens",
        [
            "id", "member", "name", "digest", "hint", "created_at", "expires_at", "revoked_at", "replaced_by",
            "creator", "sponsors",
        ])

    var values: [SQLValue] {
        [
            .text(id.text), .text(member.text), .text(name), .text(digest.hexadecimal), .text(hint),
            .integer(createdAt.milliseconds), SQLValue(expiresAt?.milliseconds), SQLValue(revokedAt?.milliseconds),
            SQLValue(replacedBy?.text), SQLValue(creator), SQLValue(members: sponsors),
        ]
    }

    init(from row: inout SQLRow) throws(SQLError) {
        let id: TokenID = try row.id()
        try self.init(
            id: id, member: row.id(), name: row.text(), digest: row.digest(of: "token \(id)"), hint: row.text(),
            createdAt: row.time(), expiresAt: row.optionalTime(), revokedAt: row.optionalTime(),
            replacedBy: row.optionalID())
        creator = try row.optionalText()
        sponsors = try row.members()
    }
}

// A list of members is stored as their ids with spaces between them.
extension SQLValue {
    init(members: [MemberID]) { self = .text(members.map(\.text).joined(separator: " ")) }
}

extension SQLRow {
    mutating func members() throws(SQLError) -> [MemberID] {
        (try optionalText() ?? "").split(separator: " ").map { MemberID(unchecked: String($0)) }
    }
}
