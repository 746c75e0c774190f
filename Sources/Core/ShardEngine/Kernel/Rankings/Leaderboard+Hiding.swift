import Leaderboards

/// Why a member is hidden. Stored as bits, so never reuse one.
enum HidingReason: UInt8 {
    /// A moderator's ban on this leaderboard.
    case leaderboard = 1
    case project = 2
    /// An open review whose rule hides.
    case review = 4
    /// A review that a moderator has decided against the player.
    case verdict = 8
}

extension Leaderboard {
    /// Hides a member in every board for one reason, or drops that reason. False if there is no such member, or if
    /// nothing changes.
    func hide(_ isHidden: Bool, because reason: HidingReason, _ user: UnsafeRawBufferPointer) -> Bool {
        guard let member = findMember(user) else { return false }
        let old = members.marks[member] ?? 0
        let new = isHidden ? old | reason.rawValue : old & ~reason.rawValue
        return replaceMarks(old, with: new, of: member)
    }

    func localMarks(of user: [UInt8]) -> UInt8 {
        members.find(user).map(members.localMarks(of:)) ?? 0
    }

    /// Sets all reasons but the project's. Adds an unknown player, so that their first entry is hidden.
    func setMarks(_ marks: UInt8, of user: [UInt8]) {
        guard localMarks(of: user) != marks else { return }
        let member = user.withUnsafeBytes { addMember(named: $0) }
        let (old, project) = (members.marks[member] ?? 0, HidingReason.project.rawValue)
        _ = replaceMarks(old, with: (old & project) | (marks & ~project), of: member)
    }

    private func replaceMarks(_ old: UInt8, with new: UInt8, of member: UInt32) -> Bool {
        guard new != old else { return false }
        members.setMark(new, of: member)
        // Also if only the reason changes, since a season waits for a held player's run and not for a banned one's.
        recheck()
        guard (old == 0) != (new == 0) else { return true }
        allTime.setHidden(new != 0, member)
        for slot in slots(withEntryOf: member, includingClosed: true) { slot.board?.setHidden(new != 0, member) }
        return true
    }

    /// Hides the entries of hidden members in a board that was loaded.
    func hideMarked(in board: Board) {
        for member in board.candidates(among: members.marks) { board.setHidden(true, member) }
    }

    /// Adds a member. A user whom the project has banned is hidden from the beginning.
    func addMember(named name: UnsafeRawBufferPointer) -> UInt32 {
        let member = members.member(named: name)
        if let account, Components.isBanned(name, by: account) {
            members.setMark((members.marks[member] ?? 0) | HidingReason.project.rawValue, of: member)
        }
        return member
    }
}

extension Board {
    /// The keys that may have an entry here, ascending. Walks the smaller side, because each of thousands of seasons asks.
    func candidates<Value>(among members: [UInt32: Value]) -> [UInt32] {
        if isAllTime || members.count <= slotCount { return members.keys.sorted() }
        return (0..<slotCount).map(member).filter { members[$0] != nil }.sorted()
    }
}

extension Members {
    /// Whether a member is hidden on this leaderboard, and not only by the project.
    func isHiddenHere(_ member: UInt32) -> Bool { localMarks(of: member) != 0 }

    /// The bits of all reasons but the project's.
    func localMarks(of member: UInt32) -> UInt8 {
        hasMarks ? marks[member, default: 0] & ~HidingReason.project.rawValue : 0
    }

    /// The members who are hidden on this leaderboard, ordered by name.
    var hiddenNames: [[UInt8]] {
        if !hasMarks { return [] }
        return marks.keys.filter(isHiddenHere).map(name(of:)).sorted { $0.lexicographicallyPrecedes($1) }
    }
}
