package import EventHistories
package import Events
package import Leaderboards

extension SQLHistory: PlayStore {
    package func countingProgress(of project: String) async throws(FeedError) -> CountingProgress? {
        let statement = "SELECT as_of, position FROM history_counted WHERE project = $1"
        return try await select(for: project, statement, [.text(project)]) { row throws(SQLError) in
            try CountingProgress(asOf: Timestamp(milliseconds: row.integer()), position: LogPosition(row.bits()))
        }.first
    }

    package func projects(playedSince time: Timestamp) async throws(FeedError) -> [String] {
        let statement = "SELECT project FROM history_counted WHERE as_of >= $1 ORDER BY project"
        return try await select(statement, [.integer(time.milliseconds)]) { row throws(SQLError) in try row.text() }
    }

    package func players(of project: String) async throws(FeedError) -> PlayerCourse {
        let buckets = try await read(for: project) { (connection) throws(SQLError) in
            try connection.queuedBuckets(of: project)
        }
        // One transaction each, so that events are stored in between.
        for bucket in buckets {
            try await write { (connection) throws(SQLError) in
                try connection.lock(project: project)
                try connection.countQueued(of: project, in: bucket)
            }
        }
        let statement =
            "SELECT day, players, new_players, week_change, month_change, back_1, back_7, back_28"
            + " FROM history_days WHERE project = $1"
        let days: [(Int, DaySums)] = try await select(for: project, statement, [.text(project)]) {
            row throws(SQLError) in
            let day = try row.number()
            var sums = DaySums()
            (sums.players, sums.new) = (try row.number(), try row.number())
            (sums.weekChange, sums.monthChange) = (try row.number(), try row.number())
            for later in DaySums.returnDays { sums[backAfter: later] = try row.number() }
            return (day, sums)
        }
        return PlayerCourse(Dictionary(days) { $1 })
    }

    package func scores(from first: ScoreSpan, count: Int) async throws(FeedError) -> ScoreCourse {
        try await read(for: first.project) { (connection) throws(SQLError) in
            // Each start by itself: a range would go through the rows of all projects.
            let rows = try connection.run(
                [.number(first.step.rawValue), .text(first.project), .text(first.leaderboard)],
                each: (0..<count).map { [.number(first.start + $0)] }
            ) {
                "SELECT start, scores, changes, new_entries, peak FROM history_spans"
                    + " WHERE step = $1 AND project = $2 AND leaderboard = $3 AND start IN (\($0))"
            }
            var sums = [ScoreSums](repeating: ScoreSums(), count: count)
            for var row in rows {
                let start = try row.number()
                sums[start - first.start] = ScoreSums(
                    scores: try row.number(), changes: try row.number(), newEntries: try row.number(),
                    peak: try row.number())
            }
            return ScoreCourse(from: first, sums)
        }
    }

    package func trends(of project: String, today: Int, limit: Int) async throws(FeedError) -> [BoardTrend] {
        try await select(for: project, Self.trends, [.number(today), .text(project), .number(limit)]) {
            row throws(SQLError) in
            BoardTrend(try row.text(), today: try row.number(), week: try row.number(), weekBefore: try row.number())
        }
    }

    private static let trends = """
        SELECT leaderboard, SUM(CASE WHEN start = $1 THEN scores ELSE 0 END),
            SUM(CASE WHEN start < $1 AND start >= $1 - 7 THEN scores ELSE 0 END),
            SUM(CASE WHEN start < $1 - 7 THEN scores ELSE 0 END)
        FROM history_spans
        WHERE step = \(ScoreSpan.Step.day.rawValue) AND start IN (\((0...14).map { "$1 - \($0)" }.joined(separator: ", ")))
            AND project = $2 AND leaderboard <> ''
        GROUP BY leaderboard ORDER BY SUM(scores) DESC, leaderboard LIMIT $3
        """

    private static let spreads = MergedTable(
        "history_spreads", key: ["project", "leaderboard", "day"], ["entries": .replaced, "scores": .replaced])

    package func setSpreads(_ spreads: [LeaderboardKey: ScoreSpread]) async throws(FeedError) {
        let rows: [[SQLValue]] = spreads.map { key, spread in
            let scores = spread.scores.map(\.stored).joined(separator: " ")
            return [.text(key.project), .text(key.id), .number(spread.day), .number(spread.entryCount), .text(scores)]
        }
        try await write { (connection) throws(SQLError) in try Self.spreads.merge(rows, connection) }
    }

    package func spreads(of key: LeaderboardKey, days: ClosedRange<Int>) async throws(FeedError) -> [ScoreSpread] {
        try await select(
            for: key.project,
            "SELECT day, entries, scores FROM history_spreads WHERE project = $1 AND leaderboard = $2"
                + " AND day >= $3 AND day <= $4 ORDER BY day",
            [.text(key.project), .text(key.id), .number(days.lowerBound), .number(days.upperBound)]
        ) { row throws(SQLError) in
            let spread = ScoreSpread(
                day: try row.number(), entryCount: try row.number(),
                scores: try row.text().split(separator: " ").compactMap(Column.Value.init(stored:)))
            guard let spread else { throw .failed("a distribution of \(key) in the history is damaged") }
            return spread
        }
    }
}

extension Column.Value {
    fileprivate var stored: String {
        switch self {
        case .integer(let number): String(number)
        case .decimal(let number): String(number)
        }
    }

    fileprivate init?(stored text: Substring) {
        guard let value = Int64(text).map(Self.integer) ?? Double(text).map(Self.decimal) else { return nil }
        self = value
    }
}
