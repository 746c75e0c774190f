package import Leaderboards
import RankTrees
package import ShardModel

extension Shard {
    /// Maximum number of hidden members of a leaderboard.
    package static let hiddenCountMax = 100_000

    /// Hides a member in every ranking of a leaderboard, or shows them again exactly where they were.
    ///
    /// Others don't see a hidden member, and rank as if there were no such entry. Scores of hidden members still count,
    /// and they see their own place.
    package func setHidden(
        _ isHidden: Bool, _ key: LeaderboardKey, user: [UInt8], into record: inout RecordBuilder
    ) throws(Refusal) {
        let leaderboard = try resident(key, at: record.time)
        if leaderboard.isPlainSet { throw Self.cannotHide("The members of a sorted set can't be hidden.") }
        if !mayUseNewOperations {
            throw Self.cannotHide("Members can be hidden after all nodes have been upgraded.")
        }
        guard user.withUnsafeBytes({ leaderboard.members.table.find($0) }) != nil else { throw .unknownUser }
        if isHidden, leaderboard.members.marks.count >= Self.hiddenCountMax {
            throw .limitReached(what: "hidden users of a leaderboard", limit: Self.hiddenCountMax)
        }
        leaderboard.tail = nil
        user.withUnsafeBytes { user in
            for number in [leaderboard.number] + partNumbers(of: leaderboard) {
                hide(isHidden, user, on: residentLeaderboard(number), into: &record)
            }
        }
    }

    /// Does nothing if the member is hidden or shown already, or isn't known.
    func hide(
        _ isHidden: Bool, _ user: UnsafeRawBufferPointer, on leaderboard: Leaderboard, into record: inout RecordBuilder
    ) {
        guard let member = leaderboard.members.table.find(user), leaderboard.members.isHiddenHere(member) != isHidden
        else { return }
        let operation = MarkOperation(leaderboard: leaderboard.number, user: user, mark: isHidden ? 1 : 0)
        begin(.mark, in: &record)
        operation.write(to: &record.writer)
        _ = apply(operation)
    }

    /// False if nothing changes, which is never recorded.
    func apply(_ operation: MarkOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        let isChange = leaderboard.hide(operation.mark != 0, because: .leaderboard, operation.user)
        changed(leaderboard)
        return isChange
    }

    /// The hidden members of a leaderboard after a name, in the order of their bytes.
    package func hiddenMembers(
        of key: LeaderboardKey, after name: [UInt8]?, limit: Int, now: Timestamp
    ) throws(Refusal) -> [[UInt8]] {
        let leaderboard = try resident(key, at: max(now, time))
        let names = leaderboard.members.hiddenNames
        return Array(
            names.lazy.filter { other in name.map { $0.lexicographicallyPrecedes(other) } ?? true }.prefix(limit))
    }

    static func cannotHide(_ message: String) -> Refusal {
        .invalidDefinition([DefinitionProblem(field: "hidden", code: "upgrade", message: message)])
    }
}
