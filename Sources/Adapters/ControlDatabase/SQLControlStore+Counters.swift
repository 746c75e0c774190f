package import ControlPlane
package import Leaderboards
import SQLDatabases

// Rows are written in the order of their keys, so that two nodes that write the same rows at once can't deadlock.

extension SQLControlStore {
    package func noteUse(of keys: [KeyID: Timestamp]) async throws(ControlError) {
        let uses = keys.sorted { $0.key < $1.key }
        try await execute(Self.noteUse, each: uses.map { [.text($0.text), .integer($1.milliseconds)] })
    }

    package func lastUse(of keys: [KeyID]) async throws(ControlError) -> [KeyID: Timestamp] {
        guard !keys.isEmpty else { return [:] }
        let statement = "SELECT id, at FROM key_uses WHERE id"
        let uses = try await select(statement, in: keys.map(\.text)) { row throws(SQLError) in
            try (row.id() as KeyID, row.time())
        }
        return Dictionary(uses) { $1 }
    }

    package func setUsage(_ rows: [UsageRow]) async throws(ControlError) {
        // The sort is stable, so of several rows for one counter the last one counts.
        let rows = rows.sorted {
            ($0.project, $0.day, $0.metric, $0.source) < ($1.project, $1.day, $1.metric, $1.source)
        }
        let values: [[SQLValue]] = rows.map {
            [.text($0.project.text), .number($0.day), .text($0.metric), .text($0.source), .integer($0.value)]
        }
        try await execute(Self.setUsage, each: values)
    }

    package func usage(of project: ProjectID, days: ClosedRange<Int>) async throws(ControlError) -> [UsageRow] {
        let values: [SQLValue] = [.text(project.text), .number(days.lowerBound), .number(days.upperBound)]
        return try await select(Self.usage, values) { row throws(SQLError) in
            try UsageRow(project: project, day: row.number(), metric: row.text(), source: "", value: row.integer())
        }
    }

    package func usage(
        of project: ProjectID, metric: String, source: String
    ) async throws(ControlError) -> [Int: Int64] {
        let values = [project.text, metric, source].map(SQLValue.text)
        let days = try await select(Self.usageOfSource, values) { row throws(SQLError) in
            try (row.number(), row.integer())
        }
        return Dictionary(days) { $1 }
    }

    private static let noteUse =
        "INSERT INTO key_uses (id, at) VALUES ($1, $2)"
        + " ON CONFLICT (id) DO UPDATE SET at = excluded.at WHERE excluded.at > key_uses.at"
    private static let setUsage =
        "INSERT INTO usage_counters (project, day, metric, source, value) VALUES ($1, $2, $3, $4, $5)"
        + " ON CONFLICT (project, day, metric, source) DO UPDATE SET value = excluded.value"
    // In Postgres the sum of BIGINTs is a NUMERIC. The cast fails if it doesn't fit.
    private static let usage =
        "SELECT day, metric, CAST(SUM(value) AS BIGINT) FROM usage_counters"
        + " WHERE project = $1 AND day >= $2 AND day <= $3 GROUP BY day, metric ORDER BY day, metric"
    private static let usageOfSource =
        "SELECT day, value FROM usage_counters WHERE project = $1 AND metric = $2 AND source = $3"
}
