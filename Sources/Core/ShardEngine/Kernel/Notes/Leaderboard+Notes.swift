import ShardModel

extension Leaderboard {
    subscript<Value: ByteCoded>(key: NoteKey<Value>) -> Value? { members.notes.decoded(key.bytes) }

    func changeNotes(_ change: (inout Notes) -> Void) { members.changeNotes(change) }
}

extension Members {
    /// Notes count as stored bytes.
    func changeNotes(_ change: (inout Notes) -> Void) {
        size.storedBytes -= notes.byteCount
        change(&notes)
        size.storedBytes += notes.byteCount
    }
}
