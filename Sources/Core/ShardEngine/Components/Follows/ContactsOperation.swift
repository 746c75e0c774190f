import ShardModel

/// Operation 102, changes a player's list and the reverse lists of the others. It frees the numbers that are left
/// without links. Logging the changed notes instead would take a whole chunk for each link.
struct ContactsOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .contacts }
    let leaderboard: UInt32
    let list: ContactList
    let owner: UInt32
    /// Both ascend.
    let added: [UInt32]
    let removed: [UInt32]

    func apply(to leaderboard: Leaderboard) {
        leaderboard.changeNotes { notes in
            link(added, true, in: &notes)
            if removed.isEmpty { return }
            link(removed, false, in: &notes)
            for number in removed + [owner] { freeIfUnused(number, in: &notes) }
            if !notes.contains(prefix: FollowNote.chunk.prefix) { notes[FollowNote.counter.prefix] = nil }
        }
    }

    private func link(_ others: [UInt32], _ isPresent: Bool, in notes: inout Notes) {
        PackedList(list, of: owner).set(others, present: isPresent, in: &notes)
        let (reverses, own) = (others.map { PackedList(list.reverse, of: $0) }, [owner])
        notes.visit(reverses, lead: { $0.lead }) { _ in }
        for reverse in reverses { reverse.set(own, present: isPresent, in: &notes) }
    }

    private func freeIfUnused(_ number: UInt32, in notes: inout Notes) {
        guard ContactList.allCases.allSatisfy({ PackedList($0, of: number).isEmpty(in: notes) }) else { return }
        let key = FollowNote.player.key(number)
        if let user = notes.read(key, { [UInt8](StoredPlayer($0).user) }) { notes[FollowNote.number.key(user)] = nil }
        notes[key] = nil
        notes[FollowNote.retired.key(number)] = nil
    }

    static let layout = Layout(
        Self.init, .fixed(\.leaderboard), .enumCase(\.list), .varint(\.owner), .list(\.added, of: .varint(\.self)),
        .list(\.removed, of: .varint(\.self)))
}
