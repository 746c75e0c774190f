package import Leaderboards
package import ShardModel

// Members who are hidden under a key stay hidden when its set is renamed or copied.
extension Adoptions {
    /// Whether a ban or a review under this key hides the member. Project-wide bans don't count.
    package func hides(_ member: [UInt8], under key: LeaderboardKey) -> Bool {
        shard.usage[key.project]?.adoptions.cases[key]?[member]?.hides == true
    }

    /// The members of the key's set for whom `hides` is true, sorted.
    package func hiddenMembers(under key: LeaderboardKey, at now: Timestamp) -> [[UInt8]] {
        guard let players = shard.usage[key.project]?.adoptions.sortedCases(of: key),
            let set = shard.sortedSet(key, at: now)
        else {
            return []
        }
        return players.filter { $0.hides && $0.user.withUnsafeBytes { set.score(of: $0) != nil } }.map(\.user)
    }

    /// Returns those of the users who aren't yet banned under the key. Call it before the command changes anything.
    package func admitBans(of users: [[UInt8]], under key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal) -> [[UInt8]]
    {
        let new = users.filter { !playerCase(of: $0, in: key).isBanned }
        if new.isEmpty { return [] }
        try makeRoom(for: new.count, in: \.inheritedCount, beside: key, &record)
        // The command has reserved no room for them, and may still need all of its own.
        let room = shard.settings.records.byteCountMax - shard.settings.records.commandByteCountMax
        guard new.reduce(record.byteCount + key.id.utf8.count, { $0 + $1.count + 2 }) < room else {
            throw .limitReached(what: "bytes of hidden members at once", limit: room)
        }
        return new
    }

    /// - Parameter users: the result of `admitBans`
    package func inheritBans(of users: [[UInt8]], under key: LeaderboardKey, into record: inout RecordBuilder) {
        if !users.isEmpty { carryOut(.inherit(key, users: users), into: &record) }
    }
}
