extension Stripe {
    private static let configurationKey = "laurel"
    private static let configurationsPath = "/v1/billing_portal/configurations"

    package func portalURL(for customer: String, returningTo url: String) async throws -> String {
        let configuration = try await portalConfiguration()
        let session: StripeSession = try await client.post(
            "/v1/billing_portal/sessions", ["customer": customer, "return_url": url, "configuration": configuration])
        return session.url
    }

    package func unsafePublicPortal() async throws -> String? {
        try await portalConfigurations().first { $0.loginPage?.enabled == true && !$0.isSafe }?.id
    }

    private func portalConfigurations() async throws -> [PortalConfiguration] {
        let query = ["active": "true", "limit": "100"]
        let list: StripeList<PortalConfiguration> = try await client.get(Self.configurationsPath, query)
        return list.data
    }

    /// The account's default configuration if it is safe, and otherwise Laurel's own.
    private func portalConfiguration() async throws -> String {
        let safe = try await portalConfigurations().filter(\.isSafe)
        let own = safe.first { $0.metadata?[Self.configurationKey] != nil }
        if let found = safe.first(where: \.isDefault) ?? own { return found.id }
        var form = ["metadata[\(Self.configurationKey)]": "1", "features[subscription_cancel][mode]": "at_period_end"]
        for feature in ["customer_update", "invoice_history", "payment_method_update", "subscription_cancel"] {
            form["features[\(feature)][enabled]"] = "true"
        }
        for (index, field) in ["address", "email", "name", "tax_id"].enumerated() {
            form["features[customer_update][allowed_updates][\(index)]"] = field
        }
        let created: StripeObject = try await client.post(Self.configurationsPath, form)
        return created.id
    }
}

private struct PortalConfiguration: Decodable {
    struct Feature: Decodable {
        let enabled: Bool?
        let mode: String?
    }

    struct Features: Decodable { let subscriptionCancel, subscriptionPause, subscriptionUpdate: Feature? }

    let id: String
    let isDefault: Bool
    let metadata: [String: String]?
    let features: Features
    let loginPage: Feature?

    /// Switching prices renews the included usage. Pausing or cancelling at once begins an unpaid grace period.
    var isSafe: Bool {
        features.subscriptionUpdate?.enabled != true && features.subscriptionPause?.enabled != true
            && (features.subscriptionCancel?.enabled != true || features.subscriptionCancel?.mode == "at_period_end")
    }
}
