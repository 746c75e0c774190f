internal import Admission
internal import ControlPlane
internal import Leaderboards
internal import Synchronization

/// A player with a verified token.
final class PlayerAccess: Sendable {
    let caller: Caller
    let identity: RateIdentity
    let expiresAt: Timestamp
    /// The settings with which the token was verified. After a change it must be verified again.
    let basis: Basis

    struct Basis: Hashable, Sendable {
        /// The version of the project's record.
        var version: Int64
        /// The version of the tenant's key set, if the key is from there.
        var keySet: UInt64?
        var keySetURL: String?
    }

    init(_ caller: Caller, expiresAt: Timestamp, basis: Basis) {
        self.caller = caller
        self.expiresAt = expiresAt
        self.basis = basis
        identity = RateIdentity(user: caller.user ?? "", of: caller.project)
    }
}

extension Caller {
    /// - Parameter hasOwnToken: whether the project's `player_tokens` verified the player
    static func player(
        _ user: String, of project: ProjectAccess, until expiry: Timestamp, leaderboards: [String]? = nil,
        hasOwnToken: Bool = false
    ) -> Caller {
        let settings = project.project.settings
        let offline =
            (hasOwnToken ? nil : settings.sessions?.offlineSecondsMax) ?? settings.playerTokens?.offlineSecondsMax
        return Caller(
            tenant: project.project.tenant, project: project.project.id, key: nil, scopes: [.read, .write],
            leaderboards: leaderboards.map(LeaderboardFilter.init), mustSign: settings.submitSecret != nil, user: user,
            authoritative: project.authoritative, filter: project.filter, traffic: [project.state.traffic],
            expiresAt: expiry, offlineSecondsMax: offline ?? PlayerTokenSettings.offlineSecondsDefault,
            state: project.state)
    }
}

/// The verified tokens. A request with one of them takes a single hash.
///
/// There are two generations. When the newer one is full it becomes the older one, which drops the tokens that weren't
/// used in the meantime.
struct PlayerCache: Sendable {
    private var current: [KeyDigest: PlayerAccess] = [:]
    private var previous: [KeyDigest: PlayerAccess] = [:]
    private let generationCountMax: Int

    /// - Parameter capacity: the maximum of tokens in both generations
    init(capacity: Int) { generationCountMax = max(1, capacity / 2) }

    subscript(digest: KeyDigest) -> PlayerAccess? {
        mutating get {
            if let player = current[digest] { return player }
            guard let player = previous.removeValue(forKey: digest) else { return nil }
            insert(player, digest)
            return player
        }
    }

    mutating func insert(_ player: PlayerAccess, _ digest: KeyDigest) {
        if current.count >= generationCountMax {
            previous = current
            current = [:]
        }
        current[digest] = player
    }

    var count: Int { current.count + previous.count }
}
