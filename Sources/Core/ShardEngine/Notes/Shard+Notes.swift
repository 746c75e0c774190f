import Leaderboards
import ShardModel

extension Shard {

    /// Removes the notes about a person. False if there were none.
    func eraseNotes(of user: [UInt8], in leaderboard: Leaderboard, _ record: inout RecordBuilder) -> Bool {
        guard leaderboard.hasNotes else { return false }
        let count = record.operationCount
        reviews.eraseReviews(of: user, in: leaderboard, &record)
        note(Note.seat(of: user), nil, in: leaderboard, &record)
        strikes.eraseStrikes(of: user, in: leaderboard, &record)
        attachments.removeStaged(AttachmentNote.uploads(of: user), of: leaderboard, &record)
        note(Note.uncountedSeat(of: user), nil, in: leaderboard, &record)
        for key in leaderboard.seasonNoteKeys(of: user) {
            carryOut(NoteOperation(leaderboard: leaderboard.number, key: key, value: nil), into: &record)
        }
        drafts.eraseReplayNotes(of: user, in: leaderboard, &record)
        return record.operationCount > count
    }

    /// An upper bound for the notes that an erasure removes or keeps.
    func byteCount(toEraseNotesOf user: [UInt8], in leaderboard: Leaderboard, _ record: inout RecordBuilder) -> Int {
        var keys: [[UInt8]] = []
        if leaderboard.hasNotes {
            keys = leaderboard.seasonNoteKeys(of: user) + leaderboard.struckScoreKeys(of: user)
            leaderboard.members.notes.forEachNote(withPrefix: Note.struckSubmissions(of: user)) { key, _ in
                keys.append(Array(key))
            }
        }
        // A player has a bounded number of reviews, seats and marks.
        var count = settings.records.scoreByteCountMax
        for key in keys {
            count += record.measure { NoteOperation(leaderboard: 0, key: key, value: []).write(to: &$0) }
        }
        return count
    }

}

extension Leaderboard {
    subscript<Value: ByteCoded>(key: NoteKey<Value>) -> Value? {
        members.notes[key.bytes].map { Note.value(validated: $0) }
    }

    /// The keys of a player's claims, upgrades and moves between leagues.
    fileprivate func seasonNoteKeys(of user: [UInt8]) -> [[UInt8]] {
        let keys = seasons.flatMap { slot -> [[UInt8]] in
            [slot.note.claim(of: user).bytes, slot.note.move(of: user).bytes, slot.note.upgrades(of: user).bytes]
        }
        return keys.filter { members.notes[$0] != nil }
    }

    /// Notes count as stored bytes.
    func changeNotes(_ change: (inout Notes) -> Void) {
        let members = members
        members.size.storedBytes -= members.notes.byteCount
        change(&members.notes)
        members.size.storedBytes += members.notes.byteCount
    }

    /// Notes belong to the name: a reward stays claimed when a draft is adopted.
    func takeNotes(of other: Leaderboard) {
        changeNotes { own in other.changeNotes { swap(&own, &$0) } }
        for leaderboard in [self, other] { leaderboard.findNextSettling() }
        other.indexReviews()
        adoptReviews()
    }
}
