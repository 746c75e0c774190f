package import Admission
package import ControlPlane
package import Leaderboards
package import ShardModel

/// An authenticated caller and their permissions, from a key or a player's token.
///
/// There is one object for each version of a key, so a request with a key allocates none.
@usableFromInline
package final class Caller: Sendable {
    private let rights: Rights
    /// The only user that a player can submit scores for; nil for a key.
    package let userName: [UInt8]?
    /// The `AccountState.generation` of a session token; nil for other credentials.
    package let sessionGeneration: Int?
    /// The device that a session token belongs to.
    package let sessionDevice: DeviceID
    /// The hash of the link through which a session token's login has reached its guest.
    let sessionLink: UInt64?
    /// The same as `sessionGeneration`, or that of the guest for whom a linked login writes.
    package let accountGeneration: Int?
    /// When the key or token ends.
    package let expiresAt: Timestamp?
    let leaderboards: LeaderboardFilter?

    init(
        _ rights: Rights, user: [UInt8]?, leaderboards: LeaderboardFilter?, expiresAt: Timestamp?,
        sessionGeneration: Int? = nil, sessionDevice: DeviceID = .first, sessionLink: UInt64? = nil,
        accountGeneration: Int? = nil
    ) {
        self.rights = rights
        userName = user
        self.leaderboards = leaderboards
        self.expiresAt = expiresAt
        self.sessionGeneration = sessionGeneration
        self.sessionDevice = sessionDevice
        self.sessionLink = sessionLink
        self.accountGeneration = sessionGeneration ?? accountGeneration
    }

    package var tenant: TenantID { rights.tenant }
    package var project: ProjectID { rights.project }
    /// The key; nil for a player or a member.
    package var key: KeyID? { rights.key }
    /// The holder of an `AccessToken`, which otherwise acts like a secret key.
    package var member: MemberID? { rights.member }
    /// A copy of `userName`.
    package var user: String? { userName.map { String(decoding: $0, as: UTF8.self) } }
    /// How far back a player may date a score; nil for a key.
    package var offlineSecondsMax: Int? { rights.offlineSecondsMax }
    package var scopes: Scopes { rights.scopes }
    /// Whether scores need a signature.
    package var mustSign: Bool { rights.mustSign }
    /// Whether it is a player or a publishable key in a project with fair shares.
    package var hasShares: Bool { rights.hasShares }
    /// Whether it is a key of a test project.
    package var isForTests: Bool { rights.isForTests }
    /// Whether it is a key of a tenant that may run Lua scripts.
    package var allowsScripts: Bool { rights.allowsScripts }
    /// The filter for the caller's texts; nil if there is none.
    package var filter: ProjectFilter? { rights.filter }
    var state: ProjectState { rights.state }

    /// The same permissions for another user, such as the guest whom a login is linked to.
    package func acting(as user: String, generation: Int? = nil) -> Caller {
        Caller(
            rights, user: Array(user.utf8), leaderboards: leaderboards, expiresAt: expiresAt,
            sessionGeneration: sessionGeneration, sessionDevice: sessionDevice, sessionLink: sessionLink,
            accountGeneration: generation)
    }

    /// See `Sender.network`. Nil unless the caller is a player with a storage share.
    package func network(of address: IPAddress?) -> UInt64? {
        guard userName != nil, hasShares else { return nil }
        return address?.site ?? 0
    }

    package func sender(at address: IPAddress?) -> Sender? {
        network(of: address).map { Sender(user: userName ?? [], network: $0) }
    }

    /// Counts admitted requests that failed with an error.
    package func note(errors: Int) {
        state.traffic.count(errors: errors)
        rights.keyTraffic?.count(errors: errors)
    }

    /// Whether the caller has access to every leaderboard and user of the project, within their scopes.
    package var isUnrestricted: Bool { leaderboards == nil && userName == nil }

    /// Whether the caller can read every leaderboard of the project.
    @usableFromInline package var seesAllLeaderboards: Bool { leaderboards == nil }

    /// The ids and prefixes of the caller's leaderboards, sorted. Nil if they see all.
    package var leaderboardPatterns: [(stem: String, isPrefix: Bool)]? { leaderboards?.patterns }

    @usableFromInline
    package func mayUse(leaderboard id: UnsafeRawBufferPointer) -> Bool { leaderboards?.includes(id) ?? true }

    @inlinable
    package func mayUse(leaderboard id: some Collection<UInt8>) -> Bool {
        seesAllLeaderboards || id.withBytes { mayUse(leaderboard: $0) }
    }

    /// Why the caller can't submit a score; nil if they can. Precondition: they have the scope to write.
    package func denial(ofScoreOn leaderboard: UnsafeRawBufferPointer, for user: UnsafeRawBufferPointer) -> Denial? {
        guard mayUse(leaderboard: leaderboard) else { return .foreignLeaderboard }
        guard let userName else { return nil }
        guard userName.withUnsafeBytes({ $0.equals(user) }) else { return .foreignUser }
        return rights.authoritative.includes(leaderboard) ? .authoritativeLeaderboard : nil
    }

    @specialized(where ID == ArraySlice<UInt8>, User == ArraySlice<UInt8>)
    package func denial<ID: Collection<UInt8>, User: Collection<UInt8>>(ofScoreOn leaderboard: ID, for user: User)
        -> Denial?
    {
        leaderboard.withBytes { leaderboard in user.withBytes { denial(ofScoreOn: leaderboard, for: $0) } }
    }
}
