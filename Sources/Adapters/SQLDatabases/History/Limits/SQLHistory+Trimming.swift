package import EventHistories
package import Leaderboards

extension SQLHistory {
    package func trims(of project: String) async throws(FeedError) -> [HistoryPart: Timestamp] {
        try await read(for: project) { (connection) throws(SQLError) in
            try connection.run("SELECT part, at FROM history_trims WHERE project = $1", .text(project)).dictionary {
                row throws(SQLError) in try (row.knownCase(), Timestamp(milliseconds: row.integer()))
            }
        }
    }

    package func trim(_ part: HistoryPart, of project: String, by byteCount: Int, at now: Timestamp)
        async throws(FeedError)
    {
        if part == .players { return try await removePlayers(of: project, freeing: byteCount, notingAt: now) }
        var rest = try await byteCount - trimHeaviestPlayers(part, of: project, by: byteCount)
        // Their sizes are estimates. If this wasn't enough, the next check comes back.
        if rest < byteCount / 2 { return }
        for _ in 0..<32 where rest > 0 {
            let freed = try await write(for: project) { [rest] (connection) throws(SQLError) -> Int in
                if connection.isPostgres { try connection.lock(project: project) }
                if let rows = connection.rows(of: part) {
                    return try connection.trim(rows, part, of: project, by: rest, at: now)
                }
                return try connection.trimEvents(of: project, by: min(rest, 4 << 20), onlyScores: part == .scores)
            }
            rest = freed == 0 ? 0 : rest - freed
        }
    }

    /// Scans the players of all projects. Those who have played on one day only go first.
    ///
    /// - Parameter now: nil in a purge, which leaves nothing behind
    func removePlayers(of project: String, freeing byteCount: Int, notingAt now: Timestamp?) async throws(FeedError) {
        let (bytes, size) = try await read(for: project) { (connection) throws(SQLError) in
            (try connection.playerBytes(of: project), connection.playerSize)
        }
        if bytes.ever == 0 { return }
        let countMax = max(0, bytes.kept - byteCount) / size
        var keptCount = Int.max
        // The first pass only counts, because the size includes erased players.
        for pass in (countMax == 0 ? 2 : 0)...2 where keptCount > countMax {
            var rest = pass == 0 ? 0 : keptCount - countMax
            var next: String? = ""
            keptCount = 0
            while let start = next {
                if Task.isCancelled { throw .unavailable("the removal of players was interrupted") }
                let page = try await read(for: project) { (connection) throws(SQLError) in
                    try connection.players(of: project, after: start)
                }
                let gone = page.players.filter { pass == 2 || !$0.isRegular }.prefix(rest).map(\.digest)
                (next, rest, keptCount) = (page.end, rest - gone.count, keptCount + page.players.count - gone.count)
                if gone.isEmpty { continue }
                try await write(for: project) { (connection) throws(SQLError) in
                    if connection.isPostgres { try connection.lock(project: project) }
                    try connection.run(each: gone.map { [.text($0)] }) {
                        "DELETE FROM history_players WHERE player IN (\($0))"
                    }
                    if let now { try connection.note(.players, of: project, through: now.milliseconds) }
                }
            }
        }
        if now == nil { return }
        let correction = VolumeSize(rowBytes: keptCount * size - bytes.ever).values(project, 0)
        try await write(for: project) { (connection) throws(SQLError) in
            try VolumeSize.table.merge([correction], connection)
        }
    }
}

// Each trim returns the bytes that it has freed. Precondition: the transaction has the project's lock.
extension SQLConnection {
    fileprivate func trim(
        _ rows: PartRows, _ part: HistoryPart, of project: String, by byteCount: Int, at now: Timestamp
    )
        throws(SQLError) -> Int
    {
        let (table, key) = (rows.table, rows.table.key)
        let oldest = "SELECT * FROM \(table.name) WHERE \(rows.condition) ORDER BY \(rows.order) LIMIT 1000"
        let statement = """
            SELECT \(rows.size), \(rows.time ?? "NULL"), \(table.columns.joined(separator: ", "))
            FROM (\(oldest)) AS \(table.name) ORDER BY \(rows.order)
            """
        let match = key.enumerated().map { "\($1) = $\($0 + 1)" }.joined(separator: " AND ")
        let tables = table.name == HistoryTable.deliveries.name ? [table, .attempts] : [table]
        var (freed, latest) = (0, Int64.min)
        for var row in try run(statement, .text(project)) where freed < byteCount {
            freed += try row.number()
            latest = max(latest, try row.optionalInteger() ?? now.milliseconds)
            let values = Array(try table.values(of: row).prefix(key.count))
            for table in tables { try run("DELETE FROM \(table.name) WHERE \(match)", values) }
        }
        if freed > 0 { try note(part, of: project, through: latest) }
        return freed
    }

