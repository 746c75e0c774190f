internal import Events
internal import Leaderboards

extension MergedTable {
    static let players = MergedTable(
        "history_players", key: ["player"],
        ["first_day": .replaced, "last_day": .replaced, "days": .replaced, "owner": .replaced])
    fileprivate static let days = MergedTable(
        "history_days", key: ["project", "day"],
        [
            "players": .added, "new_players": .added, "week_change": .added, "month_change": .added, "back_1": .added,
            "back_7": .added, "back_28": .added,
        ])
    fileprivate static let spans = MergedTable(
        "history_spans", key: ["step", "start", "project", "leaderboard"],
        ["scores": .added, "changes": .added, "new_entries": .added, "peak": .greatest])
    fileprivate static let counted = MergedTable(
        "history_counted", key: ["project"], ["as_of": .greatest, "position": .greatest])
}

extension SQLConnection {
    /// Adds plays. Precondition: the transaction has their projects' locks.
    ///
    /// - Parameter mayQueue: false counts all visits at once
    func count(
        _ tally: PlayTally, at now: Timestamp, keepingHoursSince oldest: Timestamp, mayQueue: Bool = false,
        isExclusive: Bool = true
    ) throws(SQLError) {
        if tally.isEmpty { return }
        let minutes = try sums(ofMinutes: tally.minutes)
        if Set(minutes.keys.map(\.start)) != tally.minutes {
            // Once a minute. Minutes only serve to find peaks.
            try removeSpans(.minute, before: min(Int(now.hour - 48) * 60, tally.minutes.min() ?? .max))
            try removeSpans(.hour, before: Int(oldest.hour - 24))
        }
        var tally = tally
        try add(tally.takeVisits(), at: now, mayQueue: mayQueue, isExclusive: isExclusive)
        let changes = tally.changes(players: [:], minutes: minutes)
        try MergedTable.spans.merge(changes.spans.map { $0.values + $1.values }, self)
        try MergedTable.counted.merge(
            changes.progress.map { [.text($0), .integer($1.asOf.milliseconds), .bits($1.position.value)] }, self)
    }

    /// Updates the days of players, in the order of their table. Precondition: the transaction has their projects' locks.
    func count(_ visits: Visits) throws(SQLError) {
        let sorted = SortedVisits(visits)
        let changes = sorted.changes(to: try days(ofSorted: sorted.players))
        let owners = sorted.groups.map { ProjectLock.id(of: $0.project) }
        if let sqlite = self as? SQLiteConnection {
            try sqlite.write(changes.players, owners: owners)
        } else {
            try MergedTable.players.merge(changes.players.map { $0.days.row(of: $0.player, owners[$0.group]) }, self)
        }
        try MergedTable.days.merge(
            changes.days.flatMap { project, days in days.map { $1.row(of: project, on: $0) } }, self)
    }

    /// The reverse, for one day. Precondition: no visit of the project is queued.
    func uncount(_ players: [PlayerDigest], of project: String, on day: Int) throws(SQLError) {
        let known = try days(of: players)
        var sums: [Int: DaySums] = [:]
        let owner = ProjectLock.id(of: project)
        let rows: [[SQLValue]] = players.compactMap { known[$0]?.removing(day, counting: &sums)?.row(of: $0, owner) }
        try remove(players)
        try MergedTable.players.merge(rows, self)
        try MergedTable.days.merge(sums.map { $1.row(of: project, on: $0, sign: -1) }, self)
    }

    private func days(ofSorted players: [PlayerDigest]) throws(SQLError) -> [PlayerDays?] {
        if let sqlite = self as? SQLiteConnection { return try sqlite.read(players) }
        let known = try days(of: players)
        return players.map { known[$0] }
    }

    func days(of players: [PlayerDigest]) throws(SQLError) -> [PlayerDigest: PlayerDays] {
        let rows = try run(each: players.map { [.text($0.text)] }) {
            "SELECT player, first_day, last_day, days FROM history_players WHERE player IN (\($0))"
        }
        return try rows.dictionary { row throws(SQLError) in
            try (PlayerDigest(text: row.text()), PlayerDays(first: row.number(), last: row.number(), bits: row.bits()))
        }
    }

    private func sums(ofMinutes minutes: Set<Int>) throws(SQLError) -> [ScoreSpan: ScoreSums] {
        let rows = try run([.number(ScoreSpan.Step.minute.rawValue)], each: minutes.map { [.number($0)] }) {
            "SELECT start, project, scores FROM history_spans WHERE step = $1 AND start IN (\($0))"
        }
        return try rows.dictionary { row throws(SQLError) in
            try (ScoreSpan(.minute, row.number(), project: row.text()), ScoreSums(scores: row.number()))
        }
    }

    private func removeSpans(_ step: ScoreSpan.Step, before start: Int) throws(SQLError) {
        try run("DELETE FROM history_spans WHERE step = $1 AND start < $2", .number(step.rawValue), .number(start))
    }
}

extension PlayerDays {
    fileprivate func row(of player: PlayerDigest, _ owner: Int) -> [SQLValue] {
        [.text(player.text), .number(first), .number(last), .integer(Int64(bitPattern: bits)), .number(owner)]
    }
}

extension DaySums {
    fileprivate func row(of project: String, on day: Int, sign: Int = 1) -> [SQLValue] {
        let sums: [Int] = [players, new, weekChange, monthChange] + Self.returnDays.map { self[backAfter: $0] }
        let values: [SQLValue] = sums.map { .number(sign * $0) }
        return [.text(project), .number(day)] + values
    }
}

extension ScoreSpan {
    var values: [SQLValue] { [.number(step.rawValue), .number(start), .text(project), .text(leaderboard)] }
}

extension ScoreSums {
    fileprivate var values: [SQLValue] { [scores, changes, newEntries, peak].map(SQLValue.number) }
}
