package import Admission

package struct SingleSignOnSettings: Sendable {
    /// Nil if single sign-on is off.
    package var issuer: WebAddress?
    package var clientID: String?
    package var clientSecret: String?
    package var domains: [String] = []
    package var name: String?

    var problems: [String] { issuer != nil && clientID == nil ? ["oidc-issuer: needs oidc-client-id"] : [] }
}

/// Single sign-on to the dashboard.
extension Setting {
    static let singleSignOn: [Setting] = [
        Setting(
            key: "oidc-issuer", kind: .url, values: "off or an https URL", defaultText: "off", scope: .cluster,
            meaning: "Issuer URL of the OpenID Connect provider for single sign-on."
        ) { text, settings in
            settings.singleSignOn.issuer = nil
            if text == "off" { return nil }
            guard let url = WebAddress(text), url.isSecure || IPAddress.isLoopback(host: url.host), !text.contains("?")
            else { return "is neither off nor an https URL without a query" }
            if text.contains("/.well-known/") { return "is the discovery document: remove /.well-known/ and the rest" }
            settings.singleSignOn.issuer = url
            return nil
        },
        optional(
            "oidc-client-id", .text, none: "none", \.singleSignOn.clientID, .cluster,
            "Laurel's client ID at the provider."),
        optional(
            "oidc-client-secret", .secret, none: "none", \.singleSignOn.clientSecret, .cluster,
            "Laurel's client secret at the provider."),
        list(
            "oidc-domains", of: "a domain such as example.com", \.singleSignOn.domains,
            values: "domains, separated by commas", .cluster, "Email domains to which single sign-on is restricted."
        ) { $0.wholeMatch(of: /[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)*/) == nil ? nil : $0.lowercased() },
        optional(
            "oidc-name", .text, none: "none", \.singleSignOn.name, .cluster,
            "The provider's name on the sign-in button."),
    ]
}
