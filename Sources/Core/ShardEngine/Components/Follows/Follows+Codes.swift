import Leaderboards
package import ShardModel

extension Follows {
    package func friendCode(of user: [UInt8], in project: String) -> FriendCode? {
        graph(of: project)?.notes.decoded(FollowNote.code.key(user))
    }

    /// Stores a friend code unless the player has one, and returns theirs.
    package func offer(_ new: InvitationCode, of id: [UInt8], in project: String, into record: inout RecordBuilder)
        throws(Refusal) -> FriendCode
    {
        let user = try writable(id, in: project, at: record.time)
        if let stored = friendCode(of: user, in: project) { return stored }
        let (code, key) = (FriendCode(new), FollowNote.codeOwner.key(new))
        guard shard.directory.note(key, of: project) == nil else { throw .objection(.busy) }
        let notes = [DirectoryNote(FollowNote.code.key(user), code.encoded), DirectoryNote(key, user)]
        try shard.directory.write(notes, of: project, into: &record)
        return code
    }

    package func revokeCode(of id: [UInt8], in project: String, into record: inout RecordBuilder) {
        if let graph = graph(of: project) { endCode(of: player(id, in: project), in: graph, &record) }
    }

    /// Makes a player and the code's owner follow each other, and returns the owner.
    package func redeem(_ code: InvitationCode, for id: [UInt8], in project: String, into record: inout RecordBuilder)
        throws(Refusal) -> Contact
    {
        let user = try writable(id, in: project, at: record.time)
        guard let graph = graph(of: project), let owner = graph.notes[FollowNote.codeOwner.key(code)],
            var stored = friendCode(of: owner, in: project), isVisible(owner, to: user, in: project)
        else { throw .objection(.invalidCode) }
        guard owner != user else { throw .objection(.followRefused) }
        let forward = try plan(adding: owner, to: .following, of: user, in: graph)
        let back = try plan(adding: user, to: .following, of: owner, in: graph)
        if forward != nil || back != nil { try requireStorage(links: 2, players: [user, owner], in: graph, &record) }
        forward?(&record)
        back?(&record)
        // The owner can't see a banned player, and so couldn't stop them from using up the code.
        if back != nil, isVisible(user, to: owner, in: project) {
            stored.usesLeft -= 1
            graph.write([DirectoryNote(FollowNote.code.key(owner), stored.encoded)], &record)
            if stored.usesLeft == 0 { endCode(of: owner, in: graph, &record) }
        }
        return Contact(number: graph.enroll(owner, &record), user: owner)
    }

    func endCode(of user: [UInt8], in graph: FollowGraph, _ record: inout RecordBuilder) {
        let key = FollowNote.code.key(user)
        guard let stored: FriendCode = graph.notes.decoded(key) else { return }
        graph.write([DirectoryNote(key, nil), DirectoryNote(FollowNote.codeOwner.key(stored.code), nil)], &record)
    }
}
