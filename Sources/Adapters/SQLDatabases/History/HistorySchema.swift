internal import ShardModel

/// The tables of a history. Like those of the control database, released steps never change.
///
/// Events themselves are in *volumes*: tables for each month or day, so that old ones are dropped as a whole instead
/// of row by row. Scores are in blocks (`ProjectScores`), unless older nodes shared the history when they came.
enum HistorySchema {
    static let migrator = Migrator(
        [
            Migrator.Step("history", tables), Migrator.Step("reviews", reviewTables),
            Migrator.Step("publishing", publishingTables), Migrator.Step("webhooks", webhookTables),
            Migrator.Step("replays", replayTables), Migrator.Step("analytics", analyticsTables),
            Migrator.Step("score blocks", packingTables, postgres: scoreFunctions),
        ], notedIn: "history_schema_version")

    private static let tables = [
        // Row 1 has the last exclusive turn (`beginTurn`). Row 2, if there is one,
        // has the turn up to which gaps were checked by a `HistoryRepair`.
        "CREATE TABLE history_turn (id BIGINT NOT NULL PRIMARY KEY, value BIGINT NOT NULL, log_end BIGINT)",
        "INSERT INTO history_turn (id, value) VALUES (1, 0)",
        // The last record taken of each shard. Unsigned numbers are stored with the same bits.
        """
        CREATE TABLE history_places (
            shard BIGINT NOT NULL PRIMARY KEY,
            record BIGINT NOT NULL,
            hash_low BIGINT NOT NULL,
            hash_high BIGINT NOT NULL,
            epoch BIGINT NOT NULL,
            position BIGINT NOT NULL
        )
        """,
        // The leaderboards as of that record. `definition` is in hexadecimal.
        """
        CREATE TABLE history_boards (
            shard BIGINT NOT NULL,
            number BIGINT NOT NULL,
            project TEXT NOT NULL,
            leaderboard TEXT NOT NULL,
            definition TEXT NOT NULL,
            PRIMARY KEY (shard, number)
        )
        """,
        """
        CREATE TABLE history_gaps (
            shard BIGINT NOT NULL,
            first_record BIGINT NOT NULL,
            last_record BIGINT NOT NULL,
            reason TEXT NOT NULL,
            at BIGINT NOT NULL,
            turn BIGINT NOT NULL,
            PRIMARY KEY (shard, turn)
        )
        """,
        // `period` is the number of the month or day in which the volume was begun.
        """
        CREATE TABLE history_volumes (
            number BIGINT NOT NULL PRIMARY KEY,
            period BIGINT NOT NULL,
            first_turn BIGINT NOT NULL,
            begun_at BIGINT NOT NULL
        )
        """,
        // The first transaction of each hour, to find the events since a time.
        "CREATE TABLE history_hours (hour BIGINT NOT NULL PRIMARY KEY, first_turn BIGINT NOT NULL)",
    ]

    private static let reviewTables = [
        // `rules` is JSON.
        """
        CREATE TABLE history_rules (
            project TEXT COLLATE "binary" NOT NULL,
            leaderboard TEXT COLLATE "binary" NOT NULL,
            rules TEXT NOT NULL,
            PRIMARY KEY (project, leaderboard)
        )
        """,
        // Up to which event a project was checked.
        """
        CREATE TABLE history_review_places (
            project TEXT COLLATE "binary" NOT NULL PRIMARY KEY,
            turn BIGINT NOT NULL,
            number BIGINT NOT NULL
        )
        """,
        // `rule` is a JSON array of one.
        """
        CREATE TABLE history_reviews (
            project TEXT COLLATE "binary" NOT NULL,
            id TEXT COLLATE "binary" NOT NULL,
            leaderboard TEXT COLLATE "binary" NOT NULL,
            member TEXT COLLATE "binary" NOT NULL,
            kind TEXT NOT NULL,
            rule TEXT NOT NULL,
            event TEXT NOT NULL,
            at BIGINT NOT NULL,
            score TEXT NOT NULL,
            reason TEXT NOT NULL,
            state TEXT NOT NULL,
            decided_at BIGINT,
            decided_by TEXT,
            note TEXT,
            PRIMARY KEY (project, id)
        )
        """,
        "CREATE UNIQUE INDEX history_review_members ON history_reviews (project, leaderboard, member, kind)",
        "CREATE INDEX history_review_times ON history_reviews (project, at, id)",
    ]

    private static let publishingTables = [
        // Each project's last event, and the last one that went to programs of others.
        """
        CREATE TABLE history_projects (
            project TEXT COLLATE "binary" NOT NULL PRIMARY KEY,
            turn BIGINT NOT NULL,
            number BIGINT NOT NULL,
            published_turn BIGINT NOT NULL,
            published_number BIGINT NOT NULL
        )
        """
    ]

