import Leaderboards
import ShardModel

extension Leaderboard {
    subscript<Value: ByteCoded>(key: NoteKey<Value>) -> Value? { members.notes.decoded(key.bytes) }

    func changeNotes(_ change: (inout Notes) -> Void) { members.changeNotes(change) }

    /// Notes belong to the name: a reward stays claimed when a draft is adopted.
    func takeNotes(of other: Leaderboard) {
        changeNotes { own in other.changeNotes { swap(&own, &$0) } }
        for leaderboard in [self, other] { leaderboard.findNextSettling() }
        other.indexReviews()
        adoptReviews()
    }
}

extension Members {
    /// Notes count as stored bytes.
    func changeNotes(_ change: (inout Notes) -> Void) {
        size.storedBytes -= notes.byteCount
        change(&notes)
        size.storedBytes += notes.byteCount
    }
}
