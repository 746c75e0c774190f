package import EventHistories
internal import Events
package import Leaderboards
internal import ShardModel

extension SQLHistory: RepairableHistory {
    /// How many events one step looks at.
    private static let repairCountMax = 500

    /// Returns nil unless a gap is unchecked and has changed since the previous pass.
    package func beginRepair(after previous: HistoryRepair?) async throws(FeedError) -> HistoryRepair? {
        let known = Set((previous?.gaps ?? [:]).values.joined())
        return try await read { (connection) throws(SQLError) -> HistoryRepair? in
            let gaps = try connection.uncheckedGaps()
            if known.isSuperset(of: gaps) { return nil }
            let projects: [String] = try connection.run("SELECT project FROM history_projects").decode {
                row throws(SQLError) in try row.text()
            }
            return HistoryRepair(gaps, lastTurn: try connection.lastTurn(), projects: projects)
        }
    }

    /// Repairs the next events of a project.
    package func advance(_ repair: inout HistoryRepair, in project: String, zone: TimeZoneRules) async throws(FeedError)
    {
        guard var scan = repair.scans[project] else { return }
        var query = EventQuery(project: project)
        (query.after, query.limit) = (scan.place, Self.repairCountMax)
        let (page, duplicates) = try await read { [query] (connection) throws(SQLError) in
            let page = try connection.storedEvents(query)
            return (page, try connection.duplicates(in: page, of: project))
        }
        // First: once the duplicates are gone, nothing says that a draft has them.
        for (id, own) in Dictionary(grouping: duplicates, by: \.event.leaderboard) {
            let key = LeaderboardKey(project: project, id: id)
            if try await !rebuildDraft(of: key, ifPast: own[0].place) { repair.doubtful.insert(key) }
        }
        if !duplicates.isEmpty {
            repair.removedCount += try await write { (connection) throws(SQLError) in
                try connection.remove(duplicates, of: project, zone: zone)
            }
        }
        let removed = Set(duplicates.map(\.place))
        for (event, place) in zip(page.events, page.places) where !removed.contains(place) {
            do throws(SQLError) {
                if let origin = try EventOrigin(event.id) { repair.note(origin, at: place) }
            } catch { throw error.forReaders }
            if event.type.isScore { scan.minutes[Int(event.at.milliseconds / 60_000), default: 0] += 1 }
        }
        scan.place = page.end
        let isDone = !page.hasMore || page.end.turn > repair.lastTurn
        if isDone {
            try await write { [minutes = scan.minutes] (connection) throws(SQLError) in
                try connection.beginTurn()
                try connection.lowerPeaks(of: project, counted: minutes, zone: zone)
            }
        }
        repair.scans[project] = isDone ? nil : scan
    }

    /// Removes the gaps that are left without any event of another log. Precondition: no project is left.
    package func finish(_ repair: HistoryRepair) async throws(FeedError) {
        precondition(repair.scans.isEmpty)
        try await write { (connection) throws(SQLError) in
            for (gap, record) in repair.passedGaps {
                try connection.run(
                    "DELETE FROM history_gaps WHERE shard = $1 AND turn = $2 AND first_record > $3",
                    .integer(gap.shard), .integer(gap.turn), .integer(record))
            }
            try MergedTable("history_turn", key: ["id"], ["value": .greatest])
                .merge([[.integer(2), .integer(repair.checkedTurn)]], connection)
        }
    }

    /// Lets a replay start again if it may have counted a duplicate. Returns false if it is too late for that.
    private func rebuildDraft(of key: LeaderboardKey, ifPast place: EventPlace) async throws(FeedError) -> Bool {
        while var replay = try await replay(of: key), replay.mayHaveDuplicates(from: place) {
            guard replay.rebuild() else { return false }
            if try await update(&replay) { break }
        }
        return true
    }
}

