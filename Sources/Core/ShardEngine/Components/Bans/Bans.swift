import Leaderboards
import ShardModel

/// The players whom a project hides in all its leaderboards. Each shard has the whole list.
package struct Bans {
    let shard: Shard

    /// Maximum number of users whom a project may hide everywhere: each shard has all their names in memory.
    package static let bannedCountMax = 10_000

    /// The users whom a project hides everywhere after a name, in the order of their bytes.
    package func bannedUsers(of project: String, after name: [UInt8]?, limit: Int) -> [[UInt8]] {
        if limit == 1 { return shard.usage[project]?.banned?.first(after: name ?? []).map { [$0] } ?? [] }
        let names = shard.usage[project]?.bannedNames ?? []
        return Array(
            names.lazy.filter { other in name.map { $0.lexicographicallyPrecedes(other) } ?? true }.prefix(limit))
    }

    func ban(_ users: [[UInt8]], in project: String) {
        let account = shard.usage.account(of: project)
        let banned = account.banned ?? BannedUsers()
        account.banned = banned
        let countBefore = banned.count
        for user in users where banned.count < Self.bannedCountMax { _ = user.withUnsafeBytes { banned.set(true, $0) } }
        guard banned.count > countBefore else { return }
        for case .resident(let leaderboard) in shard.leaderboards.values where leaderboard.key.project == project {
            leaderboard.followBans()
            shard.changed(leaderboard)
        }
    }

    func hasBan(on user: [UInt8], in project: String) -> Bool {
        user.withUnsafeBytes { shard.usage[project]?.banned?.contains($0) ?? false }
    }
}
