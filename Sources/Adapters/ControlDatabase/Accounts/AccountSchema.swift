import SQLDatabases

/// The tables of accounts. Like billing, they have their own list of steps, which older versions ignore.
enum AccountSchema {
    static let migrator = Migrator([Migrator.Step("accounts", tables)], notedIn: "account_schema_version")

    private static let tables = [
        """
        CREATE TABLE accounts (
            id TEXT COLLATE "binary" NOT NULL PRIMARY KEY,
            email TEXT COLLATE "binary" NOT NULL UNIQUE,
            created_at BIGINT NOT NULL,
            verified BIGINT NOT NULL,
            password_hash TEXT,
            second_factor TEXT,
            recovery_codes TEXT NOT NULL,
            issuer TEXT,
            subject TEXT,
            revision BIGINT NOT NULL
        )
        """,
        "CREATE INDEX accounts_subject ON accounts (subject)",
        "CREATE INDEX accounts_revision ON accounts (revision)",
        // `id` is the member's. Unlinking empties `account`, because continuous backups don't see deleted rows.
        """
        CREATE TABLE account_members (
            id TEXT COLLATE "binary" NOT NULL PRIMARY KEY,
            account TEXT COLLATE "binary" NOT NULL,
            created_at BIGINT NOT NULL,
            revision BIGINT NOT NULL
        )
        """,
        "CREATE INDEX account_members_account ON account_members (account)",
        "CREATE INDEX account_members_revision ON account_members (revision)",
        """
        CREATE TABLE account_tickets (
            id TEXT COLLATE "binary" NOT NULL PRIMARY KEY,
            kind TEXT NOT NULL,
            digest TEXT COLLATE "binary" NOT NULL UNIQUE,
            email TEXT COLLATE "binary" NOT NULL,
            created_at BIGINT NOT NULL,
            expires_at BIGINT NOT NULL,
            used_at BIGINT NOT NULL,
            tenant TEXT COLLATE "binary",
            role TEXT,
            studio TEXT,
            plan TEXT,
            inviter TEXT,
            mailed BIGINT NOT NULL,
            address TEXT NOT NULL,
            user_agent TEXT NOT NULL
        )
        """,
        "CREATE INDEX account_tickets_email ON account_tickets (email)",
        "CREATE INDEX account_tickets_tenant ON account_tickets (tenant)",
        "CREATE INDEX account_tickets_expiry ON account_tickets (expires_at)",
        """
        CREATE TABLE account_attempts (
            id TEXT COLLATE "binary" NOT NULL PRIMARY KEY,
            attempts BIGINT NOT NULL,
            expires_at BIGINT NOT NULL
        )
        """,
        "CREATE INDEX account_attempts_expiry ON account_attempts (expires_at)",
    ]
}
