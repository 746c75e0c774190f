import SQLDatabases

/// The outbox, versioned apart like `BillingSchema`. Backups omit it, so that a restore doesn't send old mail again.
enum MailSchema {
    static let migrator = Migrator([Migrator.Step("mail", tables)], notedIn: "mail_schema_version")
    static let turnMigrator = Migrator([Migrator.Step("turns", turns)], notedIn: "mail_turn_schema_version")

    private static let turns = [
        "ALTER TABLE mail_outbox ADD COLUMN payer TEXT NOT NULL DEFAULT ''",
        "ALTER TABLE mail_outbox ADD COLUMN link BIGINT NOT NULL DEFAULT 0",
        "CREATE INDEX mail_outbox_waiting ON mail_outbox (due_at, link, payer, id) WHERE due_at IS NOT NULL",
    ]

    private static let tables = [
        // `sealed` and `due_at` are null once a message is delivered or dropped.
        """
        CREATE TABLE mail_outbox (
            id TEXT COLLATE "binary" NOT NULL,
            sealed BYTEA,
            queued_at BIGINT NOT NULL,
            due_at BIGINT,
            attempts BIGINT NOT NULL,
            PRIMARY KEY (id)
        )
        """,
        "CREATE INDEX mail_outbox_due ON mail_outbox (due_at)",
        "CREATE INDEX mail_outbox_queued ON mail_outbox (queued_at)",
    ]
}