    private static let webhookTables = [
        // Up to which event an endpoint has got its project's, and why it gets none now.
        """
        CREATE TABLE history_endpoints (
            project TEXT COLLATE "binary" NOT NULL,
            id TEXT COLLATE "binary" NOT NULL,
            turn BIGINT NOT NULL,
            number BIGINT NOT NULL,
            failing_since BIGINT,
            paused_at BIGINT,
            pause_reason TEXT,
            revision BIGINT NOT NULL,
            PRIMARY KEY (project, id)
        )
        """,
        // An event that isn't in the history has no place, but `details`.
        """
        CREATE TABLE history_deliveries (
            project TEXT COLLATE "binary" NOT NULL,
            endpoint TEXT COLLATE "binary" NOT NULL,
            event TEXT COLLATE "binary" NOT NULL,
            type TEXT NOT NULL,
            leaderboard TEXT COLLATE "binary" NOT NULL,
            member TEXT COLLATE "binary",
            turn BIGINT,
            number BIGINT,
            details TEXT,
            queued_at BIGINT NOT NULL,
            state TEXT NOT NULL,
            attempts BIGINT NOT NULL,
            first_attempt BIGINT,
            next_attempt BIGINT,
            last_status BIGINT,
            last_milliseconds BIGINT,
            last_problem TEXT,
            PRIMARY KEY (project, endpoint, event)
        )
        """,
        "CREATE INDEX history_delivery_times ON history_deliveries (project, endpoint, queued_at, event)",
        """
        CREATE INDEX history_delivery_turns ON history_deliveries (project, endpoint, turn, number)
            WHERE state = 'waiting'
        """,
        """
        CREATE TABLE history_attempts (
            project TEXT COLLATE "binary" NOT NULL,
            endpoint TEXT COLLATE "binary" NOT NULL,
            event TEXT COLLATE "binary" NOT NULL,
            at BIGINT NOT NULL,
            status BIGINT,
            milliseconds BIGINT NOT NULL,
            problem TEXT,
            answer TEXT NOT NULL,
            PRIMARY KEY (project, endpoint, event, at)
        )
        """,
    ]

    private static let replayTables = [
        // Both definitions are in hexadecimal, `progress` is JSON.
        """
        CREATE TABLE history_replays (
            project TEXT COLLATE "binary" NOT NULL,
            leaderboard TEXT COLLATE "binary" NOT NULL,
            id TEXT NOT NULL,
            revision BIGINT NOT NULL,
            definition TEXT NOT NULL,
            current TEXT,
            progress TEXT NOT NULL,
            PRIMARY KEY (project, leaderboard)
        )
        """
    ]

    /// Whether a row is no score. Queries repeat it letter by letter, so that the databases use the index.
    static let isNews = "type NOT IN ('\(EventType.scoreChanged.rawValue)', '\(EventType.scoreKept.rawValue)')"

    /// Whether a row may list the first places of a season. Queries repeat it too.
    static let isEnding = "type IN ('e', 'f', 'F', 'G')"

    /// Whether a row lists a season's winners. It has an index of its own, since older volumes keep theirs.
    static let isResult = "type = 'R'"

    /// Whether a row may name a former leader. Queries repeat it too.
    static let isLead = "type IN ('l', 'L')"

    /// The end of a text. Every `EventDocument.ending(withFormerLeader:)` is at least as long.
    static func tail(of text: String) -> String { "substr(\(text), length(\(text)) - 29)" }

    /// The statements that make a volume.
    static func volume(_ number: Int64) -> [String] {
        [
            """
            CREATE TABLE history_events_\(number) (
                project TEXT COLLATE "binary" NOT NULL,
                turn BIGINT NOT NULL,
                number BIGINT NOT NULL,
                id TEXT NOT NULL,
                type TEXT NOT NULL,
                at BIGINT NOT NULL,
                leaderboard TEXT COLLATE "binary" NOT NULL,
                member TEXT COLLATE "binary",
                details TEXT NOT NULL,
                PRIMARY KEY (project, turn, number)
            )
            """,
            """
            CREATE INDEX history_members_\(number) ON history_events_\(number) (project, member, turn, number)
                WHERE member IS NOT NULL
            """,
            // What isn't a score is rare, and is looked for by itself.
            "CREATE INDEX history_news_\(number) ON history_events_\(number) (project, turn, number) WHERE \(isNews)",
            // Each erasure searches these. Volumes of 0.2.0 lack both indexes, and use the one above.
            "CREATE INDEX history_endings_\(number) ON history_events_\(number) (project, at) WHERE \(isEnding)",
            "CREATE INDEX history_results_\(number) ON history_events_\(number) (project, at) WHERE \(isResult)",
            """
            CREATE INDEX history_leads_\(number) ON history_events_\(number) (project, \(tail(of: "details")))
                WHERE \(isLead)
            """,
        ]
    }
}
