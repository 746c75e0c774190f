package import ControlPlane
package import Leaderboards
import SQLDatabases

extension SQLControlStore: AccountStore {
    package func account(_ query: AccountQuery) async throws(ControlError) -> UserAccount? {
        let (condition, values): (String, [SQLValue]) =
            switch query {
            case .email(let email): ("email = $1", [.text(email)])
            case .member(let id): ("id = (SELECT account FROM account_members WHERE id = $1)", [.text(id.text)])
            case .identity(let issuer, let subject): ("issuer = $1 AND subject = $2", [.text(issuer), .text(subject)])
            case .suspendedOwner(let mailbox):
                (
                    """
                    (email = $1 OR email LIKE $2 ESCAPE ',') AND id IN (
                        SELECT l.account FROM tenants t JOIN members m ON m.tenant = t.id
                        JOIN account_members l ON l.id = m.id WHERE t.status = 'suspended' AND m.role = 'owner')
                    """,
                    [.text(mailbox), .text(mailbox.replacing(/[%_]/) { ",\($0.0)" }.replacing("@", with: "+%@"))]
                )
            }
        return try await (select("\(UserAccount.table.select) WHERE \(condition)", values) as [UserAccount]).first
    }

    package func members(linkedTo account: AccountID) async throws(ControlError) -> [Member] {
        let statement = """
            \(Member.table.select)
            JOIN (SELECT id AS linked, revision AS since FROM account_members WHERE account = $1) AS links ON linked = id
            WHERE removed = 0 ORDER BY since DESC
            """
        return try await select(statement, [.text(account.text)])
    }

    package func tickets(_ query: TicketQuery, at now: Timestamp) async throws(ControlError) -> [Ticket] {
        let (condition, values): (String, [SQLValue]) =
            switch query {
            case .id(let id): ("id = $2", [.text(id.text)])
            case .digest(let digest): ("digest = $2", [.text(digest)])
            case .email(let email, let kind): ("email = $2 AND kind = $3", [.text(email), .text(kind.rawValue)])
            case .invitations(let tenant?): ("kind = 'invitation' AND tenant = $2", [.text(tenant.text)])
            case .invitations(nil): ("kind = 'invitation' AND tenant IS NULL", [])
            }
        let statement = """
            SELECT \(Ticket.columns.joined(separator: ", ")) FROM account_tickets
            WHERE expires_at > $1 AND \(condition) ORDER BY used_at DESC, id
            """
        return try await select(statement, [.integer(now.milliseconds)] + values)
    }

    package func apply(_ writes: [AccountWrite], _ note: AuditNote?, at now: Timestamp) async throws(ControlError)
        -> Int64
    {
        try await write { (connection) throws(SQLError) in
            let revision = try note == nil ? connection.lockRevision() : connection.nextRevision()
            try connection.run("DELETE FROM account_tickets WHERE expires_at <= $1", .integer(now.milliseconds))
            for write in writes { try connection.apply(write, revision, at: now) }
            if let note {
                try connection.run(AuditEntry.insert, AuditEntry(revision: revision, at: now, note: note).values)
            }
            return revision
        }
    }

    package func charge(_ limits: [AttemptLimit], at now: Timestamp) async throws(ControlError) -> Timestamp? {
        // A blocked client causes no writes.
        let known = try await read { (connection) throws(SQLError) in try connection.retryTime(limits, at: now) }
        if let known { return known }
        return try await write { (connection) throws(SQLError) -> Timestamp? in
            try connection.lockRevision()
            if let time = try connection.retryTime(limits, at: now) { return time }
            try connection.run("DELETE FROM account_attempts WHERE expires_at <= $1", .integer(now.milliseconds))
            for limit in limits {
                try connection.run(
                    "INSERT INTO account_attempts (id, attempts, expires_at) VALUES ($1, 1, $2)"
                        + " ON CONFLICT (id) DO UPDATE SET attempts = account_attempts.attempts + 1",
                    .text(limit.key), .integer(now.advanced(by: limit.window).milliseconds))
            }
            return nil
        }
    }

    package func refund(_ limits: [AttemptLimit]) async throws(ControlError) {
        try await write { (connection) throws(SQLError) in
            try connection.lockRevision()
            for limit in limits {
                try connection.run(
                    "UPDATE account_attempts SET attempts = attempts - 1 WHERE id = $1 AND attempts > 0",
                    .text(limit.key))
            }
        }
    }
}

extension SQLConnection {
    /// Excludes other commits until the transaction ends, and returns the current revision.
    @discardableResult
    func lockRevision() throws(SQLError) -> Int64 {
        try onlyInteger("UPDATE revision_counter SET value = value WHERE id = 1 RETURNING value")
    }

    fileprivate func retryTime(_ limits: [AttemptLimit], at now: Timestamp) throws(SQLError) -> Timestamp? {
        var latest = now
        for limit in limits {
            let statement = "SELECT expires_at FROM account_attempts WHERE id = $1 AND attempts >= $2"
            for var row in try run(statement, .text(limit.key), .number(limit.count)) {
                latest = max(latest, try row.time())
            }
        }
        return latest > now ? latest : nil
    }
}
