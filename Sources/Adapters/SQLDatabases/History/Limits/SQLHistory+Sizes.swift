package import EventHistories

/// The bytes of a project's events in one volume, up to a row and a block.
///
/// Measuring continues from there, so the feed pays nothing for it, and the events of older nodes count too.
struct VolumeSize {
    static let table = MergedTable(
        "history_sizes", key: ["project", "volume"],
        ["turn": .replaced, "number": .replaced, "block": .replaced, "row_bytes": .replaced, "block_bytes": .replaced])
    /// Tails count as this block. They are rewritten often, so they are stored only once their volume has ended.
    static let tail = Int.max - 1
    /// How many rows and blocks one transaction measures.
    fileprivate static let stepCount = 4096

    var place = EventPlace.start
    /// The first block that isn't measured.
    var block = 0
    var rowBytes = 0
    var blockBytes = 0

    func values(_ project: String, _ volume: Int64) -> [SQLValue] {
        [.text(project), .integer(volume)] + place.values + [block, rowBytes, blockBytes].map(SQLValue.number)
    }
}

extension SQLHistory {
    package func activityMarks() async throws(FeedError) -> [String: Int64] {
        let statement = """
            SELECT project, turn FROM history_projects UNION ALL SELECT project, as_of FROM history_counted
            UNION ALL SELECT project, position FROM history_counted
            """
        let marks = try await select(statement) { row throws(SQLError) in try (row.text(), row.integer()) }
        return Dictionary(marks, uniquingKeysWith: &+)
    }

    package func sizes(of project: String) async throws(FeedError) -> [HistoryPart: Int] {
        var events = try await read(for: project) { (connection) throws(SQLError) in
            try connection.measureEvents(of: project, stores: false)
        }
        for _ in 0..<16 where events.readCount >= 256 {
            events = try await write(for: project) { (connection) throws(SQLError) in
                if connection.isPostgres { try connection.lock(project: project) }
                return try connection.measureEvents(of: project, stores: true)
            }
            if events.readCount < VolumeSize.stepCount { break }
        }
        return try await read(for: project) { [measured = events.sizes] (connection) throws(SQLError) in
            var sizes = measured
            for part in HistoryPart.allCases {
                guard let rows = connection.rows(of: part) else { continue }
                let statement = "SELECT COALESCE(SUM(\(rows.size)), 0) FROM \(rows.table.name) WHERE \(rows.condition)"
                sizes[part] = Int(try connection.integer(statement, .text(project)) ?? 0)
            }
            sizes[.players] = try connection.playerBytes(of: project).kept
            return sizes
        }
    }
}

/// The rows of a part that has a table, as pieces of SQL. The project is `$1`.
struct PartRows {
    let table: HistoryTable
    let condition: String
    let size: String
    /// The oldest first.
    let order: String
    /// Nil if the time of the trim is noted.
    var time: String?
}

// The constants in sizes stand for the other columns and the indexes.
extension SQLConnection {
    var eventSize: String { "160 + \(length("details")) + \(length("leaderboard")) + 2 * \(length("member"))" }
    var blockSize: String { "128 + 4 * scores + length(numbers) + length(texts)" }
    var playerSize: Int { 40 }

    func rows(of part: HistoryPart) -> PartRows? {
        switch part {
        case .scores, .events, .players: return nil
        case .deliveries, .waitingDeliveries:
            let size = """
                400 + \(length("details")) + (SELECT COALESCE(SUM(240 + \(length("answer"))), 0) FROM history_attempts a
                WHERE a.project = $1 AND a.endpoint = history_deliveries.endpoint AND a.event = history_deliveries.event)
                """
            return PartRows(
                table: .deliveries, condition: "project = $1 AND state \(part == .deliveries ? "<>" : "=") 'waiting'",
                size: size, order: "\(Delivery.bulkCondition) DESC, queued_at", time: "queued_at")
        case .analytics:
            return PartRows(
                table: .spans, condition: "project = $1 AND leaderboard > ''", size: "160", order: "step, start")
        case .distributions:
            return PartRows(table: .spreads, condition: "project = $1", size: "100 + length(scores)", order: "day")
        }
    }

    /// The size of all players that a project has had, and of those that no trim has found gone.
    func playerBytes(of project: String) throws(SQLError) -> (ever: Int, kept: Int) {
        let statement = "SELECT COALESCE(SUM(new_players), 0) FROM history_days WHERE project = $1"
        let ever = playerSize * Int(try integer(statement, .text(project)) ?? 0)
        return (ever, max(0, ever + (try sizes(of: project)[0]?.rowBytes ?? 0)))
    }

