import SQLDatabases

extension Schema {
    /// What each node has learned about the traffic that it watches, and the anomalies that it found.
    static let anomalies = Migrator.Step(
        "anomalies",
        [
            // `state` is hexadecimal. Rows with a `written_at` older than the source's newest are obsolete.
            """
            CREATE TABLE anomaly_states (
                source TEXT COLLATE "binary" NOT NULL,
                identity TEXT COLLATE "binary" NOT NULL,
                written_at BIGINT NOT NULL,
                state TEXT NOT NULL,
                PRIMARY KEY (source, identity)
            )
            """,
            // Numbered by each source. The three figures are doubles, in their shortest exact decimal form.
            """
            CREATE TABLE found_anomalies (
                source TEXT COLLATE "binary" NOT NULL,
                number BIGINT NOT NULL,
                at BIGINT NOT NULL,
                tenant TEXT COLLATE "binary" NOT NULL,
                project TEXT COLLATE "binary" NOT NULL,
                api_key TEXT,
                leaderboard TEXT,
                kind TEXT NOT NULL,
                observed TEXT NOT NULL,
                expected TEXT NOT NULL,
                deviation TEXT NOT NULL,
                country TEXT,
                explanation TEXT NOT NULL,
                PRIMARY KEY (source, number)
            )
            """,
        ])
}
