internal import ControlPlane
internal import Leaderboards
import SQLDatabases

extension SQLConnection {
    func apply(_ write: AccountWrite, _ revision: Int64, at now: Timestamp) throws(SQLError) {
        switch write {
        case .control(let write): try apply(write, revision)
        case .save(let account): try save(account, revision)
        case .expect(let account): try checkVersion(of: account)
        case .move(let account, let email, let session): try move(account, to: email, keeping: session, revision)
        case .erase(let account): try erase(account, revision)
        case .link(let member, let account):
            try run(
                "INSERT INTO account_members (id, account, created_at, revision) VALUES ($1, $2, $3, $4)"
                    + " ON CONFLICT (id) DO UPDATE SET account = excluded.account, revision = excluded.revision",
                .text(member.text), .text(account.text), .integer(now.milliseconds), .integer(revision))
        case .issue(let ticket):
            try run(each: [ticket.values]) {
                "INSERT INTO account_tickets (\(Ticket.columns.joined(separator: ", "))) VALUES \($0)"
            }
        case .consume(let id):
            let rows = try run("DELETE FROM account_tickets WHERE id = $1 RETURNING id", .text(id.text))
            if rows.isEmpty { throw .refused(.conflict("The link or session")) }
        case .renew(let id, let end):
            try run(
                "UPDATE account_tickets SET used_at = $1, expires_at = $2 WHERE id = $3", .integer(now.milliseconds),
                .integer(end.milliseconds), .text(id.text))
        case .revoke(let id): try run("DELETE FROM account_tickets WHERE id = $1", .text(id.text))
        case .revokeAll(let kind, let email, let kept):
            try run(
                "DELETE FROM account_tickets WHERE email = $1 AND kind = $2 AND id <> $3", .text(email),
                .text(kind.rawValue), .text(kept?.text ?? ""))
        }
    }

    /// A removed member keeps their id if they are added again, but must not regain their old access.
    func unlinkAccount(of member: Member, _ revision: Int64) throws(SQLError) {
        let id = SQLValue.text(member.id.text)
        try run("UPDATE account_members SET account = '', revision = $1 WHERE id = $2", .integer(revision), id)
        try run(
            "DELETE FROM account_tickets WHERE tenant = $1 AND (email = $2 OR inviter = $3)", .text(member.tenant.text),
            .text(member.email.lowercased()), id)
    }

    /// Erases the accounts of a tenant's members, except those that belong to another tenant too.
    func purgeAccounts(of tenant: TenantID, _ revision: Int64) throws(SQLError) {
        let id = SQLValue.text(tenant.text)
        try run(
            "UPDATE account_members SET account = '', revision = $1 WHERE id IN (SELECT id FROM members WHERE tenant = $2)",
            .integer(revision), id)
        try eraseUnlinkedAccounts(where: "email IN (SELECT email_key FROM members WHERE tenant = $2)", [id], revision)
        try run("DELETE FROM account_tickets WHERE tenant = $1", id)
    }

    /// - Parameter condition: its values begin at `$2`
    func eraseUnlinkedAccounts(where condition: String, _ values: [SQLValue], _ revision: Int64) throws(SQLError) {
        let unlinked = "\(condition) AND NOT EXISTS (SELECT 1 FROM account_members WHERE account = accounts.id)"
        try run(
            """
            DELETE FROM account_tickets WHERE kind NOT IN ('invitation', 'sign_up')
            AND email IN (SELECT email FROM accounts WHERE revision <= $1 AND \(unlinked))
            """, [.integer(revision)] + values)
        try run(
            """
            UPDATE accounts SET email = id, password_hash = NULL, second_factor = NULL, recovery_codes = '', issuer = NULL,
                subject = NULL, revision = $1
            WHERE \(unlinked)
            """, [.integer(revision)] + values)
    }

    private func save(_ account: UserAccount, _ revision: Int64) throws(SQLError) {
        try checkVersion(of: account)
        try run("DELETE FROM accounts WHERE id = $1", .text(account.id.text))
        try run(UserAccount.table.insert, account.values + [.integer(revision)])
    }

    func checkVersion(of account: UserAccount) throws(SQLError) {
        var row = try run("SELECT revision FROM accounts WHERE email = $1", .text(account.email)).first
        let stored = try row?.integer()
        guard stored ?? 0 == account.version else { throw .refused(.conflict("The account")) }
    }
}
