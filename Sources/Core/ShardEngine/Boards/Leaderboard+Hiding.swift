import Leaderboards
import RankTrees

/// Why a member is hidden. Stored as bits, so never reuse one.
enum HidingReason: UInt8 {
    case leaderboard = 1
    case project = 2
}

extension Leaderboard {
    /// Hides a member in every board for one reason, or drops that reason. False if there is no such member, or if
    /// nothing changes.
    func hide(_ isHidden: Bool, because reason: HidingReason, _ user: UnsafeRawBufferPointer) -> Bool {
        guard let member = members.table.find(user) else { return false }
        let old = members.marks[member] ?? 0
        let new = isHidden ? old | reason.rawValue : old & ~reason.rawValue
        guard new != old else { return false }
        members.setMark(new, of: member)
        guard (old == 0) != (new == 0) else { return true }
        allTime.setHidden(new != 0, member)
        for slot in seasons { slot.board?.setHidden(new != 0, member) }
        return true
    }

    /// Hides the entries of hidden members in a board that was loaded.
    func hideMarked(in board: Board) {
        for member in members.marks.keys.sorted() { board.setHidden(true, member) }
    }
}

extension Members {
    /// Whether a member is hidden on this leaderboard, and not only by the project.
    func isHiddenHere(_ member: UInt32) -> Bool {
        hasMarks && marks[member, default: 0] & HidingReason.leaderboard.rawValue != 0
    }

    /// The members who are hidden on this leaderboard, ordered by name.
    var hiddenNames: [[UInt8]] {
        if !hasMarks { return [] }
        return marks.keys.filter(isHiddenHere).map(name(of:)).sorted { $0.lexicographicallyPrecedes($1) }
    }
}