    /// Drops everything up to one place, so that strikes and replays find what they would after an expiry.
    fileprivate func trimEvents(of project: String, by byteCount: Int, onlyScores: Bool) throws(SQLError) -> Int {
        let owners = [project, EventQuery.reserve(of: project)]
        for volume in try volumes(from: .start) {
            let oldest = try oldestEvents(of: owners, in: volume, onlyScores: onlyScores)
            var (freed, end, latest) = (0, EventPlace.start, Int64.min)
            for event in oldest where freed < byteCount {
                (freed, end, latest) = (freed + event.size, event.place, max(latest, event.at))
            }
            if freed == 0 {
                // Repairs, restores and older nodes remove events without subtracting them.
                try run(
                    "UPDATE history_sizes SET block_bytes = 0\(onlyScores ? "" : ", row_bytes = 0")"
                        + " WHERE project IN ($1, $2) AND volume = $3", owners.map(SQLValue.text) + [.integer(volume)])
                continue
            }
            for owner in owners {
                latest = max(latest, try scores(of: owner, in: volume)?.removeFirst(through: end) ?? .min)
                if onlyScores { continue }
                try removeEvents(of: owner, in: volume, where: "(turn, number) <= ($2, $3)", end.values)
            }
            try note(.scores, of: project, through: latest)
            if !onlyScores { try note(.events, of: project, through: latest) }
            return freed
        }
        return 0
    }

    /// The first rows and blocks, in order and with none missing in between.
    private func oldestEvents(of owners: [String], in volume: Int64, onlyScores: Bool) throws(SQLError)
        -> [(place: EventPlace, size: Int, at: Int64)]
    {
        var selections = onlyScores ? [] : ["turn, number, \(eventSize), at FROM history_events_\(volume)"]
        if let scores = try scores(of: owners[0], in: volume) {
            selections += [scores.sealedTable, scores.tailTable].map {
                "last_turn, last_number, \(blockSize), latest_at FROM \($0)"
            }
        }
        let countMax = 1000
        var (all, end) = ([(place: EventPlace, size: Int, at: Int64)](), EventPlace.end)
        for selection in selections {
            for owner in owners {
                let rows = try run(
                    "SELECT \(selection) WHERE project = $1 ORDER BY 1, 2 LIMIT \(countMax)", .text(owner))
                for var row in rows { try all.append((row.place(), row.number(), row.integer())) }
                if rows.count == countMax { end = min(end, all[all.count - 1].place) }
            }
        }
        return all.filter { $0.place <= end }.sorted { $0.place < $1.place }
    }

    /// A project's players among the next of all. `end` is nil on the last page.
    fileprivate func players(of project: String, after start: String) throws(SQLError) -> (
        players: [(digest: String, isRegular: Bool)], end: String?
    ) {
        var last = try run(
            "SELECT player FROM history_players WHERE player > $1 ORDER BY player LIMIT 1 OFFSET 10000", .text(start)
        ).first
        let end = try last?.text()
        let rows = try run(
            "SELECT player, last_day - first_day FROM history_players WHERE player > $1 AND player <= $2 AND owner = $3",
            .text(start), .text(end ?? "~"), .number(ProjectLock.id(of: project)))
        return (try rows.decode { row throws(SQLError) in try (row.text(), row.integer() > 0) }, end)
    }

    func note(_ part: HistoryPart, of project: String, through milliseconds: Int64) throws(SQLError) {
        try MergedTable("history_trims", key: ["project", "part"], ["at": .greatest])
            .merge([[.text(project), .text(part.rawValue), .integer(milliseconds)]], self)
    }
}
