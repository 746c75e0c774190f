package import ControlPlane
package import Leaderboards
import SQLDatabases

extension SQLControlStore: MailQueue {
    package func addMail(_ mail: QueuedMail, waitingMax: Int) async throws -> Bool {
        try await write { (connection) throws(SQLError) in
            var waiting = try connection.run("SELECT COUNT(*) FROM mail_outbox WHERE due_at >= 0")[0]
            guard try waiting.number() < waitingMax else { return false }
            try connection.run(
                """
                INSERT INTO mail_outbox (id, sealed, queued_at, due_at, attempts) VALUES ($1, $2, $3, $3, 0)
                ON CONFLICT DO NOTHING
                """, .text(mail.id), .bytes(mail.sealed), .integer(mail.queuedAt.milliseconds))
            return true
        }
    }

    package func nextMailDue() async throws -> Timestamp? {
        try await select("SELECT MIN(due_at) FROM mail_outbox", []) { row throws(SQLError) in try row.optionalTime() }[
            0]
    }

    package func leaseMail(at now: Timestamp, until end: Timestamp) async throws -> QueuedMail? {
        try await write { (connection) throws(SQLError) in
            // Postgres checks the outer condition again after waiting for another node's lease.
            let rows = try connection.run(
                """
                UPDATE mail_outbox SET due_at = $1, attempts = attempts + 1
                WHERE due_at <= $2 AND id = (SELECT id FROM mail_outbox WHERE due_at <= $2 ORDER BY due_at LIMIT 1)
                RETURNING id, sealed, queued_at, attempts
                """, .integer(end.milliseconds), .integer(now.milliseconds))
            guard var row = rows.first else { return nil }
            return try QueuedMail(id: row.text(), sealed: row.bytes(), queuedAt: row.time(), attemptCount: row.number())
        }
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
