package import Leaderboards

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
}
