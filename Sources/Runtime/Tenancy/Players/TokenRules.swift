internal import ControlPlane
internal import Leaderboards

/// What a token must satisfy: the rules of one of a project's issuers, or of its own `player_tokens`.
///
/// The unverified claims select exactly one set of rules, so a token's user never depends on which key set is reachable.
struct TokenRules: Sendable {
    /// Nil for `player_tokens`, whose subjects are the user IDs.
    let namespace: LoginNamespace?
    let keySetURL: String?
    private let keys: [PlayerTokenSettings.VerificationKey]
    private let audiences: Set<String>
    private let requiresAudience: Bool
    private let lifetimeSecondsMax: Int

    static let expired = "The token has expired."

    /// The tolerance for different clocks in `nbf` and `iat`. `exp` has none.
    private static let leewaySeconds = 60.0
    private static let leaderboardCountMax = 100
    /// The maximum of keys that are tried for a token.
    private static let keyCountMax = 4

    /// - Parameter serverNames: with the project's ID, the accepted audiences if `player_tokens` has none
    init(for claims: PlayerClaims, in project: Project, serverNames: Set<String>) throws(LoginFailure) {
        let named = (project.settings.issuers ?? []).filter { $0.acceptedIssuers.contains(claims.iss ?? "") }
        let claimed = Set(claims.aud?.names ?? [])
        if let issuer = named.first(where: { !claimed.isDisjoint(with: $0.acceptedAudiences) }) ?? named.first {
            namespace = issuer.namespace
            keySetURL = issuer.effectiveKeySetURL
            keys = issuer.keys
            audiences = Set(issuer.acceptedAudiences)
            requiresAudience = true
            lifetimeSecondsMax = LoginIssuer.lifetimeSecondsMax
        } else if let own = project.settings.playerTokens, own.issuer == nil || own.issuer == claims.iss {
            namespace = nil
            keySetURL = own.keySetURL
            keys = own.keys
            audiences = own.audience.map { Set([$0]) } ?? serverNames.union([project.id.text])
            requiresAudience = own.audience != nil
            lifetimeSecondsMax = own.lifetimeSecondsMax
        } else {
            throw .refused("The project doesn't accept the token's issuer (iss): \(AccessRefusal.excerpt(claims.iss)).")
        }
    }

    /// The configured keys that may have signed a token.
    func keys(for token: PlayerTokens.ParsedToken) -> [VerifyingKey] {
        // A provider may put a `kid` into its tokens that it doesn't show beside the secret.
        keys.filter { ($0.id == token.keyID || ($0.id == nil && namespace != nil)) && $0.algorithm == token.algorithm }
            .prefix(Self.keyCountMax).compactMap { VerifyingKey($0) }
    }

    func user(of claims: PlayerClaims, _ settings: ProjectSettings) throws(LoginFailure) -> String {
        guard let subject = claims.sub, !subject.isEmpty else { throw .refused("The token has no subject (sub).") }
        let user = namespace?.user(subject) ?? subject
        guard user.utf8.count <= 255 else {
            throw .refused("The token's subject (sub) is too long: a user ID has at most 255 bytes.")
        }
        if namespace == nil, LoginNamespace.guest.contains(user) || settings.isAccount(user) {
            throw .refused("The token's subject (sub) starts with the prefix of guests or of another login.")
        }
        return user
    }

    /// Checks the remaining claims, and returns when the token expires.
    func expiry(of claims: PlayerClaims, at time: Timestamp) throws(LoginFailure) -> Timestamp {
        // An issuer may use the same keys for other applications (RFC 7519, 4.1.3).
        if claims.aud.map({ audiences.isDisjoint(with: $0.names) }) ?? requiresAudience {
            let found = AccessRefusal.excerpt(claims.aud?.names.joined(separator: ", "))
            throw .refused("The project doesn't accept the token's audience (aud): \(found).")
        }
        let now = Double(time.milliseconds) / 1000
        let latest = now + Self.leewaySeconds
        guard let expiry = claims.exp, expiry.isFinite else { throw .refused("The token has no expiry (exp).") }
        guard expiry > now else { throw .refused(Self.expired) }
        guard expiry <= latest + Double(lifetimeSecondsMax) else {
            throw .refused("The token's expiry (exp) is more than \(lifetimeSecondsMax) seconds ahead.")
        }
        guard (claims.nbf ?? now) <= latest, (claims.iat ?? now) <= latest else {
            throw .refused("The token isn't valid yet (nbf or iat). Check the clocks.")
        }
        guard (claims.lb?.count ?? 0) <= Self.leaderboardCountMax else {
            throw .refused("The token lists more than \(Self.leaderboardCountMax) leaderboards (lb).")
        }
        return Timestamp(milliseconds: Int64(expiry * 1000))
    }
}
