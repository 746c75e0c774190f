import ControlPlane
import PostgresSupport
import Testing

@testable import ControlDatabase
@testable import SQLDatabases

@Suite(.timeLimit(.minutes(5)))
struct PoolerTests {
    private let server: TestServer

    init() async throws { server = try await TestServer.shared.value }

    /// The settings of a session that Laurel changes.
    private func settings(_ database: PostgresDatabase) async throws -> [String] {
        try await database.read { (connection) throws(SQLError) in
            let names = ["synchronous_commit", "statement_timeout", "idle_in_transaction_session_timeout"]
            return try names.map { (name) throws(SQLError) in
                var row = try connection.run("SELECT current_setting('\(name)')")[0]
                return try row.text()
            }
        }
    }

    private func endConnections(to database: String) throws {
        let connection = try PostgresConnection(try server.configuration(database: "postgres"))
        try connection.define(
            "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = '\(database)'")
    }

    @Test(arguments: [false, true])
    func `Sessions have Laurel's settings, whatever the database's are, also after a loss`(isPooled: Bool) async throws
    {
        let name = try server.makeDatabase().parameters["dbname"]!
        let pooler = try isPooled ? Pooler(server, .session) : nil
        let administrator = try PostgresConnection(try server.configuration(database: "postgres"))
        try administrator.define("ALTER DATABASE \(name) SET synchronous_commit = off")
        let database = PostgresDatabase(
            try PostgresConfiguration(url: pooler?.url(database: name) ?? server.url(database: name)))
        #expect(try await settings(database) == ["on", "5s", "1min"])
        try endConnections(to: name)
        #expect(try await settings(database) == ["on", "5s", "1min"])
        await database.close()
    }

    @Test func `A silent writer loses its locks before others give up on them`() async throws {
        var configuration = try server.makeDatabase()
        configuration.statementTimeout = .seconds(30)
        let database = PostgresDatabase(configuration)
        let limit = try await database.write { (connection) throws(SQLError) in
            var row = try connection.run("SELECT current_setting('idle_in_transaction_session_timeout')")[0]
            return try row.text()
        }
        #expect(limit == "24s")
        await database.close()
    }

    @Test func `A lookup uses its index even while the table is small`() throws {
        let connection = try PostgresConnection(try server.configuration(database: "postgres"))
        try connection.define("CREATE TEMPORARY TABLE few (id BIGINT PRIMARY KEY)")
        try connection.define("INSERT INTO few VALUES (1)")
        try connection.define("ANALYZE few")
        var plan = try connection.run("EXPLAIN SELECT id FROM few WHERE id = 1")[0]
        let step = try plan.text()
        #expect(!step.hasPrefix("Seq Scan"))
    }

    @Test func `A store works through a pooler in session mode`() async throws {
        let pooler = try Pooler(server, .session)
        let name = try server.makeDatabase().parameters["dbname"]!
        let store = try await SQLControlStore.postgres(try PostgresConfiguration(url: pooler.url(database: name)))
        #expect(try await store.commit([plan("plan_a")], .example, at: .example) == 1)
        try endConnections(to: name)
        #expect(try await store.plans().count == 1)
        await store.close()
    }

    @Test func `A pooler in transaction mode is refused with the reason`() async throws {
        let pooler = try Pooler(server, .transaction)
        let name = try server.makeDatabase().parameters["dbname"]!
        let configuration = try PostgresConfiguration(url: pooler.url(database: name))
        await #expect { _ = try await SQLControlStore.postgres(configuration) } throws: { error in
            (error as? ControlError)?.isFailed == true && "\(error)".contains("pool_mode = session")
        }
    }
}
