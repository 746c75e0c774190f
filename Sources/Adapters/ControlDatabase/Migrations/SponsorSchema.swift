import SQLDatabases

/// The origin of tokens and invitations. Versioned apart, like `TenantSchema`: older nodes neither read nor overwrite
/// these columns, and leave them null in the rows that they insert.
enum SponsorSchema {
    static let migrator = Migrator([Migrator.Step("sponsors", statements)], notedIn: "sponsor_schema_version")

    private static let statements = [
        "ALTER TABLE member_tokens ADD COLUMN creator TEXT",
        "ALTER TABLE member_tokens ADD COLUMN sponsors TEXT",
        "ALTER TABLE account_tickets ADD COLUMN sponsors TEXT",
        "CREATE INDEX member_tokens_untraced ON member_tokens (id) WHERE sponsors IS NULL",
        "CREATE INDEX audit_log_tokens ON audit_log (revision) WHERE action IN ('token.create', 'token.rotate')",
    ]
}
