package import EventHistories
internal import Leaderboards

// What has changed for webhooks. If nothing has, that takes one statement, however many projects there are.
extension SQLHistory {
    /// Wakes the observers of this process if events or endpoints have changed on any node.
    package func poll(_ last: inout HistoryMark?) async throws(FeedError) {
        var mark = try await read { (connection) throws(SQLError) in try connection.mark() }
        // Any write to the server changes it.
        mark.snapshot = nil
        if mark != last { sharing.announceChange() }
        last = mark
    }

    package func deliveryOverview(since last: HistoryMark?) async throws(FeedError) -> DeliveryOverview {
        try await read { (connection) throws(SQLError) in
            var overview = DeliveryOverview()
            overview.mark = try connection.mark()
            if overview.mark.endpointChange != last?.endpointChange {
                overview.endpoints = try connection.standings("changed > $1", .integer(last?.endpointChange ?? -1))
            }
            if overview.mark.turn == last?.turn, overview.mark.turnSum == last?.turnSum { return overview }
            overview.ends = try connection.projectEnds(since: last).dictionary { row throws(SQLError) in
                (try row.text(), try row.place())
            }
            return overview
        }
    }

    package func standings(in project: String) async throws(FeedError) -> [EndpointKey: EndpointStanding] {
        try await read(for: project, isUrgent: true) { (connection) throws(SQLError) in
            try connection.standings("project = $1", .text(project))
        }
    }
}

extension SQLConnection {
    fileprivate func mark() throws(SQLError) -> HistoryMark {
        let concurrent = "(SELECT COALESCE(SUM(turn), 0) FROM history_shard_turns), txid_current_snapshot()::text"
        let statement =
            "SELECT \(lastTurnExpression), value, \(isPostgres ? concurrent : "0, NULL")"
            + " FROM history_endpoint_changes WHERE id = 1"
        guard var row = try run(statement).first else {
            throw .failed("the history has no counter of its transactions")
        }
        var mark = HistoryMark(turn: try row.integer(), endpointChange: try row.integer())
        (mark.turnSum, mark.snapshot) = (try row.integer(), try row.optionalText())
        return mark
    }

    fileprivate func projectEnds(since mark: HistoryMark?) throws(SQLError) -> [SQLRow] {
        let statement = "SELECT project, turn, number FROM history_projects WHERE turn > $1"
        guard let mark, let snapshot = mark.snapshot else { return try run(statement, .integer(mark?.turn ?? -1)) }
        // A lower turn can only be that of a transaction which hadn't committed at the mark.
        return try run(
            statement + " OR writer >= txid_snapshot_xmin($2::text::txid_snapshot)"
                + " AND NOT txid_visible_in_snapshot(writer, $2::text::txid_snapshot)",
            .integer(mark.turn), .text(snapshot))
    }

    fileprivate func standings(
        _ condition: String, _ value: SQLValue
    ) throws(SQLError) -> [EndpointKey: EndpointStanding] {
        let statement = """
            SELECT project, id, turn, number, rare_turn, rare_number, failing_since, rests_until, paused_at,
                pause_reason, revision, (
                    SELECT d.attempts FROM history_deliveries d
                    WHERE d.project = e.project AND d.endpoint = e.id AND d.state = 'waiting'
                    ORDER BY d.turn, d.number LIMIT 1)
            FROM history_endpoints e WHERE \(condition)
            """
        return try run(statement, value).dictionary { row throws(SQLError) in
            try (EndpointKey(project: row.text(), id: row.text()), EndpointStanding(&row))
        }
    }
}

extension EndpointStanding {
    /// Both revisions share one column, so that a node of an older version sees every change.
    static let noticeStep: Int64 = 1 << 24

    fileprivate init(_ row: inout SQLRow) throws(SQLError) {
        self.init()
        place = try OutletPlace(&row)
        health.failingSince = try row.optionalInteger().map(Timestamp.init(milliseconds:))
        health.restsUntil = try row.optionalInteger().map(Timestamp.init(milliseconds:))
        let pausedAt = try row.optionalInteger()
        let reason = try row.optionalText()
        if let pausedAt {
            pause = Pause(Pause.Reason(rawValue: reason ?? "") ?? .asked, at: .init(milliseconds: pausedAt))
        }
        (noticeRevision, revision) = try row.integer().quotientAndRemainder(dividingBy: Self.noticeStep)
        hasWaiting = try row.optionalInteger() != nil
    }
}
