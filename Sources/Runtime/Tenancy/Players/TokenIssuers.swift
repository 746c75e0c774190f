internal import ControlPlane

/// The rules for all tokens that a project accepts, computed once for each change.
///
/// The unverified claims select exactly one set of rules, so a token's user never depends on which key set is reachable.
struct TokenIssuers: Sendable {
    private let logins: [TokenRules]
    private let own: TokenRules?

    init(_ project: Project) {
        logins = (project.settings.issuers ?? []).map { TokenRules($0) }
        own = project.settings.playerTokens.map { TokenRules($0, of: project.id) }
    }

    var keySetURLs: [String] { (logins + [own]).compactMap { $0?.keySetURL } }

    func rules(for claims: some TokenClaims) throws(LoginFailure) -> TokenRules {
        var firstNamed: TokenRules?
        for rules in logins where rules.issuers.contains(where: { claims.isIssued(by: $0) }) {
            if claims.isMeant(forAnyOf: rules.audiences) { return rules }
            firstNamed = firstNamed ?? rules
        }
        if let firstNamed { return firstNamed }
        if let own, own.issuers.allSatisfy({ claims.hasIssuer && claims.isIssued(by: $0) }) { return own }
        throw .refused("The project doesn't accept the token's issuer (iss): \(AccessRefusal.excerpt(claims.iss)).")
    }
}

/// What the rules ask of a token's claims, whether those are decoded or read in place.
protocol TokenClaims {
    var exp: Double? { get }
    var nbf: Double? { get }
    var iat: Double? { get }
    var hasIssuer: Bool { get }
    var hasAudience: Bool { get }
    var leaderboardCount: Int { get }
    /// For messages.
    var iss: String? { get }
    /// For messages.
    var aud: Audience? { get }

    /// The prefix and the subject, if there is one.
    func user(withPrefix prefix: [UInt8]) -> [UInt8]
    /// A missing issuer counts as an empty one.
    func isIssued(by name: String) -> Bool
    func isMeant(forAnyOf names: [String]) -> Bool
}
