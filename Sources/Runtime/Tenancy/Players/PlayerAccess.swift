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
/// When it is full, the project with the most tokens loses one that it hasn't used for long.
struct PlayerCache: Sendable {
    struct Key: Hashable, Sendable {
        let digest: KeyDigest
        /// The project that the request names separately. A provider's token can be valid for several.
        let project: String?
    }

    /// Apart from `ages`, so that a lookup runs no generic code. The number counts insertions.
    private var players: [Key: (player: PlayerAccess, number: Int)] = [:]
    private var ages: FairShare<ProjectID>.Table<Int, Key>
    private var lastNumber = 0
    /// A lookup inserts a token again after this many other insertions.
    private let renewalAge: Int

    init(capacity: Int) { (ages, renewalAge) = (.init(capacity: capacity), capacity / 2) }

    subscript(key: Key) -> PlayerAccess? {
        mutating get {
            guard let (player, number) = players[key] else { return nil }
            if lastNumber - number > renewalAge { insert(player, key) }
            return player
        }
    }

    mutating func insert(_ player: PlayerAccess, _ key: Key) {
        lastNumber += 1
        if let old = players.updateValue((player, lastNumber), forKey: key) { ages.remove(old.number) }
        for evicted in ages.set(key, for: lastNumber, owner: player.caller.project) { players[evicted] = nil }
    }

    var count: Int { players.count }
}
