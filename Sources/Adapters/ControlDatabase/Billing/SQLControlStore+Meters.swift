package import Billing
package import ControlPlane
internal import Leaderboards
import SQLDatabases
internal import Synchronization

extension SQLControlStore {
    package func enter(_ round: MeterRound) async throws(ControlError) -> Set<String> {
        let last = lastRound.withLock { $0.take() }
        let tenants = try await write { (connection) throws(SQLError) -> Set<String>? in
            try connection.lock(round)
            let day = round.at.day
            if let closed = try connection.lastClosedMonth(), Month(day: day) <= closed { return nil }
            let (source, times) = (SQLValue.text(round.source), try connection.readingTimes())
            let time: [[SQLValue]] = [[source, .integer(round.at.milliseconds)]]
            if let last, round.repeats(last, readAt: times) {
                try MergedTable.sources.merge(time, connection)
                return []
            }
            let (sources, today) = (try connection.sources(times, for: round), try connection.days(for: round))
            guard let changes = round.changes(after: sources, today: today) else { return nil }
            try MergedTable.totals.merge(changes.totals.map { [source, .text($0)] + $1.cells }, connection)
            try MergedTable.meterDays.merge(changes.days.map(\.cells), connection)
            try MergedTable.keyDays.merge(
                changes.keys.map { [.text($0.project), .number($0.day), .text($0.key), .integer($0.requests)] },
                connection)
            // Last, since all nodes share this row.
            try MergedTable.sources.merge(time, connection)
            return Set(changes.days.map(\.tenant))
        }
        if tenants != nil { lastRound.withLock { $0 = round } }
        return tenants ?? []
    }

    package func meterDays(of tenants: [String], in days: ClosedRange<Int>) async throws(ControlError) -> [MeterDay] {
        let statement = "\(MeterDay.select) WHERE day >= $1 AND day <= $2 AND tenant"
        let bounds: [SQLValue] = [.number(days.lowerBound), .number(days.upperBound)]
        return try await select(statement, bounds, in: tenants) { row throws(SQLError) in try MeterDay(row: row) }
    }

    /// The requests of each project from a day on.
    package func meteredRequests(since day: Int) async throws(ControlError) -> [String: Int64] {
        let query = "SELECT project, requests FROM billing_days WHERE day >= $1"
        let days = try await select(query, [.number(day)]) { row throws(SQLError) in try (row.text(), row.integer()) }
        return Dictionary(days, uniquingKeysWith: &+)
    }

    package func keyDays(of project: String, in days: ClosedRange<Int>) async throws(ControlError) -> [KeyDay] {
        try await select(
            "SELECT project, day, api_key, requests FROM billing_key_days WHERE project = $1 AND day >= $2 AND day <= $3"
                + " ORDER BY day, api_key", [.text(project), .number(days.lowerBound), .number(days.upperBound)]
        ) { row throws(SQLError) in
            try KeyDay(project: row.text(), day: row.number(), key: row.text(), requests: row.integer())
        }
    }
}

extension SQLConnection {
    /// Rounds that have a project in common add to the same day, so they take turns.
    fileprivate func lock(_ round: MeterRound) throws(SQLError) {
        guard round.isPartial, isPostgres else {
            try run("UPDATE revision_counter SET value = value WHERE id = 1")
            return
        }
        // Conflicts with that update, but not with itself.
        try define("LOCK TABLE revision_counter IN SHARE MODE")
        try run(each: round.readings.map(\.project).sorted().map { [.text($0)] }) {
            "SELECT id FROM projects WHERE id IN (\($0)) ORDER BY id FOR NO KEY UPDATE"
        }
    }

    fileprivate func days(for round: MeterRound) throws(SQLError) -> [MeterDay] {
        let (selection, day) = ("\(MeterDay.select) WHERE day = $1", SQLValue.number(round.at.day))
        guard round.isPartial else { return try run(selection, day).map(MeterDay.init(row:)) }
        let tenants: [[SQLValue]] = Set(round.readings.map(\.tenant)).map { [.text($0)] }
        return try run([day], each: tenants) { "\(selection) AND tenant IN (\($0))" }.map(MeterDay.init(row:))
    }

    private func totals(for round: MeterRound) throws(SQLError) -> [SQLRow] {
        let selection = "SELECT source, account, \(Quantities.columns) FROM billing_totals"
        guard round.isPartial else { return try run(selection) }
        return try run(each: round.accounts.map { [.text($0)] }) {
            "\(selection) WHERE source IN (SELECT source FROM billing_sources) AND account IN (\($0))"
        }
    }

    fileprivate func readingTimes() throws(SQLError) -> [String: Timestamp] {
        try run("SELECT source, read_at FROM billing_sources").keyedByText { row throws(SQLError) in try row.time() }
    }

    fileprivate func sources(_ times: [String: Timestamp], for round: MeterRound) throws(SQLError) -> [String:
        MeterRound.Source]
    {
        var sources = times.mapValues { MeterRound.Source(readAt: $0) }
        for var row in try totals(for: round) {
            let (name, account) = (try row.text(), try row.text())
            sources[name]?.totals[account] = try Quantities(from: &row)
        }
        return sources
    }
}

extension MergedTable {
    fileprivate static let sources = MergedTable("billing_sources", key: ["source"], ["read_at": .replaced])
    fileprivate static let totals = MergedTable(
        "billing_totals", key: ["source", "account"],
        [
            "requests": .replaced, "scores": .replaced, "entries": .replaced, "stored_bytes": .replaced,
            "webhooks": .replaced,
        ])
    fileprivate static let meterDays = MergedTable(
        "billing_days", key: ["tenant", "day", "project"],
        [
            "plan": .replaced, "requests": .replaced, "scores": .replaced, "entries": .replaced,
            "stored_bytes": .replaced, "webhooks": .replaced,
        ])
    fileprivate static let keyDays = MergedTable(
        "billing_key_days", key: ["project", "day", "api_key"], ["requests": .added])
}

extension Quantities {
    fileprivate static let columns = Meter.allCases.map(\.rawValue).joined(separator: ", ")

    fileprivate var cells: [SQLValue] { Meter.allCases.map { .integer(self[$0]) } }

    fileprivate init(from row: inout SQLRow) throws(SQLError) {
        self.init()
        for meter in Meter.allCases { self[meter] = try row.integer() }
    }
}

extension MeterDay {
    fileprivate static let select = "SELECT tenant, day, project, plan, \(Quantities.columns) FROM billing_days"

    fileprivate var cells: [SQLValue] { [.text(tenant), .number(day), .text(project), .text(plan)] + quantities.cells }

    fileprivate init(row: SQLRow) throws(SQLError) {
        var row = row
        try self.init(
            tenant: row.text(), day: row.number(), project: row.text(), plan: row.text(), Quantities(from: &row))
    }
}
