import SQLDatabases

/// Columns of `tenants` that older nodes neither read nor overwrite. Versioned apart, like `BillingSchema`.
enum TenantSchema {
    static let migrator = Migrator(
        [Migrator.Step("scripts", ["ALTER TABLE tenants ADD COLUMN allows_scripts BIGINT"])],
        notedIn: "tenant_schema_version")
}
