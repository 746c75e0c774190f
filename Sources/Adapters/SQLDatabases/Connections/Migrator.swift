/// Brings a database to the newest schema, step by step, each in its own transaction.
///
/// Released steps never change, and there are no steps back: an older Laurel refuses a newer one's database.
package struct Migrator: Sendable {
    package struct Step: Sendable {
        /// Stored, to detect a database that took other steps.
        let name: String
        let statements: [String]
        /// Further statements that only Postgres runs.
        let postgres: [String]

        package init(_ name: String, _ statements: [String], postgres: [String] = []) {
            self.name = name
            self.statements = statements
            self.postgres = postgres
        }
    }

    /// Step 1 first.
    package let steps: [Step]
    /// Where the steps taken are noted. Two schemas can be in one database.
    package let table: String

    package init(_ steps: [Step], notedIn table: String = "schema_version") {
        self.steps = steps
        self.table = table
    }

    package func migrate(_ database: any SQLDatabase) async throws(SQLError) {
        var isDone = false
        while !isDone {
            isDone = try await database.migrate { (connection) throws(SQLError) in try next(connection) }
        }
    }

    /// Takes the next step. Returns true if there was none left.
    private func next(_ connection: any SQLConnection) throws(SQLError) -> Bool {
        try connection.define(definition)
        let done = try done(connection)
        guard done.count <= steps.count else {
            throw .failed(
                "the database has schema \(done.count), made by a newer Laurel; this one supports up to \(steps.count)")
        }
        for (index, name) in done.enumerated() where name != steps[index].name {
            throw .failed("step \(index + 1) of the database's schema is '\(name)', not '\(steps[index].name)'")
        }
        guard done.count < steps.count else { return true }
        try connection.requireLoaded { $0 == table }
        let step = steps[done.count]
        for statement in step.statements { try connection.define(statement) }
        for statement in step.postgres where connection.isPostgres { try connection.define(statement) }
        try connection.run(
            "INSERT INTO \(table) (version, name) VALUES ($1, $2)", .integer(Int64(done.count + 1)),
            .text(step.name))
        return false
    }

    /// The names of the steps taken so far, in order.
    private func done(_ connection: any SQLConnection) throws(SQLError) -> [String] {
        var names: [String] = []
        for var row in try connection.run("SELECT version, name FROM \(table) ORDER BY version") {
            guard try row.integer() == Int64(names.count + 1) else {
                throw .failed("the database's list of schema versions has a gap")
            }
            names.append(try row.text())
        }
        return names
    }

    private var definition: String {
        """
        CREATE TABLE IF NOT EXISTS \(table) (
            version BIGINT NOT NULL PRIMARY KEY,
            name TEXT NOT NULL
        )
        """
    }
}
