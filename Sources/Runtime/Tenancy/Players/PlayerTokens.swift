package import Admission
internal import ControlPlane
internal import Foundation
internal import Leaderboards
internal import Logging
internal import Synchronization

/// Verifies players' tokens with the keys from the project's settings or the tenant's key set.
///
/// The key decides the algorithm, never the token: only keys with the token's `kid` and for its `alg`
/// are tried. So a public key is never used as a secret.
package final class PlayerTokens: Sendable {
    package struct Configuration: Sendable {
        /// The maximum of remembered tokens.
        package var cacheCapacity = 1 << 16
        /// The time after which a key set is fetched again.
        package var keySetInterval = Duration.seconds(300)
        /// The minimal time between two fetches of a set that failed or lacks a `kid`.
        package var refetchInterval = Duration.seconds(30)
        /// The public address of this server, such as `https://scores.example`. Tokens may use it as their audience.
        package var publicURL: String?
        /// The private addresses at which identity providers may be.
        package var privateRanges: [AddressRange] = []

        package init() {}
    }

    private let cache: Mutex<PlayerCache>
    let keySets: KeySets
    let steam: SteamTickets
    /// The accepted audiences for projects without their own.
    private let serverNames: [String]

    init(_ configuration: Configuration, fetcher: any KeySetFetcher, directory: AccessDirectory, logger: Logger) {
        let clock = directory.clock
        cache = Mutex(PlayerCache(capacity: configuration.cacheCapacity))
        keySets = KeySets(configuration, fetcher: fetcher, clock: clock, logger: logger) {
            var named: [String: String] = [:]
            for access in directory.projects where access.standing != .closed {
                for url in access.issuers.keySetURLs { named[url] = access.project.id.text }
            }
            return named
        }
        steam = SteamTickets(fetcher: fetcher, privateRanges: configuration.privateRanges, clock: clock)
        serverNames = ["laurel"] + (configuration.publicURL.map { [$0, $0 + "/"] } ?? [])
    }

    func known(_ key: PlayerCache.Key) -> PlayerAccess? { cache.withLock { $0[key] } }

    func remember(_ player: PlayerAccess, _ key: PlayerCache.Key) { cache.withLock { $0.insert(player, key) } }

    /// Whether the keys and settings that verified a player are still current.
    func isCurrent(_ player: PlayerAccess, _ project: ProjectAccess) -> Bool {
        player.basis.version == project.edition
            && player.basis.keySet == player.basis.keySetURL.flatMap(keySets.version(of:))
    }

    typealias Algorithm = PlayerTokenSettings.VerificationKey.Algorithm

    /// A token of a supported form.
    struct ParsedToken {
        let algorithm: Algorithm
        let signed: SignedToken

        var keyID: String? { signed.header.keyID }

        init(_ signed: SignedToken?, for project: ProjectID) throws(LoginFailure) {
            guard let signed else {
                throw .refused("The token isn't a well-formed JWT of at most \(PlayerToken.byteCountMax) bytes.")
            }
            guard let algorithm = signed.header.algorithm.flatMap(Algorithm.init(rawValue:)) else {
                let found = AccessRefusal.excerpt(signed.header.algorithm)
                throw .refused("The token's algorithm (alg) isn't HS256, ES256 or RS256: \(found).")
            }
            guard !signed.header.isExtended else { throw .refused("The token has critical extensions (crit).") }
            guard signed.claims.prj ?? project.text == project.text else {
                throw .refused("The token is for another project (prj).")
            }
            self.algorithm = algorithm
            self.signed = signed
        }
    }

    /// Verifies a token, after fetching its issuer's key set if that is necessary.
    func identify(
        _ token: ParsedToken, in project: ProjectAccess, at now: Timestamp
    ) async throws(LoginFailure) -> PlayerAccess {
        let rules = try project.issuers.rules(for: token.signed.claims)
        // Invalid claims cause no download.
        _ = try rules.expiry(of: token.signed.claims, at: now, serverNames: serverNames)
        if token.algorithm != .hs256, let url = rules.keySetURL, let id = token.keyID, keySets.known(id, url) == nil,
            !rules.keys(for: token).contains(where: { $0.verifies(token) }),
            await !keySets.load(id, from: url, for: project.project.id.text)
        {
            project.state.refusals.note(.token, "The key set can't be fetched: \(AccessRefusal.excerpt(url)).", at: now)
            throw .denied(.unavailable)
        }
        return try identifyFromMemory(token, in: project, at: now)
    }

    /// Verifies a token with the keys that are in memory.
    func identifyFromMemory(
        _ token: ParsedToken, in project: ProjectAccess, at now: Timestamp
    ) throws(LoginFailure) -> PlayerAccess {
        let claims = token.signed.claims
        let rules = try project.issuers.rules(for: claims)
        let user = try rules.user(of: claims, in: project)
        let expiry = try rules.expiry(of: claims, at: now, serverNames: serverNames)
        let basis = try checkSignature(of: token, rules, version: project.edition)
        let caller = Caller(
            rules.namespace == nil ? project.playerRights : project.accountRights, user: user,
            leaderboards: claims.lb.map(LeaderboardFilter.init), expiresAt: expiry)
        return PlayerAccess(caller: caller, expiresAt: expiry, basis: basis)
    }

    /// Nil unless the token is valid.
    func caller(of token: BorrowedToken, in project: ProjectAccess, at now: Timestamp) -> Caller? {
        guard let rules = try? project.issuers.rules(for: token.claims),
            let expiry = try? rules.expiry(of: token.claims, at: now, serverNames: serverNames),
            rules.verifies(token), let user = try? rules.user(of: token.claims, in: project)
        else { return nil }
        return Caller(
            rules.namespace == nil ? project.playerRights : project.accountRights, user: user,
            leaderboards: token.claims.leaderboards, expiresAt: expiry)
    }

    private func checkSignature(
        of token: ParsedToken, _ rules: TokenRules, version: Int64
    ) throws(LoginFailure) -> PlayerAccess.Basis {
        let keys = rules.keys(for: token)
        if keys.contains(where: { $0.verifies(token) }) { return PlayerAccess.Basis(version: version) }
        if let url = rules.keySetURL, let id = token.keyID, let (key, keySet) = keySets.known(id, url) {
            if key.verifies(token) { return PlayerAccess.Basis(version: version, keySet: keySet, keySetURL: url) }
        } else if keys.isEmpty {
            let id = AccessRefusal.excerpt(token.keyID)
            throw .refused("No usable \(token.algorithm.rawValue) key has the token's key ID (kid): \(id).")
        }
        throw .refused("The token's signature is invalid.")
    }
}
