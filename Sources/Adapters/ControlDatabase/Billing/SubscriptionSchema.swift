import SQLDatabases

/// The tables of offers and subscriptions. Like `BillingSchema`, they are versioned apart so that older nodes still start.
enum SubscriptionSchema {
    static let migrator = Migrator([Migrator.Step("subscriptions", tables)], notedIn: "subscription_schema_version")

    private static let tables = [
        """
        CREATE TABLE billing_offers (
            plan TEXT COLLATE "binary" NOT NULL,
            document TEXT NOT NULL,
            PRIMARY KEY (plan)
        )
        """,
        """
        CREATE TABLE billing_subscriptions (
            tenant TEXT COLLATE "binary" NOT NULL,
            customer TEXT COLLATE "binary",
            version BIGINT NOT NULL,
            document TEXT NOT NULL,
            PRIMARY KEY (tenant)
        )
        """,
        "CREATE INDEX billing_subscriptions_customer ON billing_subscriptions (customer)",
    ]
}