extension SQLConnection {
    fileprivate func uncheckedGaps() throws(SQLError) -> [HistoryRepair.Gap] {
        try run(
            "SELECT shard, turn, last_record, record - last_record FROM history_gaps JOIN history_places USING (shard)"
                + " WHERE \(HistorySchema.isUncheckedGap) ORDER BY turn"
        ).decode { row throws(SQLError) in
            HistoryRepair.Gap(
                shard: try row.integer(), turn: try row.integer(), lastRecord: try row.integer(),
                isPassed: try row.integer() >= 0)
        }
    }

    /// Returns how many were still there. Precondition: there is at least one, and they are in order.
    fileprivate func remove(
        _ duplicates: [DuplicateEvent], of project: String, zone: TimeZoneRules
    ) throws(SQLError) -> Int {
        try beginTurn()
        var removed: [EventDocument] = []
        let events = Dictionary(uniqueKeysWithValues: duplicates.map { ($0.place, $0.event) })
        var (after, before) = (duplicates[0].place, duplicates.last!.place)
        after.number -= 1
        before.number += 1
        for volume in try volumes(from: duplicates[0].place, through: duplicates.last!.place.turn) {
            for duplicate in duplicates {
                let found = try run(
                    "DELETE FROM history_events_\(volume) WHERE project = $1 AND turn = $2 AND number = $3 RETURNING id",
                    [.text(project)] + duplicate.place.values)
                if !found.isEmpty { removed.append(duplicate.event) }
            }
            guard let scores = try scores(of: project, in: volume) else { continue }
            let places = try scores.remove(ScoreRange(after: after, before: before)) { events[$0.place] != nil }
            removed += places.compactMap { events[$0] }
        }
        try uncount(removed, of: project, zone: zone)
        try narrowGaps(by: duplicates)
        try moveDeliveries(from: duplicates, of: project)
        try correctEnd(of: project)
        return removed.count
    }

    /// An id has the hash of all records up to its own. So a duplicate proves that both readings agree up to there.
    private func narrowGaps(by duplicates: [DuplicateEvent]) throws(SQLError) {
        let proofs = duplicates.compactMap { event in event.origin.map { ([$0.shard, event.place.turn], ($0, event)) } }
        for (origin, last) in Dictionary(proofs, uniquingKeysWith: { $1 }).values {
            try run(
                "UPDATE history_gaps SET first_record = $1 WHERE shard = $2 AND turn >= $3 AND turn <= $4"
                    + " AND first_record < $1 AND \(HistorySchema.isUncheckedGap)",
                [origin.record + 1, origin.shard, last.original.turn, last.place.turn].map(SQLValue.integer))
        }
    }

    /// A delivery finds its event by the place.
    private func moveDeliveries(from duplicates: [DuplicateEvent], of project: String) throws(SQLError) {
        let originals = Dictionary(uniqueKeysWithValues: duplicates.map { ($0.place, $0.original) })
        for var row in try run(
            "SELECT turn, number, endpoint, event FROM history_deliveries WHERE project = $1 AND turn >= $2 AND turn <= $3",
            .text(project), .integer(duplicates[0].place.turn), .integer(duplicates.last!.place.turn))
        {
            guard let original = originals[try row.place()] else { continue }
            let key: [SQLValue] = [.text(project), .text(try row.text()), .text(try row.text())]
            try run(
                "UPDATE history_deliveries SET turn = $1, number = $2 WHERE project = $3 AND endpoint = $4 AND event = $5",
                original.values + key)
        }
    }

    /// Webhooks and the publisher would keep looking for a last event that is gone.
    private func correctEnd(of project: String) throws(SQLError) {
        for volume in try volumes(from: .start).reversed() {
            let row =
                try place(EventStatements.last(volume, ofMember: false), [.text(project)] + EventPlace.start.values)
                ?? .start
            let last = try scores(of: project, in: volume)?.last(after: row) ?? row
            if last == .start { continue }
            try run(
                "UPDATE history_projects SET turn = $1, number = $2 WHERE project = $3", last.values + [.text(project)])
            return
        }
    }
}
