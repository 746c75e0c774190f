package import ControlPlane
package import Leaderboards
import SQLDatabases

extension SQLControlStore: MailQueue {
    package func addMail(_ mail: QueuedMail, if admits: @escaping @Sendable (Int, Int) -> Bool) async throws -> Bool {
        try await write { (connection) throws(SQLError) in
            if try !connection.run("SELECT id FROM mail_outbox WHERE id = $1", .text(mail.id)).isEmpty { return true }
            let lane: [SQLValue] = [.text(mail.payer), SQLValue(mail.isLink)]
            var waiting = try connection.run(
                "SELECT COUNT(CASE WHEN payer = $1 THEN 1 END), COUNT(*) FROM mail_outbox WHERE due_at >= 0 AND link = $2",
                lane)[0]
            guard try admits(waiting.number(), waiting.number()) else { return false }
            try connection.run(
                """
                INSERT INTO mail_outbox (payer, link, id, sealed, queued_at, due_at, attempts)
                VALUES ($1, $2, $3, $4, $5, $5, 0) ON CONFLICT DO NOTHING
                """, lane + [.text(mail.id), .bytes(mail.sealed), .integer(mail.queuedAt.milliseconds)])
            return true
        }
    }

    package func nextMailDue() async throws -> Timestamp? {
        try await select("SELECT MIN(due_at) FROM mail_outbox", []) { row throws(SQLError) in try row.optionalTime() }[
            0]
    }

    package func leaseMail(after payer: String, at now: Timestamp, until end: Timestamp) async throws -> QueuedMail? {
        try await write { (connection) throws(SQLError) in
            // Postgres checks the outer condition again after waiting for another node's lease.
            let rows = try connection.run(
                """
                UPDATE mail_outbox SET due_at = $1, attempts = attempts + 1
                WHERE due_at <= $2 AND id = (
                    SELECT id FROM mail_outbox WHERE due_at <= $2 ORDER BY link DESC, payer <= $3, payer, due_at LIMIT 1)
                RETURNING id, sealed, queued_at, attempts, payer, link
                """, .integer(end.milliseconds), .integer(now.milliseconds), .text(payer))
            guard var row = rows.first else { return nil }
            var mail = try QueuedMail(
                id: row.text(), sealed: row.bytes(), queuedAt: row.time(), attemptCount: row.number())
            (mail.payer, mail.isLink) = try (row.text(), row.flag())
            return mail
        }
    }

    package func warningRecipients(in tenant: TenantID) async throws -> [String] {
        // A founder has followed either a mailed link or the operator's.
        let statement = """
            SELECT email FROM members WHERE tenant = $1 AND removed = 0 AND role IN ('owner', 'admin') AND (
                tenant = 'default'
                OR EXISTS (
                    SELECT 1 FROM account_members l JOIN accounts a ON a.id = l.account
                    WHERE l.id = members.id AND a.verified <> 0)
                OR id IN (SELECT target FROM audit_log WHERE tenant = $1 AND action = 'member.add' AND actor = 'operator')
                OR 'member ' || id IN (SELECT actor FROM audit_log WHERE tenant = $1 AND action = 'member.sign-up'))
            ORDER BY id
            """
        return try await select(statement, [.text(tenant.text)]) { row throws(SQLError) in try row.text() }
    }

    package func postponeMail(_ id: String, until due: Timestamp) async throws {
        try await execute(
            "UPDATE mail_outbox SET due_at = $1 WHERE id = $2 AND due_at IS NOT NULL",
            [.integer(due.milliseconds), .text(id)])
    }

    package func finishMail(_ id: String, forgettingBefore horizon: Timestamp) async throws {
        try await write { (connection) throws(SQLError) in
            try connection.run("UPDATE mail_outbox SET sealed = NULL, due_at = NULL WHERE id = $1", .text(id))
            try connection.run("DELETE FROM mail_outbox WHERE queued_at < $1", .integer(horizon.milliseconds))
        }
    }
}