    /// Deletes rows of events, and subtracts those that were measured.
    ///
    /// - Parameter condition: its values begin at `$2`
    func removeEvents(of project: String, in volume: Int64, where condition: String, _ values: [SQLValue])
        throws(SQLError)
    {
        let rows = try run(
            "DELETE FROM history_events_\(volume) WHERE project = $1 AND \(condition) RETURNING turn, number, \(eventSize)",
            [.text(project)] + values)
        guard !rows.isEmpty, var size = try sizes(of: project)[volume] else { return }
        for var row in rows {
            if try row.place() <= size.place { size.rowBytes -= try row.number() }
        }
        try VolumeSize.table.merge([size.values(project, volume)], self)
    }

    private func length(_ column: String) -> String {
        "COALESCE(\(isPostgres ? "octet_length(\(column))" : "length(CAST(\(column) AS BLOB))"), 0)"
    }

    private func sizes(of project: String) throws(SQLError) -> [Int64: VolumeSize] {
        try run(
            "SELECT volume, turn, number, block, row_bytes, block_bytes FROM history_sizes WHERE project = $1",
            .text(project)
        ).dictionary { row throws(SQLError) in
            try (
                row.integer(),
                VolumeSize(place: row.place(), block: row.number(), rowBytes: row.number(), blockBytes: row.number())
            )
        }
    }

    /// - Parameter stores: needs the project's lock
    fileprivate func measureEvents(of project: String, stores: Bool) throws(SQLError) -> (
        sizes: [HistoryPart: Int], readCount: Int
    ) {
        var (sums, readCount) = ([HistoryPart.events: 0, .scores: 0], 0)
        let volumes = try volumes(from: .start)
        for owner in [project, EventQuery.reserve(of: project)] {
            let stored = try sizes(of: owner)
            let first = stored.keys.max() ?? 0
            for volume in volumes {
                var size = stored[volume] ?? VolumeSize()
                if volume >= first, size.block != .max, readCount < VolumeSize.stepCount {
                    let (count, tail) = try advance(&size, of: owner, in: volume)
                    let hasEnded = volume != volumes.last && count < VolumeSize.stepCount
                    // An empty volume costs its statements.
                    readCount += count + 16
                    if hasEnded { size.block = .max }
                    if hasEnded { size.blockBytes += tail } else { sums[.scores]! += tail }
                    if stores { try VolumeSize.table.merge([size.values(owner, volume)], self) }
                }
                sums[.events]! += max(0, size.rowBytes)
                sums[.scores]! += max(0, size.blockBytes)
            }
        }
        return (sums, readCount)
    }

    private func advance(_ size: inout VolumeSize, of project: String, in volume: Int64) throws(SQLError) -> (
        readCount: Int, tailBytes: Int
    ) {
        let rows = try run(
            "SELECT turn, number, \(eventSize) FROM history_events_\(volume) WHERE project = $1"
                + " AND (turn, number) > ($2, $3) ORDER BY turn, number LIMIT \(VolumeSize.stepCount)",
            [.text(project)] + size.place.values)
        for var row in rows { (size.place, size.rowBytes) = try (row.place(), size.rowBytes + row.number()) }
        guard let scores = try scores(of: project, in: volume) else { return (rows.count, 0) }
        let blocks = try run(
            "SELECT block, \(blockSize) FROM \(scores.sealedTable) WHERE project = $1 AND block >= $2"
                + " ORDER BY block LIMIT \(VolumeSize.stepCount)", .text(project), .number(size.block))
        for var row in blocks { (size.block, size.blockBytes) = try (row.number() + 1, size.blockBytes + row.number()) }
        let tail = try integer(
            "SELECT COALESCE(SUM(\(blockSize)), 0) FROM \(scores.tailTable) WHERE project = $1", .text(project))
        return (rows.count + blocks.count, Int(tail ?? 0))
    }
}

extension ProjectScores {
    /// Adds a stored block to the project's size or subtracts it, if its number was measured already.
    func count(block number: Int, of table: String, sign: Int) throws(SQLError) {
        try connection.run(
            """
            UPDATE history_sizes SET block_bytes = block_bytes
                + $1 * (SELECT \(connection.blockSize) FROM \(table) WHERE project = $2 AND block = $3)
            WHERE project = $2 AND volume = $4 AND block > $5
            """, .number(sign), .text(project), .number(number), .integer(volume),
            .number(table == sealedTable ? number : VolumeSize.tail))
    }
}
