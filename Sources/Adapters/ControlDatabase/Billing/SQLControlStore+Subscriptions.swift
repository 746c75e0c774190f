package import ControlPlane
package import Leaderboards
import SQLDatabases

extension SQLControlStore: SubscriptionStore {
    private static let offerTable = MergedTable("billing_offers", key: ["plan"], ["document": .replaced])

    package func offers() async throws(ControlError) -> [Offer] {
        try await documents("billing_offers ORDER BY plan", [])
    }

    package func save(_ offer: Offer, _ note: AuditNote, at now: Timestamp) async throws(ControlError) {
        try await commit(note, at: now) { (connection, _) throws(SQLError) in
            try Self.offerTable.merge([[.text(offer.plan.text), .text(StoredDocument.text(offer))]], connection)
        }
    }

    package func subscription(of tenant: TenantID) async throws(ControlError) -> Subscription? {
        try await (documents("billing_subscriptions WHERE tenant = $1", [.text(tenant.text)]) as [Subscription]).first
    }

    package func subscription(ofCustomer customer: String) async throws(ControlError) -> Subscription? {
        try await (documents("billing_subscriptions WHERE customer = $1", [.text(customer)]) as [Subscription]).first
    }

    package func subscriptions(after tenant: String?, limit: Int) async throws(ControlError) -> [Subscription] {
        try await documents(
            "billing_subscriptions WHERE tenant > $1 ORDER BY tenant LIMIT $2", [.text(tenant ?? ""), .number(limit)])
    }

    package func save(_ subscription: Subscription) async throws(ControlError) {
        try await write { (connection) throws(SQLError) in try connection.save(subscription) }
    }

    package func save(
        _ subscription: Subscription, with writes: [ControlWrite], _ note: AuditNote, at now: Timestamp
    ) async throws(ControlError) {
        try await commit(note, at: now) { (connection, revision) throws(SQLError) in
            try connection.save(subscription)
            for write in writes { try connection.apply(write, revision) }
        }
    }

    private func documents<Value: Decodable & Sendable>(_ source: String, _ values: [SQLValue])
        async throws(ControlError) -> [Value]
    {
        try await select("SELECT document FROM \(source)", values) { row throws(SQLError) in try row.document() }
    }
}

extension SQLConnection {
    fileprivate func save(_ subscription: Subscription) throws(SQLError) {
        var next = subscription
        next.version += 1
        let saved = try run(
            """
            INSERT INTO billing_subscriptions (tenant, customer, version, document) VALUES ($1, $2, $3, $4)
            ON CONFLICT (tenant) DO UPDATE
            SET customer = excluded.customer, version = excluded.version, document = excluded.document
            WHERE billing_subscriptions.version + 1 = excluded.version RETURNING tenant
            """, .text(next.tenant.text), SQLValue(next.customer), .integer(next.version),
            .text(StoredDocument.text(next)))
        if saved.isEmpty { throw .refused(.conflict("The subscription of tenant \(next.tenant)")) }
    }
}
