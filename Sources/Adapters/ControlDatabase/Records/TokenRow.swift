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
        let id = TokenID(unchecked: try row.text())
        let member = MemberID(unchecked: try row.text())
        let name = try row.text()
        guard let digest = KeyDigest(hexadecimal: try row.text()) else {
            throw .failed("the stored digest of token \(id) is invalid")
        }
        let hint = try row.text()
        let createdAt = Timestamp(milliseconds: try row.integer())
        let expiresAt = try row.optionalInteger().map(Timestamp.init(milliseconds:))
        let revokedAt = try row.optionalInteger().map(Timestamp.init(milliseconds:))
        let replacedBy = try row.optionalText().map(TokenID.init(unchecked:))
        self.init(
            id: id, member: member, name: name, digest: digest, hint: hint, createdAt: createdAt, expiresAt: expiresAt,
            revokedAt: revokedAt, replacedBy: replacedBy)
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
