/// An identity provider whose tokens a project accepts. Only what the tenant entered is stored, not a preset's URLs.
package struct LoginIssuer: Hashable, Sendable, Codable {
    /// Names the namespace of its players.
    package var name: String
    package var preset: Preset?
    /// The tenant's host at Supabase or Auth0.
    package var domain: String?
    /// Overrides the preset's `iss`.
    package var issuer: String?
    /// Never empty: providers sign the tokens of all their customers with the same keys.
    package var audiences: [String]
    package var keys: [PlayerTokenSettings.VerificationKey] = []
    /// Overrides the preset's key set.
    package var keySetURL: String?

    /// 30 days, the longest lifetime that Auth0 offers.
    package static let lifetimeSecondsMax = 2_592_000

    package init(name: String, audiences: [String]) {
        self.name = name
        self.audiences = audiences
    }

    package enum Preset: String, Hashable, Sendable, Codable, CaseIterable {
        case firebase, supabase, auth0, google, apple, unity

        package var needsDomain: Bool { self == .supabase || self == .auth0 }
        /// Subjects are only unique within one of the provider's projects, so two can't share a namespace.
        package var hasOneAudience: Bool { self == .firebase || self == .unity }
    }

    private enum CodingKeys: String, CodingKey {
        case name, preset, domain, issuer, audiences, keys
        case keySetURL = "key_set_url"
    }

    package var namespace: LoginNamespace { LoginNamespace(name) }

    /// The accepted values of `iss`.
    package var acceptedIssuers: [String] { issuer.map { [$0] } ?? defaults?.issuers ?? [] }

    /// The accepted values of `aud`.
    package var acceptedAudiences: [String] { preset == .unity ? audiences.map { "upid:\($0)" } : audiences }

    /// Explicit keys replace the preset's key set.
    package var effectiveKeySetURL: String? { keySetURL ?? (keys.isEmpty ? defaults?.keySetURL : nil) }

    private var defaults: (issuers: [String], keySetURL: String)? {
        guard let preset else { return nil }
        let site = "https://\(domain ?? "")"
        switch preset {
        case .firebase:
            return (
                audiences.map { "https://securetoken.google.com/\($0)" },
                "https://www.googleapis.com/service_accounts/v1/jwk/securetoken@system.gserviceaccount.com"
            )
        case .supabase: return (["\(site)/auth/v1"], "\(site)/auth/v1/.well-known/jwks.json")
        case .auth0: return (["\(site)/"], "\(site)/.well-known/jwks.json")
        case .google:
            return (
                ["https://accounts.google.com", "accounts.google.com"], "https://www.googleapis.com/oauth2/v3/certs"
            )
        case .apple: return (["https://appleid.apple.com"], "https://appleid.apple.com/auth/keys")
        case .unity:
            let service = "https://player-auth.services.api.unity.com"
            return ([service], "\(service)/.well-known/jwks.json")
        }
    }
}

/// The user IDs of one kind of login, `_NAME:SUBJECT`. Names have no colon, so namespaces never overlap.
package struct LoginNamespace: Hashable, Sendable {
    package let prefix: String

    package static let guest = LoginNamespace("guest")
    package static let steam = LoginNamespace("steam")

    package init(_ name: String) { prefix = "_\(name):" }

    package func user(_ subject: String) -> String { prefix + subject }
    package func contains(_ user: String) -> Bool { user.utf8.starts(with: prefix.utf8) }
}

extension ProjectSettings {
    /// Whether a user ID is in the namespace of one of the project's issuers, or of Steam.
    package func isAccount(_ user: String) -> Bool {
        guard user.utf8.first == UInt8(ascii: "_") else { return false }
        if steam != nil, LoginNamespace.steam.contains(user) { return true }
        return (issuers ?? []).contains { $0.namespace.contains(user) }
    }
}
