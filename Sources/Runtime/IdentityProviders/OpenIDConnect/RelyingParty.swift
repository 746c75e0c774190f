package import Admission
package import AsyncIO
import Cryptography
package import Leaderboards
package import PageParts
import Synchronization
import Tenancy

/// Laurel as the client of an OpenID provider: the authorization code flow with PKCE.
///
/// The provider's keys are fetched for each sign-in, so a key rotation takes effect at once. Its tokens aren't kept.
package final class RelyingParty: Sendable {
    /// Laurel's registration at the provider.
    package struct Client: Sendable {
        let issuer: WebAddress
        let id: String
        /// Nil for a public client.
        let secret: String?
        /// The email domains that the provider manages, in lower case. Empty to accept any verified address.
        let domains: [String]

        package init(issuer: WebAddress, id: String, secret: String?, domains: [String]) {
            self.issuer = issuer
            self.id = id
            self.secret = secret
            self.domains = domains
        }
    }

    /// A person whom the provider has authenticated, with a verified address.
    package struct Identity: Sendable {
        package let issuer: String
        package let subject: String
        package let email: String
    }

    /// The provider's name on the sign-in button.
    package let name: String
    private let client: Client
    private let transport: ProviderTransport
    private let discovered = Mutex<(metadata: ProviderMetadata, expiry: Timestamp)?>(nil)
    /// The visitors who wait for the provider, by address: their tenant is known only afterwards.
    private let pending = Mutex(FairShare<String>(capacity: 64))

    private static let metadataLifetime = Duration.seconds(300)

    package init(name: String, client: Client, http: any HTTPClient) {
        self.name = name
        self.client = client
        transport = ProviderTransport(client: http)
    }

    /// Where the browser signs in.
    package func authorizationURL(for attempt: SignOnAttempt, by site: String, at now: Timestamp)
        async throws(SignOnFailure) -> String
    {
        try enter(site)
        defer { leave(site) }
        let endpoint = try await metadata(at: now).authorization.text
        let query = Self.encoded([
            "response_type": "code", "scope": "openid email", "client_id": client.id,
            "redirect_uri": attempt.redirectURI, "state": attempt.state, "nonce": attempt.nonce,
            "code_challenge": attempt.codeChallenge, "code_challenge_method": "S256",
        ])
        return endpoint + (endpoint.contains("?") ? "&" : "?") + query
    }

    /// Finishes an attempt, given the query with which the provider sent the browser back.
    package func identity(from query: Form, of attempt: SignOnAttempt, by site: String, at now: Timestamp)
        async throws(SignOnFailure) -> Identity
    {
        let code = try code(in: query, of: attempt)
        try enter(site)
        defer { leave(site) }
        let provider = try await metadata(at: now)
        let tokens = try await redeem(code, of: attempt, at: provider)
        guard let claims = try await PublishedKeySet(transport.body(from: provider.keys))?.verifiedClaims(of: tokens.id)
        else { throw .provider("the ID token isn't signed with an RS256 or ES256 key of \(provider.keys.text)") }
        try IDToken(json: claims, "the ID token").check(for: client, attempt, at: now)
        let profile = try Profile(json: claims, "the ID token")
        return try await completed(profile, accessToken: tokens.access, at: provider).identity(for: client)
    }

    private func code(in query: Form, of attempt: SignOnAttempt) throws(SignOnFailure) -> String {
        // `iss` is from RFC 9207.
        guard MAC.secret(attempt.state, matches: query["state"] ?? ""),
            query["iss"] ?? client.issuer.text == client.issuer.text
        else {
            throw .refused("This isn’t the sign-in that this browser started last. Try again.")
        }
        switch (query["error"], query["code"]) {
        case (nil, let code?): return code
        case ("access_denied", _): throw .refused("The sign-in was cancelled, or your identity provider denied access.")
        case (let error, _): throw .provider("the authorization endpoint returned \(error?.excerpt ?? "no code")")
        }
    }

    private func metadata(at now: Timestamp) async throws(SignOnFailure) -> ProviderMetadata {
        if let cached = discovered.withLock({ $0 }), now < cached.expiry { return cached.metadata }
        let metadata = try await ProviderMetadata(of: client.issuer, through: transport)
        discovered.withLock { $0 = (metadata, now.advanced(by: Self.metadataLifetime)) }
        return metadata
    }

    private struct Tokens: Decodable {
        var id: String
        var access: String?

        enum CodingKeys: String, CodingKey {
            case id = "id_token"
            case access = "access_token"
        }
    }

    private func redeem(_ code: String, of attempt: SignOnAttempt, at provider: ProviderMetadata)
        async throws(SignOnFailure) -> Tokens
    {
        var fields = [
            "grant_type": "authorization_code", "code": code, "redirect_uri": attempt.redirectURI,
            "code_verifier": attempt.codeVerifier,
        ]
        var authorization: String?
        if let secret = client.secret, provider.acceptsBasicAuthentication {
            authorization = "Basic " + base64(Array("\(Form.encoded(client.id)):\(Form.encoded(secret))".utf8))
        } else {
            fields["client_id"] = client.id
            fields["client_secret"] = client.secret
        }
        let body = try await transport.body(
            from: provider.token, form: Self.encoded(fields), authorization: authorization)
        return try Tokens(json: body, "the token response")
    }

    /// In the code flow, a provider may return the address from its UserInfo endpoint only.
    private func completed(_ profile: Profile, accessToken: String?, at provider: ProviderMetadata)
        async throws(SignOnFailure) -> Profile
    {
        guard profile.email == nil || profile.isEmailVerified == nil, let url = provider.userInfo, let accessToken
        else { return profile }
        let body = try await transport.body(from: url, authorization: "Bearer \(accessToken)")
        let full = try Profile(json: body, "the UserInfo response")
        guard full.subject == profile.subject else {
            throw .provider("the UserInfo response has another subject (sub)")
        }
        return full.email == nil ? profile : full
    }

    private func enter(_ site: String) throws(SignOnFailure) {
        guard pending.withLock({ $0.take(for: site) }) else { throw .busy }
    }

    private func leave(_ site: String) { pending.withLock { $0.release(of: site) } }

    private static func encoded(_ fields: [String: String]) -> String {
        fields.map { "\($0)=\(Form.encoded($1))" }.sorted().joined(separator: "&")
    }
}
