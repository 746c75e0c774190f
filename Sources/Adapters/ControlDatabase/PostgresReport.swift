package import ControlPlane
package import Leaderboards
package import SQLDatabases

/// The settings of a Postgres server that matter to Laurel. Unlike opening a store, reading them migrates nothing.
package struct PostgresReport: Sendable {
    package var majorVersion: Int
    package var syncs: Bool
    /// Without those reserved for superusers.
    package var connectionsMax: Int
    /// The valid keys and member tokens that were made with another pepper than the given one.
    package var refusedKeyCount = 0

    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    /// - Parameter pepper: the node's, if this is its control database
    package static func of(
        _ configuration: PostgresConfiguration, pepper: KeyPepper?, at now: Timestamp
    ) async throws(Failure) -> PostgresReport {
        let statement = """
            SELECT CAST(current_setting('server_version_num') AS BIGINT) / 10000, current_setting('fsync'),
                CAST(current_setting('max_connections') AS BIGINT)
                    - CAST(current_setting('superuser_reserved_connections') AS BIGINT),
                COALESCE(CAST(to_regclass('peppers') AS TEXT), '')
            """
        let database = PostgresDatabase(configuration)
        do throws(SQLError) {
            let report = try await database.read { (connection) throws(SQLError) -> PostgresReport in
                guard var row = try connection.run(statement, []).first else { throw .failed("it has no settings") }
                var report = try PostgresReport(
                    majorVersion: Int(row.integer()), syncs: row.text() == "on", connectionsMax: Int(row.integer()))
                let hasPeppers = try !row.text().isEmpty
                if hasPeppers, let pepper {
                    report.refusedKeyCount = try connection.countKeys(refusedWith: pepper, at: now)
                }
                return report
            }
            await database.close()
            return report
        } catch {
            await database.close()
            throw Failure(description: error.reason)
        }
    }
}
