internal import EventHistories
package import Leaderboards

/// Applies the frames of a snapshot, and then those of later changes.
package struct HistoryLoad: Sendable {
    private enum Section { case snapshot, changes(turn: Int64), skipped }

    /// Later changes are skipped.
    let limit: Timestamp?
    private var section: Section?
    /// Nil until the snapshot has begun.
    package private(set) var snapshotTime: Timestamp?
    private(set) var snapshotTurn: Int64 = 0
    /// The events up to this turn are loaded.
    private(set) var turn: Int64 = 0
    /// Whether changes are missing. Later events then come from the records.
    private var isChainBroken = false

    package init(until limit: Timestamp?) { self.limit = limit }

    /// Whether the frames so far are a whole snapshot and whole changes.
    package var isComplete: Bool { snapshotTime != nil && section == nil }

    mutating func apply(_ frame: HistoryFrame, _ connection: any SQLConnection) throws(SQLError) {
        switch (frame.kind, section) {
        case (.record, nil), (.rows, .skipped?), (.removal, .skipped?): break
        case (.snapshot, nil) where snapshotTime == nil:
            var header = SQLRow(try frame.rows().first ?? [])
            snapshotTime = Timestamp(milliseconds: try header.integer())
            snapshotTurn = try header.integer()
            (turn, section) = (snapshotTurn, .snapshot)
        case (.changes, nil): try beginChanges(SQLRow(try frame.rows().first ?? []), connection)
        case (.rows, .snapshot?): try insert(frame, connection)
        case (.rows, .changes?), (.removal, .changes?): try change(frame, connection)
        case (.end, let ended?):
            if case .changes(let last) = ended, !isChainBroken { turn = last }
            // The copied row has only the last exclusive turn.
            if case .snapshot = ended { try raiseTurn(to: snapshotTurn, connection) }
            section = nil
        default: throw HistoryFrame.damaged
        }
    }

    private func insert(_ frame: HistoryFrame, _ connection: any SQLConnection) throws(SQLError) {
        if let sqlite = connection as? SQLiteConnection, case let (table, columns, rest) = try frame.heading(),
            table.upkeep == .derived || table.volume != nil
        {
            return try sqlite.insert(from: rest, into: table.name, columns)
        }
        let (table, columns, all) = try frame.tableRows()
        var rows = all
        if table.name == HistoryTable.turn.name { rows.removeAll { $0[0] == .integer(HistorySchema.restoreRow) } }
        for index in rows.indices where table.hasBlocks && connection.isPostgres {
            // Postgres's functions can't read gzip.
            guard case .bytes(let texts)? = rows[index].last, texts.first != 0 else { continue }
            let stored = try Self.block(in: rows[index]).block
            var plain = ScoreBlock(try stored.scores()[...], compresses: false)
            plain.latest = stored.latest
            rows[index].replaceSubrange(table.keyCount..., with: plain.values)
        }
        try createVolumes(listedIn: rows, of: table, connection)
        try connection.insert(rows, into: table.name, columns)
    }

    private mutating func beginChanges(_ header: SQLRow, _ connection: any SQLConnection) throws(SQLError) {
        guard let snapshotTime else { throw HistoryFrame.damaged }
        var header = header
        let time = Timestamp(milliseconds: try header.integer())
        let (end, start) = (try header.integer(), try header.optionalInteger())
        // Cursors may have been handed out up to here, even beyond the restored point.
        try raiseTurn(to: end, connection)
        section = .skipped
        if time > limit ?? time { return }
        if start ?? end > turn || start == nil && time > snapshotTime { isChainBroken = true }
        if end >= turn { section = .changes(turn: end) }
    }

    private func raiseTurn(to turn: Int64, _ connection: any SQLConnection) throws(SQLError) {
        try connection.run("UPDATE history_turn SET value = $1 WHERE id = 1 AND value < $1", .integer(turn))
    }

    private func change(_ frame: HistoryFrame, _ connection: any SQLConnection) throws(SQLError) {
        let (table, columns, rows) = try frame.tableRows()
        if isChainBroken, table.upkeep != .state { return }
        if frame.kind == .removal {
            for row in rows {
                let given = zip(columns, row).filter { $0.1 != .null }
                let conditions = given.enumerated().map { " AND \($1.0) = $\($0 + 1)" }.joined()
                try connection.run("DELETE FROM \(table.name) WHERE TRUE\(conditions)", given.map { $0.1 })
            }
        } else if table.hasBlocks, let volume = table.volume {
            try append(blocks: rows, to: volume, connection)
        } else {
            try createVolumes(listedIn: rows, of: table, connection)
            // An event that the snapshot lacks may have been erased.
            let new = rows.filter { row in
                guard table.volume != nil, case .integer(let own) = row[1] else { return true }
                return own > turn
            }
            let updates = columns.dropFirst(table.keyCount).map { "\($0) = excluded.\($0)" }.joined(separator: ", ")
            let conflict = "ON CONFLICT (\(table.key.joined(separator: ", ")))"
            let action = updates.isEmpty ? "NOTHING" : "UPDATE SET \(updates)"
            try connection.run(each: new) {
                "INSERT INTO \(table.name) (\(columns.joined(separator: ", "))) VALUES \($0) \(conflict) DO \(action)"
            }
        }
    }

    private func append(blocks rows: [[SQLValue]], to volume: Int64, _ connection: any SQLConnection) throws(SQLError) {
        var runs: [(project: String, blocks: [NewBlock])] = []
        for row in rows {
            // A block that was merged from a tail repeats earlier scores.
            let (project, block) = try Self.block(in: row)
            guard let new = try NewBlock(block, after: turn, compresses: !connection.isPostgres) else { continue }
            let smallest = min(new.block.count, runs.last?.blocks[0].block.count ?? 0)
            if runs.last?.project != project || smallest < ProjectScores.sealedCountMin { runs.append((project, [])) }
            runs[runs.count - 1].blocks.append(new)
        }
        for run in runs { try ProjectScores.append([run], to: volume, connection) }
    }

    private func createVolumes(listedIn rows: [[SQLValue]], of table: HistoryTable, _ connection: any SQLConnection)
        throws(SQLError)
    {
        let isPacked = table.name == HistoryTable.packedVolumes.name
        guard isPacked || table.name == HistoryTable.volumes.name else { return }
        for values in rows where try table.rows("WHERE number = $1", [values[0]], in: connection).isEmpty {
            guard case .integer(let volume) = values[0] else { throw HistoryFrame.damaged }
            for statement in isPacked ? HistorySchema.blockTables(volume) : HistorySchema.volume(volume) {
                try connection.define(statement)
            }
        }
    }

    private static func block(in values: [SQLValue]) throws(SQLError) -> (project: String, block: ScoreBlock) {
        var row = SQLRow(values)
        let project = try row.text()
        _ = try row.integer()
        return (project, try ScoreBlock(&row))
    }
}
