import RankTrees

// Dropping a season frees its attachments, and the names of expired members that only it needed. In a large leaderboard
// that takes too long for one step. So the owner first logs a note, and while the note exists, a drop leaves both to a
// *cleanup*: due work that logs what each step frees, and finally removes the note.

extension Shard {
    /// Call this before dropping a season.
    func startCleanupIfLarge(of leaderboard: Leaderboard, into record: inout RecordBuilder) {
        let members = leaderboard.members
        let size = max(
            members.hasDays ? members.table.slotCapacity : 0, Components.attachedPieces(of: members)?.serials.count ?? 0
        )
        guard size > Leaderboard.ExpiryScan.stepCountMax, !leaderboard.isCleaningUp else {
            return
        }
        setNote(Note.cleanup, [], in: leaderboard, &record)
    }
}

extension Note {
    /// An empty note that exists during a cleanup.
    static let cleanup: [UInt8] = [0xA7]
}

extension Leaderboard {
    var isCleaningUp: Bool {
        hasNotes && (members.hasDays || Components.attachedPieces(of: members) != nil)
            && members.notes[Note.cleanup] != nil
    }
}
