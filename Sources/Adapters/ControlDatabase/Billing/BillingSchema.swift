import SQLDatabases

/// The tables of billing. Released steps never change.
///
/// They are in the control database, but their steps are noted apart: a node from before billing refuses a database with
/// a step that it doesn't know, and must be able to start during an upgrade.
enum BillingSchema {
    static let migrator = Migrator([Migrator.Step("billing", tables)], notedIn: "billing_schema_version")

    private static let tables = [
        // When each log's meters were read last…
        """
        CREATE TABLE billing_sources (
            source TEXT COLLATE "binary" NOT NULL,
            read_at BIGINT NOT NULL,
            PRIMARY KEY (source)
        ) WITHOUT ROWID
        """,
        // …and what they said of a project, or of `project/key`.
        """
        CREATE TABLE billing_totals (
            source TEXT COLLATE "binary" NOT NULL,
            account TEXT COLLATE "binary" NOT NULL,
            requests BIGINT NOT NULL,
            scores BIGINT NOT NULL,
            entries BIGINT NOT NULL,
            stored_bytes BIGINT NOT NULL,
            webhooks BIGINT NOT NULL,
            PRIMARY KEY (source, account)
        ) WITHOUT ROWID
        """,
        // `MeterDay`.
        """
        CREATE TABLE billing_days (
            tenant TEXT COLLATE "binary" NOT NULL,
            day BIGINT NOT NULL,
            project TEXT COLLATE "binary" NOT NULL,
            plan TEXT NOT NULL,
            requests BIGINT NOT NULL,
            scores BIGINT NOT NULL,
            entries BIGINT NOT NULL,
            stored_bytes BIGINT NOT NULL,
            webhooks BIGINT NOT NULL,
            PRIMARY KEY (tenant, day, project)
        ) WITHOUT ROWID
        """,
        "CREATE INDEX billing_days_day ON billing_days (day)",
        // `KeyDay`.
        """
        CREATE TABLE billing_key_days (
            project TEXT COLLATE "binary" NOT NULL,
            day BIGINT NOT NULL,
            api_key TEXT COLLATE "binary" NOT NULL,
            requests BIGINT NOT NULL,
            PRIMARY KEY (project, day, api_key)
        ) WITHOUT ROWID
        """,
        // Each `document` is JSON.
        """
        CREATE TABLE billing_prices (
            plan TEXT COLLATE "binary" NOT NULL,
            version BIGINT NOT NULL,
            document TEXT NOT NULL,
            PRIMARY KEY (plan, version)
        )
        """,
        """
        CREATE TABLE billing_statements (
            tenant TEXT COLLATE "binary" NOT NULL,
            month BIGINT NOT NULL,
            document TEXT NOT NULL,
            PRIMARY KEY (tenant, month)
        )
        """,
        """
        CREATE TABLE billing_budgets (
            tenant TEXT COLLATE "binary" NOT NULL,
            document TEXT NOT NULL,
            PRIMARY KEY (tenant)
        )
        """,
        // Those that are closed.
        """
        CREATE TABLE billing_months (
            month BIGINT NOT NULL,
            PRIMARY KEY (month)
        ) WITHOUT ROWID
        """,
        """
        CREATE TABLE billing_warnings (
            id TEXT COLLATE "binary" NOT NULL,
            month BIGINT NOT NULL,
            PRIMARY KEY (id)
        ) WITHOUT ROWID
        """,
    ]
}
