package import ControlPlane
package import Leaderboards
import SQLDatabases

extension SQLControlStore {
    package func setAnomalyStates(
        _ states: [String: String], of source: String, at now: Timestamp
    ) async throws(ControlError) {
        let (source, time) = (SQLValue.text(source), SQLValue.integer(now.milliseconds))
        let rows: [[SQLValue]] = states.sorted { $0.key < $1.key }.map { [source, .text($0), time, .text($1)] }
        try await execute(Self.setState, each: rows)
        try await execute("DELETE FROM anomaly_states WHERE source = $1 AND written_at <> $2", [source, time])
    }

    package func anomalyStates(of source: String) async throws(ControlError) -> [String: String] {
        try await read { (connection) throws(SQLError) in
            try connection.run("SELECT identity, state FROM anomaly_states WHERE source = $1", .text(source))
                .keyedByText { row throws(SQLError) in try row.text() }
        }
    }

    package func addAnomalies(
        _ rows: [AnomalyRow], of source: String, keeping countMax: Int
    ) async throws(ControlError) {
        try await write { (connection) throws(SQLError) in
            var number: Int64 = 0
            for var row in try connection.run(Self.lastNumber, .text(source)) { number = try row.integer() }
            for row in rows {
                number += 1
                try connection.run(Self.addAnomaly, [.text(source), .integer(number)] + row.values)
            }
            try connection.run(Self.removeAnomalies, .text(source), .integer(number - Int64(countMax)))
        }
    }

    package func anomalies(of source: String) async throws(ControlError) -> [AnomalyRow] {
        try await select(
            "SELECT \(Self.columns) FROM found_anomalies WHERE source = $1 ORDER BY number", [.text(source)])
    }

    private static let setState =
        "INSERT INTO anomaly_states (source, identity, written_at, state) VALUES ($1, $2, $3, $4)"
        + " ON CONFLICT (source, identity) DO UPDATE SET written_at = excluded.written_at, state = excluded.state"

    private static let columns =
        "at, tenant, project, api_key, leaderboard, kind, observed, expected, deviation, country, explanation"
    private static let lastNumber = "SELECT COALESCE(MAX(number), 0) FROM found_anomalies WHERE source = $1"
    private static let addAnomaly =
        "INSERT INTO found_anomalies (source, number, \(columns))"
        + " VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)"
    private static let removeAnomalies = "DELETE FROM found_anomalies WHERE source = $1 AND number <= $2"
}

extension AnomalyRow: RowDecodable {
    fileprivate var values: [SQLValue] {
        [
            .integer(time.milliseconds), .text(tenant.text), .text(project.text), SQLValue(key?.text),
            SQLValue(leaderboard), .text(kind), .text("\(observed)"), .text("\(expected)"), .text("\(deviation)"),
            SQLValue(country), .text(explanation),
        ]
    }

    init(row: SQLRow) throws(SQLError) {
        var row = row
        try self.init(
            time: row.time(), tenant: row.id(), project: row.id(), key: row.optionalID(),
            leaderboard: row.optionalText(), kind: row.text(), observed: row.double(), expected: row.double(),
            deviation: row.double(), country: row.optionalText(), explanation: row.text())
    }
}

extension SQLRow {
    fileprivate mutating func double() throws(SQLError) -> Double {
        let text = try text()
        guard let number = Double(text) else { throw .failed("'\(text)' isn't a number") }
        return number
    }
}
