package import EventHistories
internal import Leaderboards

extension HistorySchema {
    /// The row of `history_turn` that a restore adds: -1 while it runs, and then the turn at which it ended.
    /// Its `log_end` is the last turn whose events were loaded.
    static let restoreRow: Int64 = 3
}

// The steps of a restore, in order. No node uses the database meanwhile.
extension SQLHistory {
    /// Whether it is empty, or has only what an interrupted restore has left.
    package func isRestorable() async throws(FeedError) -> Bool {
        try await read { (connection) throws(SQLError) in
            let (turn, mark) = (try connection.lastTurn(), try connection.restoreMark())
            return turn == 0 || mark == -1
        }
    }

    /// Gives the content up: nodes refuse the database from now on, and `beginRestore` clears it.
    ///
    /// - Parameter installation: nil if unknown. The history of another one is refused.
    package func abandon(for installation: Int64?) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            if let installation, try connection.hasTable(named: "history_owner"),
                let owner = try connection.integer("SELECT installation FROM history_owner"), owner != installation
            {
                throw .failed("the database belongs to another installation")
            }
            try connection.run(
                "INSERT INTO history_turn (id, value) VALUES (\(HistorySchema.restoreRow), -1)"
                    + " ON CONFLICT (id) DO UPDATE SET value = -1")
        }
    }

    /// Prepares an empty database, or clears what an interrupted restore has left. Returns false for any other.
    ///
    /// - Parameter isResuming: also clears a completely restored history that no node has added to
    package func beginRestore(isResuming: Bool) async throws(FeedError) -> Bool {
        try await writeAtLength { (connection) throws(SQLError) in
            let (turn, mark) = (try connection.lastTurn(), try connection.restoreMark())
            guard turn == 0 || mark == -1 || isResuming && mark == turn else { return false }
            if connection.isPostgres {
                // Waits for the writes that running nodes have begun.
                let names = HistoryTable.all.map(\.name).joined(separator: ", ")
                try connection.define("LOCK TABLE \(names) IN EXCLUSIVE MODE")
            }
            for table in try connection.volumeTables() { try connection.define("DROP TABLE \(table.name)") }
            for table in HistoryTable.all { try connection.define("DELETE FROM \(table.name)") }
            if connection.isPostgres { try connection.define("DELETE FROM history_shard_turns") }
            try connection.run("INSERT INTO history_turn (id, value) VALUES (\(HistorySchema.restoreRow), -1)")
            return true
        }
    }

    /// Applies frames in one transaction.
    package func apply(_ frames: [HistoryFrame], _ load: inout HistoryLoad) async throws(FeedError) {
        load = try await writeAtLength { [before = load] (connection) throws(SQLError) in
            var load = before
            for frame in frames { try load.apply(frame, connection) }
            return load
        }
    }

    /// `places()`, which refuses a history that is being restored.
    package func restoredPlaces() async throws(FeedError) -> FeedPlaces {
        try await read { (connection) throws(SQLError) in try connection.places() }
    }

    /// Adapts deliveries and replays, which may be older or newer than the restored shards.
    ///
    /// - Parameter served: endpoints that get no earlier events if the history has forgotten them
    package func reconcile(_ load: HistoryLoad, served: [EndpointKey]) async throws(FeedError) {
        try await writeAtLength { (connection) throws(SQLError) in
            try connection.run(
                "UPDATE history_turn SET log_end = $1 WHERE id = \(HistorySchema.restoreRow)", .integer(load.turn))
            // Their events get new places, where the endpoints find them again.
            try connection.run("DELETE FROM history_deliveries WHERE turn > $1", .integer(load.turn))
            try connection.run(
                "DELETE FROM history_attempts WHERE NOT EXISTS (SELECT 1 FROM history_deliveries d"
                    + " WHERE d.project = history_attempts.project AND d.endpoint = history_attempts.endpoint"
                    + " AND d.event = history_attempts.event)")
            for endpoint in served {
                try connection.run(
                    "INSERT INTO history_endpoints (project, id, turn, number, revision) VALUES ($1, $2, $3, $4, 0)"
                        + " ON CONFLICT DO NOTHING",
                    .text(endpoint.project), .text(endpoint.id), .integer(load.turn), .integer(.max))
            }
        }
        let limit = load.limit?.milliseconds ?? .max
        for key in try await replayedLeaderboards() {
            let found: Replay?
            // A damaged row mustn't prevent a restore. The node reports it, as it did before.
            do throws(FeedError) { found = try await self.replay(of: key) } catch .failed { continue }
            guard var replay = found else { continue }
            if replay.progress.startedAt > limit {
                try await remove(replay)
                continue
            }
            if replay.progress.decidedAt > limit { replay.progress.isExchanging = false }
            (replay.progress.markSearch, replay.progress.isRestored) = (nil, true)
            _ = try await update(&replay)
        }
    }

    /// Removes the feed's progress, so that it can begin after the restored records.
    package func forgetLog(isReplaced: Bool = true) async throws(FeedError) {
        try await writeAtLength { (connection) throws(SQLError) in
            for table in ["places", "boards", "backlogs", "backlog_notes"] {
                try connection.run("DELETE FROM history_\(table)")
            }
            try connection.run("UPDATE history_turn SET log_end = NULL WHERE id = 1")
            if isReplaced { try connection.run("UPDATE history_counted SET position = 0") }
        }
    }

    package func finishRestore() async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            _ = try connection.run(
                "UPDATE history_turn SET value = $1 WHERE id = \(HistorySchema.restoreRow)",
                .integer(try connection.lastTurn()))
        }
    }

    /// A write with the timeout of a migration.
    func writeAtLength<Value: Sendable>(
        _ body: @escaping @Sendable (any SQLConnection) throws(SQLError) -> Value
    ) async throws(FeedError) -> Value {
        do throws(SQLError) { return try await migratedDatabase().migrate(body) } catch { throw error.forReaders }
    }
}

extension SQLConnection {
    func refuseUnfinishedRestore() throws(SQLError) {
        if try restoreMark() == -1 {
            throw .failed("a restore into this database hasn't finished: run it again, or name an empty one")
        }
    }

    func restoreMark() throws(SQLError) -> Int64? {
        try integer("SELECT value FROM history_turn WHERE id = \(HistorySchema.restoreRow)")
    }
}
