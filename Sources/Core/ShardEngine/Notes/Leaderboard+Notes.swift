import Leaderboards
import ShardModel

extension Leaderboard {
    subscript<Value: ByteCoded>(key: NoteKey<Value>) -> Value? {
        members.notes[key.bytes].map { Note.value(validated: $0) }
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
