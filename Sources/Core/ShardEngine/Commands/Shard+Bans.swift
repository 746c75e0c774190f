package import Leaderboards
import RankTrees
package import ShardModel

// Users of a project, in all its leaderboards. Each shard is told separately, and repeating it changes nothing.
extension Shard {

    /// Hides a user in all leaderboards of a project that this shard has or will have, or no longer does.
    ///
    /// - Parameter isTold: whether this shard's record makes the event
    package func setBanned(
        _ isBanned: Bool, project: String, user: [UInt8], isTold: Bool, into record: inout RecordBuilder
    ) throws(Refusal) {
        let banned = usage[project]?.banned
        if user.withUnsafeBytes({ banned?.contains($0) ?? false }) == isBanned { return }
        if isBanned, banned?.count ?? 0 >= Bans.bannedCountMax {
            throw .limitReached(what: "hidden users of a project", limit: Bans.bannedCountMax)
        }
        let before = leaders(ofProject: project, watching: user)
        let sets = adoptions.setLeaders(of: project, watching: user, at: record.time)
        write(isBanned ? .ban : .pardon, project, user, isTold, into: &record)
        for (set, leader) in sets { adoptions.announceLeader(of: set, replacing: leader, &record) }
        for leaders in before { announceLeaders(since: leaders, into: &record) }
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
            adoptions.announceLeader(of: leaderboard, replacing: leader, &record)
            if wasThere, leaderboard.allTime.count == 0 { delete(SortedSet(leaderboard: leaderboard), into: &record) }
            return wasThere
        }
        return try erase(user, fromWhole: leaderboard, kind, into: &record)
    }

    /// Precondition: the leaderboard has a definition, and its parts are in memory.
    func erase(_ user: [UInt8], fromWhole leaderboard: Leaderboard, into record: inout RecordBuilder) -> Bool {
        results.keepPlaces(of: user, in: leaderboard, &record)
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
            for key in adoptions.keysWithCase(of: user, in: operation.project) {
                adoptions.apply(.moderate(key, PlayerCase(user: user)))
            }
        }
        guard account.banned?.set(isBanned, operation.user) == true else { return }
        for case .resident(let leaderboard) in leaderboards.values where leaderboard.key.project == operation.project {
            if leaderboard.isPlainSet {
                adoptions.noteHiding(of: operation.user, in: leaderboard)
            } else if leaderboard.hide(isBanned, because: .project, operation.user) {
                changed(leaderboard)
            }
        }
    }
}
