package import EventHistories
internal import Events
package import Leaderboards
package import ShardModel

/// Selects the events of records that a restore leaves out.
package struct HistoryRewind: Sendable {
    /// Only the shards of which the history has read further.
    package var ends: [ShardID: RestoredEnd] = [:]
    /// None of the events is older.
    package var since = Timestamp(milliseconds: .max)
    private let layout: ShardLayout

    package init(layout: ShardLayout) { self.layout = layout }

    /// The time spares events from before an earlier restore, whose record numbers may be higher.
    fileprivate func drops(_ shard: ShardID, record: UInt64, at time: Timestamp) -> Bool {
        ends[shard].map { record > $0.record && time >= $0.time } ?? false
    }

    fileprivate func drops(_ event: EventDocument, of project: String) -> Bool {
        if let mark = event.mark {
            return drops(mark.shard, record: mark.record, at: event.at)
        }
        // The id of a season's event names no record.
        let shard = layout.shard(of: LeaderboardKey(project: project, id: event.leaderboard))
        return ends[ShardID(UInt16(shard))].map { event.at > $0.time } ?? false
    }
}

extension SQLHistory {
    /// Removes events beyond the restored point, with their deliveries and their part of the analytics.
    package func rewind(_ rewind: HistoryRewind, _ load: HistoryLoad, zone: (_ project: String) -> TimeZoneRules)
        async throws(FeedError)
    {
        if rewind.ends.isEmpty { return }
        var query = EventQuery(project: "")
        // The node that stored an event may have a slower clock.
        query.since = rewind.since.advanced(by: .seconds(-600))
        let start = try await read { [query] (connection) throws(SQLError) in try connection.start(of: query) }
        let volumes = try await read { (connection) throws(SQLError) in try connection.volumes(from: start) }
        for project in try await lastEventPlaces().keys.sorted() {
            var pass = RewindPass(
                rewind: rewind, project: project, zone: zone(project), countedTurn: load.snapshotTurn)
            for volume in volumes {
                pass = try await writeAtLength { [before = pass] (connection) throws(SQLError) -> RewindPass in
                    var pass = before
                    for owner in [project, EventQuery.reserve(of: project)] {
                        try pass.removeRows(of: owner, in: volume, after: start, connection)
                        if let scores = try connection.scores(of: owner, in: volume) { try pass.remove(from: scores) }
                    }
                    return pass
                }
            }
            try await uncount(visits: pass.visits, of: project, zone: pass.zone)
        }
        try await write { (connection) throws(SQLError) in
            for (shard, end) in rewind.ends {
                for table in [HistoryTable.gaps, .scoreGaps] {
                    try connection.run(
                        "DELETE FROM \(table.name) WHERE shard = $1 AND first_record > $2",
                        .integer(Int64(shard.number)), .integer(Int64(end.record)))
                }
            }
        }
    }
}

/// Rewinds one project, a page at a time.
private struct RewindPass: Sendable {
    private static let scoreCountMax = 5000

    let rewind: HistoryRewind
    let project: String
    let zone: TimeZoneRules
    /// Later events aren't in the analytics.
    let countedTurn: Int64
    /// Those of the removed scores.
    var visits: Set<Visit> = []

    mutating func removeRows(
        of owner: String, in volume: Int64, after start: EventPlace, _ connection: any SQLConnection
    )
        throws(SQLError)
    {
        let table = HistoryTable.events.of(volume: volume)
        var last: [SQLValue] = [.text(owner)] + start.values
        while case let rows = try table.page(after: last, staysInProject: true, in: connection), let end = rows.last {
            var dropped: [PlacedEvent] = []
            for values in rows {
                var row = SQLRow(Array(values.dropFirst()))
                let place = try row.place()
                let event = try EventDocument(row)
                guard rewind.drops(event, of: project) else { continue }
                try connection.run(
                    "DELETE FROM \(table.name) WHERE project = $1 AND turn = $2 AND number = $3",
                    [.text(owner)] + place.values)
                dropped.append((place, event))
            }
            try forget(dropped, connection)
            last = end
        }
    }

    mutating func remove(from scores: ProjectScores) throws(SQLError) {
        let rewind = rewind
        func isDropped(_ score: PackedScore) -> Bool {
            rewind.drops(score.id.shard, record: score.id.record, at: score.at)
        }
        var start = try scores.place(before: rewind.since)
        while true {
            let dropped = try scores.events(ScoreRange(after: start), limit: Self.scoreCountMax, where: isDropped)
            guard let last = dropped.last?.place else { return }
            let end = EventPlace(turn: last.turn, number: last.number + 1)
            try scores.remove(ScoreRange(after: start, before: end), where: isDropped)
            try forget(dropped, scores.connection)
            start = last
        }
    }

    private mutating func forget(_ dropped: [PlacedEvent], _ connection: any SQLConnection) throws(SQLError) {
        guard let first = dropped.first?.place, let last = dropped.last?.place else { return }
        let counted: [EventDocument] = dropped.filter { $0.place.turn <= countedTurn }.map(\.event)
        try connection.uncount(counted, of: project, zone: zone)
        for event in counted {
            if let visit = Visit(event, in: project, zone: zone) { visits.insert(visit) }
        }
        let places = Set(dropped.map(\.place))
        for var row in try connection.run(
            "SELECT turn, number, endpoint, event FROM history_deliveries WHERE project = $1 AND turn BETWEEN $2 AND $3",
            .text(project), .integer(first.turn), .integer(last.turn))
        {
            guard places.contains(try row.place()) else { continue }
            try connection.run(
                "DELETE FROM history_deliveries WHERE project = $1 AND endpoint = $2 AND event = $3",
                .text(project), .text(try row.text()), .text(try row.text()))
        }
    }
}
