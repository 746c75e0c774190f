internal import Telemetry

extension SQLDatabase {
    /// Measures a transaction, with its wait for a connection.
    func measuring<Value>(isWrite: Bool, _ transaction: () async throws(SQLError) -> Value) async throws(SQLError)
        -> Value
    {
        guard let stopwatch = Stopwatch() else { return try await transaction() }
        var hasFailed = false
        defer {
            let isFile = self is SQLiteDatabase
            Instrument.databaseDuration.add(
                stopwatch.seconds, to: [isFile, isWrite, hasFailed].reduce(0) { $0 * 2 + ($1 ? 1 : 0) },
                [
                    Attribute("db.system.name", isFile ? "sqlite" : "postgresql"),
                    Attribute("db.operation.name", isWrite ? "write" : "read"),
                ]
                    + (hasFailed ? [Attribute("error.type", "_OTHER")] : []))
        }
        do throws(SQLError) { return try await transaction() } catch {
            // A refusal is an answer.
            hasFailed = !error.reason.isEmpty
            throw error
        }
    }
}
