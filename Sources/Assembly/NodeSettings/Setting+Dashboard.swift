import Admission
import ControlPlane

/// The dashboard for customers.
extension Setting {
    static let dashboard: [Setting] = [
        address(
            "dashboard", \.dashboard, freePort: true, values: "off, or host:port", .node,
            "Listen address of the public dashboard, which also serves the admin API to members, but not the operator."),
        toggle(
            "dashboard-tls", \.isDashboardSecure, .node, "Requires TLS for the public dashboard, using tls-certificate."
        ),
        Setting(
            key: "dashboard-url", kind: .url, values: "off, http://… or https://…", defaultText: "off",
            scope: .cluster, meaning: "External URL of the dashboard, used for links in mail and invitations."
        ) { text, settings in
            settings.dashboardURL = publicURL(text.lowercased())
            return text == "off" || settings.dashboardURL?.count(where: { $0 == "/" }) == 2
                ? nil : "is neither off nor a URL like https://dashboard.example.com, without a path"
        },
        word("sign-up", \.signUp, .cluster, "Who may create a tenant in the dashboard."),
    ]
}

extension Settings {
    /// Whether browsers reach the public dashboard over TLS, directly or through a proxy.
    package var isDashboardHTTPS: Bool { isDashboardSecure || dashboardURL?.hasPrefix("https:") == true }

    /// A wildcard listen address is of no use in links.
    var lacksDashboardURL: Bool { dashboardURL == nil && ["0.0.0.0", "::"].contains((dashboard ?? admin)?.host) }

    var dashboardProblems: [String] {
        var problems: [String] = []
        if isDashboardSecure, tlsCertificate == nil { problems.append("dashboard-tls: needs a tls-certificate") }
        if let dashboard, !IPAddress.isLoopback(host: dashboard.host), !isDashboardHTTPS {
            problems.append(
                "dashboard: '\(dashboard.host)' can be reached from other machines, and passwords would travel in clear text: set dashboard-tls: on, or set dashboard-url to your proxy's https:// URL"
            )
        }
        if lacksDashboardURL, stripeSecretKey != nil || singleSignOn.issuer != nil {
            problems.append("dashboard-url: is needed for redirects from Stripe and single sign-on")
        }
        if signUp == .open, mail.url == nil { problems.append("sign-up: open needs smtp, to verify addresses") }
        return problems
    }
}
