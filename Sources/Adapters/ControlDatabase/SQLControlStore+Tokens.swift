package import ControlPlane
package import Leaderboards
import SQLDatabases

extension SQLControlStore {
    package func token(_ id: TokenID) async throws(ControlError) -> TokenRecord? {
        try await tokens(TokenRecord.table.one, .text(id.text)).first
    }

    package func token(with digest: KeyDigest) async throws(ControlError) -> TokenRecord? {
        try await tokens(Self.tokenOfDigest, .text(digest.hexadecimal)).first
    }

    package func tokens(
        of member: MemberID, after id: TokenID?, limit: Int
    ) async throws(ControlError) -> [TokenRecord] {
        try await tokens(Self.tokensOfMember, .text(member.text), .text(id?.text ?? ""), .count(limit))
    }

    package func sponsoredTokens(in tenant: TenantID, at now: Timestamp) async throws(ControlError) -> [TokenRecord] {
        try await tokens(Self.sponsoredTokensOfTenant, .text(tenant.text), .integer(now.milliseconds))
    }

    private static let tokensOfMember = TokenRecord.table.page(ofOwner: "member")
    private static let tokenOfDigest = "\(TokenRecord.table.select) WHERE digest = $1"
    private static let sponsoredTokensOfTenant = """
        \(TokenRecord.table.select) WHERE member IN (SELECT id FROM members WHERE tenant = $1) AND sponsors <> ''
        AND (revoked_at IS NULL OR revoked_at > $2) AND (expires_at IS NULL OR expires_at > $2) ORDER BY id
        """

    /// Tokens without an origin can appear at any time: from an older node during an upgrade, or from its backup. So
    /// they are traced when tokens are read, and not by the migration.
    private func tokens(_ statement: String, _ values: SQLValue...) async throws(ControlError) -> [TokenRecord] {
        let found = try await read { (connection) throws(SQLError) -> [TokenRecord]? in
            guard try connection.run("SELECT id FROM member_tokens WHERE sponsors IS NULL LIMIT 1").isEmpty else {
                return nil
            }
            return try connection.run(statement, values).map(TokenRecord.init(row:))
        }
        if let found { return found }
        return try await write { (connection) throws(SQLError) -> [TokenRecord] in
            try connection.lockRevision()
            try connection.traceTokens()
            return try connection.run(statement, values).map(TokenRecord.init(row:))
        }
    }
}

extension SQLConnection {
    /// Takes the missing origins from the audit log. It needs no revision, since a restored backup is traced alike.
    fileprivate func traceTokens() throws(SQLError) {
        var untraced: Set<TokenID> = []
        for var row in try run("SELECT id FROM member_tokens WHERE sponsors IS NULL") { untraced.insert(try row.id()) }
        var tokens: [TokenID: TokenRecord] = [:]
        for token in try run(TokenRecord.table.select).map(TokenRecord.init(row:)) { tokens[token.id] = token }
        for var row in try run(
            "SELECT actor, action, target FROM audit_log WHERE action IN ('token.create', 'token.rotate') ORDER BY revision"
        ) {
            let (actor, action, target) = (try row.text(), try row.text(), TokenID(unchecked: try row.text()))
            let predecessor = action == "token.rotate" ? tokens[target] : nil
            guard let id = action == "token.rotate" ? predecessor?.replacedBy : target, untraced.contains(id),
                var token = tokens[id]
            else { continue }
            token.creator = actor
            if actor.hasPrefix("member ") {
                let member = MemberID(unchecked: String(actor.dropFirst("member ".count)))
                // The log doesn't say which token a caller used. For a rotation of their own, assume the rotated one.
                token.sponsors = member == token.member ? predecessor?.sponsors ?? [] : [member]
            }
            tokens[id] = token
        }
        for token in tokens.values where untraced.contains(token.id) {
            try run(
                "UPDATE member_tokens SET creator = $1, sponsors = $2 WHERE id = $3", SQLValue(token.creator),
                SQLValue(members: token.sponsors), .text(token.id.text))
        }
    }
}
