package import Leaderboards
package import ShardModel

/// Blocks, former links and the sources of guests (docs/internals/players.md). A linked login stands for its guest.
extension PlayerAccounts {
    /// Of blocks, and of former links: each node that serves the project has a copy of them.
    package static let revocationCountMax = 10_000
    /// A moderator acts on all guests of a source in one request.
    package static let guestsOfSourceMax = 200
    /// Longer than any session token lasts.
    private static let unlinkLifetime = Duration.seconds(25 * 3600)

    package func mark(_ kind: PlayerMark.Kind, of id: [UInt8], in project: String, at now: Timestamp) -> PlayerMark? {
        marks(kind, in: project)[guest(linkedTo: id, in: project) ?? id].flatMap { $0.holds(at: now) ? $0 : nil }
    }

    package func blocks(in project: String, after user: [UInt8]?, limit: Int, at now: Timestamp) -> [PlayerMark] {
        var found: [PlayerMark] = []
        marks(.block, in: project).forEach(after: user) { bytes in
            let block: PlayerMark = Note.value(validated: Array(bytes))
            if block.holds(at: now) { found.append(block) }
            return found.count < limit
        }
        return found
    }

    /// The source marks of a guest and of all others from their source, oldest first.
    package func guests(fromSourceOf id: [UInt8], in project: String, at now: Timestamp) -> [PlayerMark] {
        guard let hash = mark(.source, of: id, in: project, at: now)?.hashes.first else { return [] }
        let sources = marks(.source, in: project)
        return sources.entries(ofSource: hash).compactMap(sources.mark(at:)).filter { $0.holds(at: now) }
    }

    package func revocations(in project: String, unless known: UInt64) -> Revocations {
        let tables = [marks(.block, in: project), marks(.unlink, in: project)]
        let revision = tables[0].revision ^ tables[1].revision
        var bytes: [UInt8] = []
        for table in tables where revision != known {
            table.forEach(after: nil) { mark in
                bytes += mark
                return true
            }
        }
        return Revocations(revision: revision, bytes: bytes)
    }

    /// Returns the new block, or nil if the player had a permanent one already.
    ///
    /// - Parameter seconds: nil for a permanent block
    package func block(_ id: [UInt8], seconds: Int?, in project: String, into record: inout RecordBuilder)
        throws(Refusal) -> PlayerMark?
    {
        let (user, blocks) = (guest(linkedTo: id, in: project) ?? id, marks(.block, in: project))
        if let old = blocks[user] {
            if old.until == nil, seconds == nil { return nil }
        } else if blocks.count >= Self.revocationCountMax {
            guard let first = blocks.firstToExpire, !first.holds(at: record.time) else {
                throw .limitReached(what: "blocked players", limit: Self.revocationCountMax)
            }
            remove(first, from: blocks, &record)
        }
        let logins = playerAccount(of: user, in: project).links.map { MarkTable.number($0.key.dropFirst()) }
        let until = seconds.map { record.time.advanced(by: .seconds($0)) }
        let block = PlayerMark(.block, user: user, since: record.time, until: until, hashes: logins)
        try store(block, in: project, &record)
        return block
    }

    /// Returns the block that has ended, if there was one.
    package func unblock(_ id: [UInt8], in project: String, into record: inout RecordBuilder) -> PlayerMark? {
        let block = mark(.block, of: id, in: project, at: record.time)
        remove(block, from: marks(.block, in: project), &record)
        return block
    }

    /// Notes where a guest has signed in, unless they have a source. The oldest marks make room.
    package func note(
        source hash: UInt64, of guest: [UInt8], countMax: Int, in project: String, into record: inout RecordBuilder
    ) throws(Refusal) {
        guard mark(.source, of: guest, in: project, at: record.time) == nil else { return }
        let sources = marks(.source, in: project)
        let others = sources.entries(ofSource: hash)
        if others.count >= Self.guestsOfSourceMax { remove(sources.mark(at: others[0]), from: sources, &record) }
        if sources.count >= countMax { remove(sources.firstToExpire, from: sources, &record) }
        let until = record.time.advanced(by: .seconds(PlayerMark.sourceDays * 86_400))
        try store(
            PlayerMark(.source, user: guest, since: record.time, until: until, hashes: [hash]), in: project, &record)
    }

    /// Ends the tokens with which a login acts as its guest, and frees it from the guest's block.
    func revokeLink(of login: [UInt8], to guest: [UInt8], in project: String, into record: inout RecordBuilder)
        throws(Refusal)
    {
        if var block = marks(.block, in: project)[guest] {
            block.hashes.removeAll { $0 == PlayerMark.hash(of: login) }
            try store(block, in: project, &record)
        }
        let (link, unlinks) = (PlayerMark.hash(ofLink: login, to: guest), marks(.unlink, in: project))
        if unlinks.count >= Self.revocationCountMax { remove(unlinks.firstToExpire, from: unlinks, &record) }
        let until = record.time.advanced(by: Self.unlinkLifetime)
        let mark = PlayerMark(.unlink, user: MarkTable.bytes(link), since: record.time, until: until, hashes: [link])
        try store(mark, in: project, &record)
    }

    func reinstateLink(of login: [UInt8], to guest: [UInt8], in project: String, into record: inout RecordBuilder) {
        let unlinks = marks(.unlink, in: project)
        remove(unlinks[MarkTable.bytes(PlayerMark.hash(ofLink: login, to: guest))], from: unlinks, &record)
    }

    func eraseMarks(_ kinds: [PlayerMark.Kind], _ erasure: PlayerErasure) {
        for kind in kinds where erasure.leaderboard.kind == .playerDirectory {
            let table = MarkTable(kind: kind, directory: erasure.leaderboard)
            if let mark = table[erasure.user] { erasure.changes.append { remove(mark, from: table, &$0) } }
        }
    }

    /// Returns how many there were. Stops when the record is large enough.
    func removeExpiredMarks(from directory: Leaderboard, into record: inout RecordBuilder) -> Int {
        var count = 0
        for table in PlayerMark.Kind.allCases.map({ MarkTable(kind: $0, directory: directory) }) {
            while record.hasRoomForDueWork, let first = table.firstToExpire, !first.holds(at: record.time) {
                remove(first, from: table, &record)
                count += 1
            }
        }
        return count
    }

    private func marks(_ kind: PlayerMark.Kind, in project: String) -> MarkTable {
        MarkTable(kind: kind, directory: shard.directory.leaderboard(of: project))
    }

    /// A full plan must not stop a moderator.
    private func store(_ mark: PlayerMark, in project: String, _ record: inout RecordBuilder) throws(Refusal) {
        let notes = marks(mark.kind, in: project).changes(setting: mark, for: mark.user, at: record.time)
        try shard.directory.write(notes, of: project, ignoresPlan: mark.kind != .source, into: &record)
    }

    private func remove(_ mark: PlayerMark?, from table: MarkTable, _ record: inout RecordBuilder) {
        guard let mark, let directory = table.directory else { return }
        let notes = table.changes(setting: nil, for: mark.user, at: record.time)
        shard.directory.write(notes, to: directory, renaming: nil, into: &record)
    }
}
