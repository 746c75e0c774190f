import Leaderboards
import ShardModel

/// The players whom a project hides in all its leaderboards. Each shard has the whole list.
package struct Bans {
    let shard: Shard

    /// Maximum number of users whom a project may hide everywhere: each shard has all their names in memory.
    package static let bannedCountMax = 10_000
    private static let purgedBanCountMax = 64

    /// The users whom a project hides everywhere after a name, in the order of their bytes.
    package func bannedUsers(of project: String, after name: [UInt8]?, limit: Int) -> [[UInt8]] {
        if limit == 1 { return shard.usage[project]?.states.banned?.first(after: name ?? []).map { [$0] } ?? [] }
        let names = shard.usage[project]?.bannedNames ?? []
        return Array(
            names.lazy.filter { other in name.map { $0.lexicographicallyPrecedes(other) } ?? true }.prefix(limit))
    }

    var banning: [UsageAccount] {
        shard.usage.all.filter { $0.banCount ?? 0 > 0 }.sorted { $0.project < $1.project }
    }

    func ban(_ users: [[UInt8]], in project: String) {
        let account = shard.usage.account(of: project)
        let banned = account.states.banned ?? BannedUsers()
        account.states.banned = banned
        let countBefore = banned.count
        for user in users where banned.count < Self.bannedCountMax { _ = user.withUnsafeBytes { banned.set(true, $0) } }
        guard banned.count > countBefore else { return }
        for case .resident(let leaderboard) in shard.leaderboards.values where leaderboard.key.project == project {
            leaderboard.followBans()
            shard.changed(leaderboard)
        }
    }

    func hasBan(on user: [UInt8], in project: String) -> Bool {
        user.withUnsafeBytes { shard.usage[project]?.states.banned?.contains($0) ?? false }
    }
}

extension Bans: ShardComponent {
    static var storage: [ComponentStorage] { [.table(Bans.self)] }
    static let payer = Payer.allowance

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .partialRestore(let restore): followProjectBans(in: restore)
        case .projectErasure(let erasure):
            // The erasure's own operation lifts the ban.
            erasure.renewsBan = erasure.isByPlayer && hasBan(on: erasure.user, in: erasure.project)
        case .purge(let project):
            for user in bannedUsers(of: project, after: nil, limit: Self.purgedBanCountMax) {
                user.withUnsafeBytes { user in
                    // No leaderboard is left to show them in.
                    shard.log(UserOperation(project: project, user: user, kind: .pardon, isTold: false), into: &record)
                    _ = shard.account(of: project).setBanned(false, user)
                }
            }
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .erasure, .selfErasure, .closing, .rewrite,
            .retirement,
            .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// An export asks for the ban once, with `bannedUsers`.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}

    /// An erasure lifts a ban, but a banned player keeps no place in results.
    private func followProjectBans(in restore: Reconciliation) {
        let (account, bans) = (shard.usage.account(of: restore.whole.key.project), BannedUsers())
        let inBackup = account.states.banned
        let kept = restore.erased.filter { user in user.withUnsafeBytes { inBackup?.contains($0) ?? false } }
        // The restore itself decides whether a later ban came before the erasure.
        let erased = Set(restore.erased)
        for user in restore.projectBans.filter({ !erased.contains($0) }) + kept {
            _ = user.withUnsafeBytes { bans.set(true, $0) }
        }
        account.states.banned = bans
        for leaderboard in restore.wholeAndLevels { leaderboard.followBans() }
        account.states.banned = inBackup
    }
}

// Format in the shard's manifest, from version 4 on:
//
//   varint  projects with banned users, sorted by name, then for each: run project, varint users, for each run name
extension Bans: ManifestTable {
    var section: ManifestSection { .bans }
    var isEmpty: Bool { banning.isEmpty }

    func write(to writer: inout ByteWriter, forHash: Bool) {
        let accounts = banning
        writer.writeVarint(UInt64(accounts.count))
        for account in accounts {
            writer.writeRun(account.project)
            writer.writeNames(account.bannedNames)
        }
    }

    func read(from reader: inout ByteReader, of manifest: ShardManifest) throws(ByteReader.Problem) {
        for _ in 0..<(try reader.readCount(atMost: 1 << 30)) {
            let account = shard.usage.account(of: try reader.readString())
            let banned = BannedUsers()
            for _ in 0..<(try reader.readCount(atMost: Bans.bannedCountMax)) {
                _ = banned.set(true, try reader.readRun())
            }
            account.states.banned = banned
        }
    }

    func dropMoved(by division: Division) {
        for account in shard.usage.sorted where !shard.keeps(account.project, after: division) {
            account.states.banned = nil
        }
    }

    func removeAll() { for account in shard.usage.all { account.states.banned = nil } }
}

extension Shard {
    package var bans: Bans { Bans(shard: self) }
}
