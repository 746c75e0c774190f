internal import ControlPlane
internal import Leaderboards
internal import Synchronization

/// A player with a verified token.
struct PlayerAccess: Sendable {
    let caller: Caller
    let expiresAt: Timestamp
    /// The settings with which the token was verified. After a change it must be verified again.
    let basis: Basis

    struct Basis: Hashable, Sendable {
        /// The edition of the project's record.
        var version: Int64
        /// The version of the tenant's key set, if the key is from there.
        var keySet: UInt64?
        var keySetURL: String?
    }
}

/// The tokens that needed a task to be verified. A request with one of them takes at most one digest.
///
/// There are two generations. When the newer one is full it becomes the older one, which drops the tokens that weren't
/// used in the meantime.
struct PlayerCache: Sendable {
    struct Key: Hashable, Sendable {
        let digest: KeyDigest
        /// The project that the request names separately. A provider's token can be valid for several.
        let project: String?
    }

    private var current: [Key: PlayerAccess] = [:]
    private var previous: [Key: PlayerAccess] = [:]
    private let generationCountMax: Int

    /// - Parameter capacity: the maximum of tokens in both generations
    init(capacity: Int) { generationCountMax = max(1, capacity / 2) }

    subscript(key: Key) -> PlayerAccess? {
        mutating get {
            if let player = current[key] { return player }
            guard let player = previous.removeValue(forKey: key) else { return nil }
            insert(player, key)
            return player
        }
    }

    mutating func insert(_ player: PlayerAccess, _ key: Key) {
        if current.count >= generationCountMax { previous = exchange(&current, with: [:]) }
        current[key] = player
    }

    var count: Int { current.count + previous.count }
}
