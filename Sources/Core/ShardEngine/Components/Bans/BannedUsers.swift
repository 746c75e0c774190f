import Leaderboards
import RankTrees

/// The users whom a project has hidden in all its leaderboards.
///
/// Each shard has the list, so that a leaderboard hides them whenever they first appear in it.
final class BannedUsers {
    private var table = MemberTable(seed: 0)
    /// Increases with each change. Not stored.
    private(set) var version: UInt64 = 0

    var count: Int { table.count }
    var memoryBytes: Int { table.memoryBytes }

    func contains(_ name: UnsafeRawBufferPointer) -> Bool { table.count > 0 && table.find(name) != nil }

    /// False if nothing changes.
    func set(_ isBanned: Bool, _ name: UnsafeRawBufferPointer) -> Bool {
        version &+= 1
        if isBanned { return table.insert(name).isNew }
        return table.find(name).map { table.remove($0) } ?? false
    }

    /// The first of `names` after a name, without sorting: every ban asks for it.
    func first(after name: [UInt8]) -> [UInt8]? {
        var first: [UInt8]?
        for slot in 0..<UInt32(table.slotCapacity) where table.contains(slot) {
            table.withName(of: slot) { other in
                guard name.lexicographicallyPrecedes(other) else { return }
                if first.map({ other.lexicographicallyPrecedes($0) }) ?? true { first = Array(other) }
            }
        }
        return first
    }

    /// In the order of their bytes.
    var names: [[UInt8]] {
        (0..<UInt32(table.slotCapacity)).filter { table.contains($0) }.map { slot in
            table.withName(of: slot) { Array($0) }
        }
        .sorted { $0.lexicographicallyPrecedes($1) }
    }
}

extension Leaderboard {
    /// Hides those whom the project has banned while the leaderboard was on disk, and shows those it has pardoned.
    func followBans() {
        if isPlainSet { return dropDerived() }
        let banned = account?.states.banned
        for member in members.marks.keys.sorted() {
            members.table.withName(of: member) { name in
                if banned?.contains(name) != true { _ = hide(false, because: .project, name) }
            }
        }
        for name in banned?.names ?? [] { _ = name.withUnsafeBytes { hide(true, because: .project, $0) } }
    }
}

extension UsageAccount {
    /// Nil if the project has never banned anybody.
    var banCount: Int? { states.banned?.count }
    var banListVersion: UInt64? { states.banned?.version }
    var bannedNames: [[UInt8]] { states.banned?.names ?? [] }

    func hasBan(on user: UnsafeRawBufferPointer) -> Bool { states.banned?.contains(user) ?? false }

    /// False if nothing changes.
    func setBanned(_ isBanned: Bool, _ user: UnsafeRawBufferPointer) -> Bool {
        if isBanned, states.banned == nil { states.banned = BannedUsers() }
        return states.banned?.set(isBanned, user) ?? false
    }
}
