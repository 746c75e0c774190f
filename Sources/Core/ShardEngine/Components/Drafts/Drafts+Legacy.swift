import Leaderboards
import RankTrees
import ShardModel

// Before operation 46, a draft was a leaderboard of its own. Logs still have its exchanges, and the draft of an adopted
// replay supplies the former entries for an undo.
extension Drafts {
    /// How much later its seasons were sealed.
    private static let draftGrace = Duration.seconds(24 * 60 * 60)

    /// Precondition: the leaderboard's levels are in memory.
    func legacyDraft(of leaderboard: Leaderboard) -> Leaderboard? {
        shard.levelNumber(leaderboard.key.draft).map(shard.residentLeaderboard)
    }

    func deleteLegacyDraft(of leaderboard: Leaderboard, into record: inout RecordBuilder) {
        if let number = shard.levelNumber(leaderboard.key.draft) { shard.discard(number, into: &record) }
    }

    /// Adds some of the members that only the legacy draft has. Returns whether all are there.
    func importMembers(of leaderboard: Leaderboard, _ draft: Draft, into record: inout RecordBuilder) -> Bool {
        guard let old = legacyDraft(of: leaderboard)?.members else { return true }
        let end = min(draft.nextImported + 1024, UInt32(old.table.slotCapacity))
        for member in min(draft.nextImported, end)..<end
        where old.table.contains(member) && old.withdrawn[member] == nil {
            if record.isFull {
                draft.nextImported = member
                return false
            }
            let user = old.name(of: member)
            guard leaderboard.members.find(user) == nil else { continue }
            changeDraft(.addMember(user), of: leaderboard, &record)
            if old.isHiddenHere(member) {
                user.withUnsafeBytes { shard.hide(true, $0, on: leaderboard, into: &record) }
            }
        }
        draft.nextImported = end
        return end == old.table.slotCapacity
    }

    /// False if they aren't a leaderboard and its draft.
    func apply(_ operation: ExchangeOperation) -> Bool {
        let leaderboard = shard.residentLeaderboard(operation.leaderboard)
        let draft = shard.residentLeaderboard(operation.draft)
        guard draft.key == leaderboard.key.draft else { return false }
        let (key, draftKey, createdAt) = (leaderboard.key, draft.key, leaderboard.createdAt)
        leaderboard.rename(to: draftKey, createdAt: draft.createdAt)
        draft.rename(to: key, createdAt: createdAt)
        for side in [draft, leaderboard] { shard.numbers.insert(side.key, side.kind, number: side.number) }
        var definition = draft.definition
        definition.version = operation.version
        draft.redefine(definition, at: shard.time)
        draft.takeNotes(of: leaderboard)
        draft.scheduleClosings(grace: .zero)
        leaderboard.scheduleClosings(grace: Self.draftGrace)
        shard.recent.removeAll()
        shard.changed(leaderboard)
        shard.changed(draft)
        return true
    }
}

extension Leaderboard {
    /// Schedules the closing of open seasons by the definition, plus `grace`.
    fileprivate func scheduleClosings(grace: Duration) {
        for (index, slot) in seasons.enumerated() where !slot.isClosed {
            let window = definition.windows.first { $0.name == slot.window }
            setClosing(window?.closing(of: slot.season)?.advanced(by: grace) ?? .never, at: index)
        }
    }

    /// Notes belong to the name: a reward stays claimed when a draft is adopted.
    func takeNotes(of other: Leaderboard) {
        changeNotes { own in other.changeNotes { swap(&own, &$0) } }
        for leaderboard in [self, other] { leaderboard.findNextSettling() }
        other.indexReviews()
        adoptReviews()
    }
}
