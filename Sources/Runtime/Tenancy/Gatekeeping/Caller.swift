package import ControlPlane
package import Leaderboards

/// An authenticated caller and their permissions, from a key or a player's token.
///
/// There is one object for each version of a key, so a request allocates none.
package final class Caller: Sendable {
    package let tenant: TenantID
    package let project: ProjectID
    /// The key; nil for a player with a token.
    package let key: KeyID?
    /// The only user that a player can submit scores for.
    package let user: String?
    /// How far back a player may date a score; nil for a key.
    package let offlineSecondsMax: Int?
    package let scopes: Scopes
    /// The `AccountState.generation` of a session token; nil for other credentials.
    package let sessionGeneration: Int?
    /// When the key or token ends.
    package let expiresAt: Timestamp?
    /// Whether scores need a signature.
    package let mustSign: Bool
    /// Whether it is a key of a test project.
    package let isForTests: Bool
    /// The filter for the caller's texts; nil if there is none.
    package let filter: ProjectFilter?
    let state: ProjectState?
    private let leaderboards: LeaderboardFilter?
    private let authoritative: LeaderboardFilter?
    private let userBytes: [UInt8]
    /// The counters of the project and the key.
    private let traffic: [TrafficCounter]

    init(
        tenant: TenantID, project: ProjectID, key: KeyID?, scopes: Scopes, leaderboards: LeaderboardFilter? = nil,
        mustSign: Bool, user: String? = nil, authoritative: LeaderboardFilter? = nil,
        filter: ProjectFilter? = nil, traffic: [TrafficCounter] = [], expiresAt: Timestamp? = nil,
        isForTests: Bool = false, offlineSecondsMax: Int? = nil, state: ProjectState? = nil,
        sessionGeneration: Int? = nil
    ) {
        self.state = state
        self.sessionGeneration = sessionGeneration
        self.offlineSecondsMax = offlineSecondsMax
        self.expiresAt = expiresAt
        self.isForTests = isForTests
        self.tenant = tenant
        self.project = project
        self.key = key
        self.user = user
        self.scopes = scopes
        self.mustSign = mustSign
        self.filter = filter
        self.leaderboards = leaderboards
        self.authoritative = authoritative
        userBytes = Array((user ?? "").utf8)
        self.traffic = traffic
    }

    /// The same permissions for another user, such as the guest whom a login is linked to.
    package func acting(as user: String, sessionGeneration: Int? = nil) -> Caller {
        Caller(
            tenant: tenant, project: project, key: key, scopes: scopes, leaderboards: leaderboards, mustSign: mustSign,
            user: user, authoritative: authoritative, filter: filter, traffic: traffic, expiresAt: expiresAt,
            isForTests: isForTests, offlineSecondsMax: offlineSecondsMax, state: state,
            sessionGeneration: sessionGeneration ?? self.sessionGeneration)
    }

    /// Counts admitted requests that failed with an error.
    package func note(errors: Int) { for counter in traffic { counter.count(errors: errors) } }

    /// Whether the caller has access to every leaderboard and user of the project, within their scopes.
    package var isUnrestricted: Bool { leaderboards == nil && user == nil }

    /// `user` in bytes.
    package var userName: [UInt8]? { user == nil ? nil : userBytes }

    /// Whether the caller can read every leaderboard of the project.
    package var seesAllLeaderboards: Bool { leaderboards == nil }

    /// The ids and prefixes of the caller's leaderboards, sorted. Nil if they see all.
    package var leaderboardPatterns: [(stem: String, isPrefix: Bool)]? { leaderboards?.patterns }

    package func mayUse(leaderboard id: some Collection<UInt8>) -> Bool { leaderboards?.includes(id) ?? true }

    /// Why the caller can't submit a score; nil if they can. Precondition: they have the scope to write.
    package func denial(ofScoreOn leaderboard: some Collection<UInt8>, for user: some Collection<UInt8>) -> Denial? {
        guard mayUse(leaderboard: leaderboard) else { return .foreignLeaderboard }
        guard self.user != nil else { return nil }
        guard user.elementsEqual(userBytes) else { return .foreignUser }
        if let authoritative, authoritative.includes(leaderboard) { return .authoritativeLeaderboard }
        return nil
    }
}
