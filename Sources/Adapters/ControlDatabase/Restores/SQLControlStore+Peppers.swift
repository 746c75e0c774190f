package import ControlPlane
package import Leaderboards
import SQLDatabases

extension SQLControlStore {
    /// The fingerprints of the peppers that nodes have used. `since` is 0 for the original one. The table has its own
    /// list of steps, which older versions ignore.
    static let pepperMigrator = Migrator(
        [
            Migrator.Step(
                "peppers",
                [#"CREATE TABLE peppers (id TEXT COLLATE "binary" NOT NULL PRIMARY KEY, since BIGINT NOT NULL)"#])
        ], notedIn: "pepper_schema_version")

    /// Records a node's pepper. Returns nil if it knows the original one, and otherwise the number of valid keys and
    /// member tokens that are older than the first use of those that it knows.
    ///
    /// - Parameter isKnownToBeNew: decides for a database that has keys, but no fingerprint yet
    package func register(_ pepper: KeyPepper, isKnownToBeNew: Bool, at now: Timestamp) async throws(ControlError)
        -> Int?
    {
        let id = pepper.fingerprint
        return try await write { (connection) throws(SQLError) -> Int? in
            var own = try connection.run("SELECT since FROM peppers WHERE id = $1", id)
            if own.isEmpty {
                var first = try connection.run("SELECT since FROM peppers ORDER BY since LIMIT 1")
                let hasKeys = try !connection.run("SELECT id FROM api_keys LIMIT 1").isEmpty
                let isOriginal = try first.isEmpty ? !(isKnownToBeNew && hasKeys) : first[0].integer() > 0
                own = try connection.run(
                    "INSERT INTO peppers (id, since) VALUES ($1, $2)"
                        + " ON CONFLICT (id) DO UPDATE SET since = peppers.since RETURNING since",
                    id, .integer(isOriginal ? 0 : now.milliseconds))
            }
            let since = try min(own[0].integer(), connection.firstUse(of: pepper.others) ?? .max)
            return since == 0 ? nil : try connection.countKeys(madeBefore: since, validAt: now)
        }
    }
}

extension KeyPepper {
    fileprivate var fingerprint: SQLValue { .text(digest(of: "fingerprint").hexadecimal) }
}

extension SQLConnection {
    /// How many valid keys and member tokens a node with this pepper refuses. Unlike `register`, it writes nothing.
    func countKeys(refusedWith pepper: KeyPepper, at now: Timestamp) throws(SQLError) -> Int {
        if let since = try firstUse(of: [pepper] + pepper.others) {
            return try countKeys(madeBefore: since, validAt: now)
        }
        let knowsOriginal = try !run("SELECT id FROM peppers WHERE since = 0").isEmpty
        return knowsOriginal ? try countKeys(madeBefore: .max, validAt: now) : 0
    }

    fileprivate func firstUse(of peppers: [KeyPepper]) throws(SQLError) -> Int64? {
        var times: [Int64] = []
        for pepper in peppers {
            for var row in try run("SELECT since FROM peppers WHERE id = $1", pepper.fingerprint) {
                times.append(try row.integer())
            }
        }
        return times.min()
    }

    fileprivate func countKeys(madeBefore milliseconds: Int64, validAt now: Timestamp) throws(SQLError) -> Int {
        let statement = """
            SELECT COUNT(*) FROM (
                SELECT created_at, expires_at, revoked_at FROM api_keys
                WHERE project IN (SELECT id FROM projects WHERE deleted = 0) AND scopes <> \(Scopes.publishable.rawValue)
                UNION ALL
                SELECT created_at, expires_at, revoked_at FROM member_tokens
                WHERE member IN (SELECT id FROM members WHERE removed = 0)
            ) AS credentials WHERE created_at < $1 AND revoked_at IS NULL AND (expires_at IS NULL OR expires_at > $2)
            """
        var count = try run(statement, .integer(milliseconds), .integer(now.milliseconds))
        return try count[0].number()
    }
}
