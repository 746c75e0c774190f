package import EventHistories
package import Events
package import Leaderboards
internal import ShardModel

extension SQLHistory: PlayerScoreStore {
    private static let searchedCountMax = 100_000
    private static let types = [
        EventType.scoreChanged, .scoreKept, .scoreStruck, .scoreRestored, .entryRemoved, .entryExpired,
    ]
    .map { "'\($0.rawValue)'" }.joined(separator: ", ")

    package func scoreEvents(
        of user: String, on key: LeaderboardKey, at time: Timestamp?, before place: EventPlace?, limit: Int
    )
        async throws(FeedError) -> [(place: EventPlace, event: EventDocument)]
    {
        let end = place ?? EventPlace(turn: .max, number: .max)
        let times = (time?.milliseconds ?? .min)...(time?.milliseconds ?? .max)
        let rest: [SQLValue] = [.text(key.id), .integer(times.lowerBound), .integer(times.upperBound), .count(limit)]
        return try await read(for: key.project) { (connection) throws(SQLError) in
            var found: [(place: EventPlace, event: EventDocument)] = []
            for volume in try connection.volumes(from: .start, through: end.turn).reversed() where found.count < limit {
                for project in [key.project, EventQuery.reserve(of: key.project)] {
                    found += try connection.run(
                        "SELECT turn, number, \(EventStatements.event) FROM history_events_\(volume)"
                            + " WHERE project = $1 AND member = $2 AND (turn, number) < ($3, $4) AND leaderboard = $5"
                            + " AND type IN (\(Self.types)) AND at BETWEEN $6 AND $7"
                            + " ORDER BY turn DESC, number DESC LIMIT $8",
                        [.text(project), .text(user)] + end.values + rest
                    ).events()
                    guard let scores = try connection.scores(of: project, in: volume) else { continue }
                    let range = ScoreRange(of: [user], before: end)
                    found += try scores.events(range, backwards: true, limit: limit) {
                        $0.id.type.isScore && $0.isOn(key.id) && times.contains($0.at.milliseconds)
                    }
                }
            }
            return Array(found.sorted { $0.place > $1.place }.prefix(limit))
        }
    }

    package func scoreEvent(_ id: String, of user: String?, on key: LeaderboardKey) async throws(FeedError)
        -> EventDocument?
    {
        try await read(for: key.project) { (connection) throws(SQLError) in
            let record = id.split(separator: "_").dropFirst(2).first.flatMap { UInt64($0) }
            let volumes = try connection.volumes(from: .start).reversed()
            for project in [key.project, EventQuery.reserve(of: key.project)] {
                var left = Self.searchedCountMax
                for volume in volumes where left > 0 {
                    if let scores = try connection.scores(of: project, in: volume) {
                        var budget = user == nil ? left : .max
                        let range = ScoreRange(of: user.map { [$0] })
                        let (found, _) = try scores.search(range, backwards: true, limit: 1, budget: &budget) {
                            ($0.id.record == record || $0.id.identity != 0) && $0.id.description == id
                                && $0.id.type.isScore && $0.isOn(key.id)
                        }
                        if let first = found.first { return first.event }
                        left = max(0, min(left, budget))
                    }
                    var member = user
                    if user == nil {
                        // Ids have no index, which every score would pay for.
                        for var row in try connection.run(
                            "SELECT COUNT(*), MAX(CASE WHEN id = $1 THEN member END) FROM (SELECT id, member"
                                + " FROM history_events_\(volume) WHERE project = $2 ORDER BY turn DESC, number DESC"
                                + " LIMIT $3) AS latest", .text(id), .text(project), .count(left))
                        {
                            left -= Int(try row.integer())
                            member = try row.optionalText()
                        }
                    }
                    guard let member else { continue }
                    let rows = try connection.run(
                        "SELECT \(EventStatements.event) FROM history_events_\(volume)"
                            + " WHERE project = $1 AND member = $2 AND leaderboard = $3 AND id = $4 LIMIT 1",
                        .text(project), .text(member), .text(key.id), .text(id))
                    if let row = rows.first { return try EventDocument(row) }
                }
            }
            return nil
        }
    }
}
