package import EventHistories
internal import Events
package import Leaderboards
internal import ShardModel

extension SQLHistory: PurgeableHistory {
    /// The tables besides volumes. The feed itself removes the rows of `history_boards`.
    private static let purgedTables = [
        "visits", "replays", "rules", "review_places", "reviews", "endpoints", "deliveries", "attempts", "days",
        "spans", "score_gaps", "counted", "spreads", "sizes", "trims",
    ].map { HistoryTable(named: "history_\($0)")! }
    private static let purgedRowCountMax = 2000

    package func lastEventPlaces() async throws(FeedError) -> [String: EventPlace] {
        let places = try await select("SELECT project, turn, number FROM history_projects") { row throws(SQLError) in
            (try row.text(), try row.place())
        }
        return Dictionary(places) { $1 }
    }

    package func erasures(in project: String, after place: EventPlace) async throws(FeedError) -> [String: Timestamp] {
        struct Details: Decodable { let digest: String }
        return try await read { (connection) throws(SQLError) in
            var erasures: [String: Timestamp] = [:]
            for volume in try connection.volumes(from: place) {
                let statement = """
                    SELECT details, at FROM history_events_\(volume) WHERE project = $1 AND (turn, number) > ($2, $3)
                    AND type = '\(EventType.userErased.rawValue)' AND \(HistorySchema.isNews)
                    """
                for var row in try connection.run(statement, [.text(project)] + place.values) {
                    let digest = try StoredDocument.value(Details.self, "{\(try row.text())}").digest
                    let time = Timestamp(milliseconds: try row.integer())
                    erasures[digest] = max(time, erasures[digest] ?? time)
                }
            }
            return erasures
        }
    }

    package func removeActivity(of users: [[UInt8]], in project: String) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in try connection.removeActivity(of: users, in: project) }
    }

    package func purge(project: String) async throws(FeedError) {
        let last = try await lastEventPlaces()[project]
        let volumes = try await read { (connection) throws(SQLError) in try connection.volumes(from: .start) }
        for table in volumes.map(HistoryTable.events.of(volume:)) {
            try await removeRows(of: project, from: table, user: "member")
            try await removeRows(of: EventQuery.reserve(of: project), from: table)
        }
        for volume in volumes {
            for owner in [project, EventQuery.reserve(of: project)] {
                try await removeBlocks(of: owner, in: volume, activityIn: project)
            }
        }
        try await removePlayers(of: project, freeing: .max, notingAt: nil)
        try await removeRows(of: EventQuery.reserve(of: project), from: .sizes)
        for table in Self.purgedTables { try await removeRows(of: project, from: table) }
        // If the feed has added events meanwhile, the project stays listed.
        _ = try await write { (connection) throws(SQLError) in
            try connection.run(
                "DELETE FROM history_projects WHERE project = $1 AND turn = $2", .text(project),
                .integer(last?.turn ?? 0))
        }
    }

    private func removeBlocks(of owner: String, in volume: Int64, activityIn project: String) async throws(FeedError) {
        var isDone = false
        while !isDone {
            if Task.isCancelled { throw .unavailable("the purge was interrupted") }
            isDone = try await write { (connection) throws(SQLError) in
                try connection.lock(project: project)
                let users = try connection.scores(of: owner, in: volume)?.removeLast() ?? []
                try connection.removeActivity(of: users.compactMap(EventDocument.name(of:)), in: project)
                return users.isEmpty
            }
        }
    }

    /// - Parameter user: the column with a player's id
    private func removeRows(
        of project: String, from table: HistoryTable, user: String = "CAST(NULL AS TEXT)"
    ) async throws(FeedError) {
        let key = table.key.joined(separator: ", ")
        let statement = """
            DELETE FROM \(table.name) WHERE (\(key)) IN
            (SELECT \(key) FROM \(table.name) WHERE project = $1 LIMIT \(Self.purgedRowCountMax)) RETURNING \(user)
            """
        var count: Int
        repeat {
            if Task.isCancelled { throw .unavailable("the purge was interrupted") }
            count = try await write { (connection) throws(SQLError) in
                let rows = try connection.run(statement, .text(project))
                let users = Set(try rows.decode { row throws(SQLError) in try row.optionalText() }.compactMap(\.self))
                try connection.removeActivity(of: users.compactMap(EventDocument.name(of:)), in: project)
                return rows.count
            }
        } while count > 0
    }
}
