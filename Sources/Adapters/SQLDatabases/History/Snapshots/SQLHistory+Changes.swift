package import EventHistories
package import Leaderboards

extension SQLHistory: HistoryChangeSource {
    package func changes(since cursor: HistoryCursor?, at now: Timestamp) async throws(FeedError) -> HistoryChanges {
        try await read { (connection) throws(SQLError) in try connection.changes(since: cursor, at: now) }
    }
}

extension SQLConnection {
    fileprivate func changes(since last: HistoryCursor?, at now: Timestamp) throws(SQLError) -> HistoryChanges {
        let turn = try settledTurn()
        var cursor = HistoryCursor(turn: turn, at: now, identity: try identity(at: turn))
        var isReplaced = false
        if let last { isReplaced = try !continues(last) || turn < last.turn }

        var scan = ChangeScan(connection: self, cache: last?.cache as? ChangeScan.Cache ?? ChangeScan.Cache())
        var start = isReplaced ? nil : last?.turn
        if let known = start, known < turn, try !scan.addEvents(after: known) {
            (scan, start) = (ChangeScan(connection: self, cache: ChangeScan.Cache()), nil)
        }
        try scan.addState(after: start ?? turn, at: now)
        try scan.addEndpoints(since: (last ?? cursor).milliseconds)
        cursor.cache = scan.cache

        var bytes: [UInt8] = []
        if start != turn || !scan.bytes.isEmpty {
            let header: [SQLValue] = [
                .integer(now.milliseconds), .integer(turn), isReplaced ? .null : .integer(start ?? turn),
            ]
            bytes = HistoryFrame(.changes, rows: [header]).encoded + scan.bytes + HistoryFrame.end.encoded
        }
        return HistoryChanges(bytes: bytes, cursor: cursor, needsSnapshot: start == nil)
    }

    /// A restored history continues the chain that it was loaded from, if it has all of it.
    private func continues(_ cursor: HistoryCursor) throws(SQLError) -> Bool {
        guard let end = try restoreMark(), cursor.turn < end else {
            return try identity(at: cursor.turn) == cursor.identity
        }
        let loaded = try integer("SELECT log_end FROM history_turn WHERE id = \(HistorySchema.restoreRow)")
        return loaded == cursor.turn
    }

    /// Differs after `pg_restore`, and in a database that lacks the last hour before a turn.
    private func identity(at turn: Int64) throws(SQLError) -> [Int64] {
        let table = try isPostgres ? integer("SELECT 'history_turn'::regclass::oid") : nil
        let hour = try integer(
            "SELECT first_turn FROM history_hours WHERE first_turn <= $1 ORDER BY hour DESC LIMIT 1", .integer(turn))
        return [table ?? 0, hour ?? 0]
    }
}

/// Collects changes in one read transaction: events by their turns, and small tables by comparing hashes of rows.
struct ChangeScan {
    /// By primary key.
    typealias Hashes = [[SQLValue]: Int]

    struct Cache: Sendable {
        var tables: [String: Hashes] = [:]
        var endpoints: [[SQLValue]: EndpointCache] = [:]
        var spreadsDueAt = Timestamp(milliseconds: 0)
    }

    static let eventByteCountMax = 64 << 20
    /// Distributions are daily samples, and finding the latest takes a scan.
    private static let spreadsInterval = Duration.seconds(600)
    /// How long after a project's last event the progress of publishing is followed.
    private static let publishingTurnCount = 60 * TurnClock.turnsPerSecond

    let connection: any SQLConnection
    var cache: Cache
    var bytes: [UInt8] = []

