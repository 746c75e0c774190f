package import Leaderboards
package import ShardModel

// Finds sets that were created recently, for blocked clients. Leaderboard numbers only increase, so looking at the
// latest ones is enough: creating a set needs no notification, and a shard without blocked clients has nothing to do.
extension Keyspace {
    /// The number of the next leaderboard or set.
    package var nextLeaderboardNumber: UInt32 { shard.nextNumber }

    /// The number of a key's leaderboard or set, even if it has expired. Later ones have higher numbers.
    package func number(of key: LeaderboardKey) -> UInt32? { shard.numbers[key] }

    /// The keys of leaderboards and sets from `number` on that still exist, in order of creation.
    package func keysMade(from number: UInt32) -> [LeaderboardKey] {
        (number..<max(number, shard.nextNumber)).compactMap { shard.leaderboards[$0]?.key }
    }

    /// Whether a key has entries. False if its set is only on disk, or held.
    package func hasEntries(_ key: LeaderboardKey, at now: Timestamp) -> Bool {
        guard !shard.holds.bars(key), shard.missing(for: key).isEmpty, let set = shard.sortedSet(key, at: now) else {
            return false
        }
        return set.count > 0
    }

    /// Precondition: the key's set is in memory, if it exists.
    package func fingerprint(of key: LeaderboardKey, at now: Timestamp) -> SetFingerprint {
        if let set = shard.sortedSet(key, at: now)?.leaderboard {
            return .present(number: set.number, changeCount: set.changeCount, set.allTime.content)
        }
        // An expired set has the same fingerprint as after its deletion, which clients can't distinguish.
        let value = shard.values.value(key, at: now)
        return .present(
            number: 0, changeCount: shard.values.watches.stamp(of: key, record: shard.recordInTheMaking),
            ContentHasher(seed: value == nil ? 0 : 1).finalize())
    }
}

/// Detects changes of a set, even if they were reverted. A set that was evicted in the meantime may count as changed.
package enum SetFingerprint: Hashable, Sendable {
    case absent(lastDeleted: UInt32)
    case present(number: UInt32, changeCount: UInt64, ContentHash)
}
