package import Leaderboards
package import SQLDatabases

extension SQLControlStore {
    /// The time by Postgres's clock. Nil for SQLite, and during an outage.
    package func serverTime() async -> Timestamp? { await Self.time(of: database) }

    /// The same before a store is open.
    package static func serverTime(_ configuration: PostgresConfiguration) async -> Timestamp? {
        var configuration = configuration
        (configuration.connectionCount, configuration.connectTimeoutSeconds) = (1, 2)
        let database = PostgresDatabase(configuration)
        let time = await time(of: database)
        await database.close()
        return time
    }

    private static func time(of database: any SQLDatabase) async -> Timestamp? {
        try? await database.read { connection throws(SQLError) -> Timestamp? in
            guard connection.isPostgres else { return nil }
            var row = try connection.run("SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint").first
            guard let milliseconds = try row?.integer() else { return nil }
            return Timestamp(milliseconds: Int64(milliseconds))
        }
    }
}
