package import Leaderboards
import RankTrees
package import ShardModel

// Users of a project, in all its leaderboards. Each shard is told separately, and repeating it changes nothing.
extension Shard {
    /// Maximum number of users whom a project may hide everywhere: each shard has all their names in memory.
    package static let bannedCountMax = 10_000

    /// Hides a user in all leaderboards of a project that this shard has or will have, or no longer does.
    ///
    /// - Parameter isTold: whether this shard's record makes the event
    package func setBanned(
        _ isBanned: Bool, project: String, user: [UInt8], isTold: Bool, into record: inout RecordBuilder
    ) throws(Refusal) {
        let banned = usage[project]?.banned
        if user.withUnsafeBytes({ banned?.contains($0) ?? false }) == isBanned { return }
        if isBanned, banned?.count ?? 0 >= Self.bannedCountMax {
            throw .limitReached(what: "hidden users of a project", limit: Self.bannedCountMax)
        }
        let before = leaders(ofProject: project, watching: user)
        let sets = setLeaders(of: project, watching: user, at: record.time)
        write(isBanned ? .ban : .pardon, project, user, isTold, into: &record)
        for (set, leader) in sets { announceLeader(of: set, replacing: leader, &record) }
        for leaders in before { announceLeaders(since: leaders, into: &record) }
    }

    /// The users whom a project hides everywhere after a name, in the order of their bytes.
    package func bannedUsers(of project: String, after name: [UInt8]?, limit: Int) -> [[UInt8]] {
        if limit == 1 { return usage[project]?.banned?.first(after: name ?? []).map { [$0] } ?? [] }
        let names = usage[project]?.banned?.names ?? []
        return Array(
            names.lazy.filter { other in name.map { $0.lexicographicallyPrecedes(other) } ?? true }.prefix(limit))
    }

    /// Removes a person from every ranking of a leaderboard and forgets the name, also if they were hidden.
    ///
    /// Returns false if the leaderboard doesn't know them.
    package func erase(
        _ key: LeaderboardKey, user: [UInt8], kind: ErasureKind = .complete, into record: inout RecordBuilder
    ) throws(Refusal) -> Bool {
        let leaderboard = try resident(key, at: record.time)
        guard leaderboard.kind.policy.erased == .byKey else { return false }
        if leaderboard.isPlainSet {
            let leader = leaderboard.adopted?.leader?.user
            let wasThere = user.withUnsafeBytes {
                removeFromOpenBoards($0, of: leaderboard, isAnnounced: false, into: &record)
            }
            announceLeader(of: leaderboard, replacing: leader, &record)
            if wasThere, leaderboard.allTime.count == 0 { delete(SortedSet(leaderboard: leaderboard), into: &record) }
            return wasThere
        }
        return try erase(user, fromWhole: leaderboard, kind, into: &record)
    }

    /// Precondition: the leaderboard has a definition, and its parts are in memory.
    func erase(_ user: [UInt8], fromWhole leaderboard: Leaderboard, into record: inout RecordBuilder) -> Bool {
        keepPlaces(of: user, in: leaderboard, &record)
        let hadNotes = eraseNotes(of: user, in: leaderboard, &record)
        return user.withUnsafeBytes { user in
            let numbers = [leaderboard.number] + partNumbers(of: leaderboard)
            return numbers.reduce(hadNotes) { erase(user, from: residentLeaderboard($1), into: &record) || $0 }
        }
    }

    /// Ends an erasure in this shard: no list has the name any more, and readers of the log hear of it.
    package func forget(
        project: String, user: [UInt8], isTold: Bool, into record: inout RecordBuilder
    ) throws(Refusal) {
        write(.erase, project, user, isTold, into: &record)
    }

    private func write(
        _ kind: UserOperation.Kind, _ project: String, _ user: [UInt8], _ isTold: Bool,
        into record: inout RecordBuilder
    ) {
        user.withUnsafeBytes { user in
            let operation = UserOperation(project: project, user: user, kind: kind, isTold: isTold)
            begin(.user, in: &record)
            operation.write(to: &record.writer)
            apply(operation)
        }
    }

    func apply(_ operation: UserOperation) {
        let account = account(of: operation.project)
        let isBanned = operation.kind == .ban
        if isBanned, account.banned == nil { account.banned = BannedUsers() }
        isDirty = true
        if operation.kind == .erase {
            let user = Array(operation.user)
            for key in keysWithCase(of: user, in: operation.project) { apply(.moderate(key, PlayerCase(user: user))) }
        }
        guard account.banned?.set(isBanned, operation.user) == true else { return }
        for case .resident(let leaderboard) in leaderboards.values where leaderboard.key.project == operation.project {
            if leaderboard.isPlainSet {
                noteHiding(of: operation.user, in: leaderboard)
            } else if leaderboard.hide(isBanned, because: .project, operation.user) {
                changed(leaderboard)
            }
        }
    }
}

extension Leaderboard {
    /// Adds a member. A user whom the project has banned is hidden from the beginning.
    func addMember(named name: UnsafeRawBufferPointer) -> UInt32 {
        let member = members.member(named: name)
        if let banned = account?.banned, banned.contains(name) {
            members.setMark((members.marks[member] ?? 0) | HidingReason.project.rawValue, of: member)
        }
        return member
    }

    /// Hides those whom the project has banned while the leaderboard was on disk, and shows those it has pardoned.
    func followBans() {
        if isPlainSet {
            awake?.allTime.overlay = nil
            return
        }
        let banned = account?.banned
        for member in members.marks.keys.sorted() {
            members.table.withName(of: member) { name in
                if banned?.contains(name) != true { _ = hide(false, because: .project, name) }
            }
        }
        for name in banned?.names ?? [] { _ = name.withUnsafeBytes { hide(true, because: .project, $0) } }
    }
}