    /// Returns false if there are too many.
    mutating func addEvents(after turn: Int64) throws(SQLError) -> Bool {
        try addChanged(.volumes)
        try addChanged(.packedVolumes)
        try addChanged(.hours, "ORDER BY hour DESC LIMIT 48")
        try addChanged(.places)
        try mirror(.gaps)
        try mirror(.scoreGaps)
        // Always whole: a snapshot may have a backlog that began and ended between two scans.
        cache.tables[HistoryTable.backlogs.name] = nil
        try mirror(.backlogs)
        for volume in try connection.volumes(from: EventPlace(turn: turn, number: .max)) {
            let tables: [HistoryTable] = try connection.isPacked(volume) ? [.events, .blocks, .tails] : [.events]
            for table in tables.map({ $0.of(volume: volume) }) {
                for var last in try starts(in: table, after: turn) {
                    while case let rows = try table.page(after: last, staysInProject: true, in: connection),
                        let end = rows.last
                    {
                        add(.rows, table, rows)
                        if bytes.count > Self.eventByteCountMax { return false }
                        last = end
                    }
                }
            }
        }
        return true
    }

    mutating func addState(after turn: Int64, at now: Timestamp) throws(SQLError) {
        try addChanged(.projects, "WHERE turn > $1", .integer(turn - Self.publishingTurnCount))
        try addChanged(.endpointChanges)
        try addChanged(.delivered)
        try addChanged(.trims)
        try mirror(.replays)
        guard cache.spreadsDueAt <= now else { return }
        try addChanged(.spreads, "WHERE day >= $1", .integer(now.hour / 24 - 2))
        cache.spreadsDueAt = now.advanced(by: Self.spreadsInterval)
    }

    /// For each project with events after a turn, the key that their rows follow. It takes two index probes a project.
    private func starts(in table: HistoryTable, after turn: Int64) throws(SQLError) -> [[SQLValue]] {
        let (wanted, column) = table.hasBlocks ? ("block", "last_turn") : ("turn", "turn")
        let statement = """
            WITH RECURSIVE owners (name) AS (
                SELECT MIN(project) FROM \(table.name)
                UNION ALL
                SELECT (SELECT MIN(project) FROM \(table.name) WHERE project > name) FROM owners WHERE name IS NOT NULL)
            SELECT name, start FROM (
                SELECT name, (
                    SELECT \(wanted) FROM \(table.name) WHERE project = name AND \(column) > $1
                    ORDER BY \(column)\(table.hasBlocks ? ", last_number" : "") LIMIT 1) AS start
                FROM owners) AS starts
            WHERE start IS NOT NULL
            """
        return try connection.run(statement, .integer(turn)).decode { row throws(SQLError) in
            [.text(try row.text()), .integer(try row.integer() - 1), .integer(.max)]
        }
    }

    // MARK: Small tables

    mutating func add(_ kind: HistoryFrame.Kind, _ table: HistoryTable, _ rows: [[SQLValue]]) {
        if !rows.isEmpty { bytes += HistoryFrame(kind, table, rows).encoded }
    }

    /// Adds the new, changed and deleted rows of a table.
    mutating func mirror(_ table: HistoryTable) throws(SQLError) {
        let before = cache.tables[table.name]
        if before == nil { add(.removal, table, [[]]) }
        try addChanged(table)
        let after = cache.tables[table.name] ?? [:]
        add(.removal, table, (before ?? [:]).keys.filter { after[$0] == nil })
    }

    private mutating func addChanged(_ table: HistoryTable, _ clauses: String = "", _ values: SQLValue...)
        throws(SQLError)
    {
        let rows = try table.rows(clauses, values, in: connection)
        let changed = Self.changed(rows, of: table, updating: &cache.tables[table.name, default: [:]])
        add(.rows, table, changed)
    }

    /// Returns the rows whose hashes differ, each once.
    static func changed(_ rows: [[SQLValue]], of table: HistoryTable, updating hashes: inout Hashes) -> [[SQLValue]] {
        let before = exchange(&hashes, with: [:])
        return rows.filter { row in
            let (key, hash) = (Array(row.prefix(table.keyCount)), row.hashValue)
            return hashes.updateValue(hash, forKey: key) == nil && before[key] != hash
        }
    }
}
