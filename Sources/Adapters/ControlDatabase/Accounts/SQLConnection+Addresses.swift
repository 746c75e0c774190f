internal import ControlPlane
import SQLDatabases

// An address is stored in the account, its members and tickets, and the audit entries about members and tokens.
extension SQLConnection {
    func move(_ account: UserAccount, to email: String, keeping session: TicketID, _ revision: Int64) throws(SQLError) {
        try checkVersion(of: account)
        let values: [SQLValue] = [.text(email), .integer(revision), .text(account.id.text)]
        var tenants: Set<String> = []
        do throws(SQLError) {
            try run("UPDATE accounts SET email = $1, verified = 1, revision = $2 WHERE id = $3", values)
            let statement = """
                UPDATE members SET email = $1, email_key = $1, revision = $2
                WHERE id IN (SELECT id FROM account_members WHERE account = $3) RETURNING tenant
                """
            for var row in try run(statement, values) { tenants.insert(try row.text()) }
        } catch .exists {
            throw .refused(.exists("The address"))
        }
        try run("DELETE FROM account_tickets WHERE email = $1 AND kind NOT IN ('invitation', 'sign_up')", .text(email))
        try run("UPDATE account_tickets SET email = $1 WHERE id = $2", .text(email), .text(session.text))
        try forgetAddress(of: account, revision, replacingWith: email, in: tenants)
    }

    func erase(_ account: UserAccount, _ revision: Int64) throws(SQLError) {
        try checkVersion(of: account)
        let id = SQLValue.text(account.id.text)
        try run(
            "UPDATE members SET removed = 1, revision = $1 WHERE id IN (SELECT id FROM account_members WHERE account = $2)",
            .integer(revision), id)
        try run("UPDATE account_members SET account = '', revision = $1 WHERE account = $2", .integer(revision), id)
        try forgetAddress(of: account, revision)
        try eraseUnlinkedAccounts(where: "id = $2", [id], revision)
    }

    /// An unverified address may be somebody else's, so it is erased only from tenants that the account had joined.
    private func forgetAddress(
        of account: UserAccount, _ revision: Int64, replacingWith new: String = "", in current: Set<String> = []
    ) throws(SQLError) {
        let old = SQLValue.text(account.email)
        try run("DELETE FROM account_tickets WHERE email = $1", old)
        let members = """
            UPDATE members SET email = '', email_key = '', revision = $1 WHERE email_key = $2 AND removed <> 0
            \(account.isVerified ? "" : "AND id IN (SELECT id FROM account_members)") RETURNING id, tenant
            """
        var joined = current
        for var row in try run(members, .integer(revision), old) {
            try run(
                "UPDATE member_tokens SET name = id, revision = $1 WHERE member = $2", .integer(revision),
                .text(row.text()))
            joined.insert(try row.text())
        }
        let entries = """
            SELECT revision, tenant, detail FROM audit_log
            WHERE (action LIKE 'member.%' OR action LIKE 'token.%') AND replace(detail, $1, '') <> detail
            AND tenant IS NOT NULL AND tenant NOT IN (SELECT tenant FROM members WHERE email_key = $2)
            """
        for var row in try run(entries, old, old) {
            let (entry, tenant, detail) = try (row.integer(), row.text(), row.text())
            let replaced = detail.replacing(/[^ ,:]+/) { $0.0 == account.email ? new : String($0.0) }
            guard replaced != detail, account.isVerified || joined.contains(tenant) else { continue }
            // Continuous backups look for empty details.
            try run(
                "UPDATE audit_log SET detail = $1 WHERE revision = $2", .text(current.contains(tenant) ? replaced : ""),
                .integer(entry))
        }
    }
}
