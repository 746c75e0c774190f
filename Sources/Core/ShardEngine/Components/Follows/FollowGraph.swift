import ShardModel

/// The lists of one player directory, by players' numbers. It checks no limits.
struct FollowGraph {
    let shard: Shard
    let directory: Leaderboard

    /// How many links of an unlimited list one step retires.
    private static let stepCountMax = 256

    var notes: Notes { directory.members.notes }

    func number(of user: [UInt8]) -> UInt32? {
        notes.read(FollowNote.number.key(user)) { PlayerNumber(endOf: $0).value }
    }

    /// Nil if the number is retired.
    func user(_ number: UInt32) -> [UInt8]? {
        notes.read(FollowNote.player.key(number)) { Array(StoredPlayer($0).user) }
    }

    func numbers(_ list: ContactList, of owner: UInt32?, from first: UInt32 = 0, limit: Int = .max) -> [UInt32] {
        owner.map { PackedList(list, of: $0).numbers(in: notes, from: first, limit: limit) } ?? []
    }

    func has(_ other: UInt32?, in list: ContactList, of owner: UInt32?) -> Bool {
        other.map { numbers(list, of: owner, from: $0, limit: 1).first == $0 } ?? false
    }

    /// Whether either has blocked the other.
    func hasBlock(between one: UInt32?, _ other: UInt32?) -> Bool {
        has(other, in: .blocked, of: one) || has(other, in: .blockedBy, of: one)
    }

    /// The player's number, which may be new. The caller must put it into a list with its next change.
    func enroll(_ user: [UInt8], _ record: inout RecordBuilder) -> UInt32 {
        if let known = number(of: user) { return known }
        var number = PlayerNumber(endOf: notes[FollowNote.counter.prefix] ?? []).value
        // After the counter has wrapped around, a long stride leaves a used range quickly.
        while self.user(number) != nil || notes[FollowNote.retired.key(number)] != nil { number &+= 0x9E37_79B1 }
        let counter = DirectoryNote(FollowNote.counter.prefix, PlayerNumber(number &+ 1).encoded)
        write(assignment(of: number, to: user) + [counter], &record)
        return number
    }

    func change(
        _ list: ContactList, of owner: UInt32, adding added: [UInt32] = [], removing removed: [UInt32] = [],
        _ record: inout RecordBuilder
    ) {
        if added.isEmpty, removed.isEmpty { return }
        let operation = ContactsOperation(
            leaderboard: directory.number, list: list, owner: owner, added: added.sorted(), removed: removed.sorted())
        shard.directory.change(directory, renaming: nil) { shard.carryOut(operation, into: &record) }
        guard list == .blocked || list == .blockedBy else { return }
        for ended in [ContactList.following, .followers] { change(ended, of: owner, removing: added, &record) }
    }

    func write(_ notes: [DirectoryNote], _ record: inout RecordBuilder) {
        shard.directory.write(notes, to: directory, renaming: nil, into: &record)
    }

    private func assignment(of number: UInt32, to user: [UInt8]) -> [DirectoryNote] {
        [
            DirectoryNote(FollowNote.number.key(user), PlayerNumber(number).encoded),
            DirectoryNote(FollowNote.player.key(number), StoredPlayer.bytes(of: user)),
        ]
    }

    // MARK: Retiring

    /// Forgets a player's ID, which takes them out of every list at once. Due work removes the links that remain.
    ///
    /// - Parameter heir: the player who gets their links
    func retire(_ user: [UInt8], heir: [UInt8]?, _ record: inout RecordBuilder) {
        if let old = number(of: user), let new = heir.flatMap(number(of:)) {
            for list in ContactList.allCases { change(list, of: old, removing: [new], &record) }
        }
        guard let old = number(of: user) else { return }
        write([FollowNote.number.key(user), FollowNote.player.key(old)].map { DirectoryNote($0, nil) }, &record)
        let new = heir.flatMap(number(of:))
        if let heir, new == nil { return write(assignment(of: old, to: heir), &record) }
        begin(Retirement(heir: new ?? old, keepsOnlyBlocks: false), of: old, &record)
    }

    func isBlocked(_ user: [UInt8]) -> Bool { !numbers(.blockedBy, of: number(of: user), limit: 1).isEmpty }

    /// Ends a player's links, except other players' blocks. Precondition: the player `isBlocked`.
    func retireKeepingBlocks(_ user: [UInt8], _ record: inout RecordBuilder) {
        guard let old = number(of: user) else { return }
        write([DirectoryNote(FollowNote.number.key(user), nil)], &record)
        let new = enroll(user, &record)
        write([DirectoryNote(FollowNote.player.key(old), nil)], &record)
        begin(Retirement(heir: new, keepsOnlyBlocks: true), of: old, &record)
    }

    private func begin(_ retirement: Retirement, of old: UInt32, _ record: inout RecordBuilder) {
        write([DirectoryNote(FollowNote.retired.key(old), retirement.encoded)], &record)
        moveLinks(of: old, retirement, &record)
    }

    /// Takes one step.
    func moveLinks(of old: UInt32, _ retirement: Retirement, _ record: inout RecordBuilder) {
        let new = retirement.heir
        for list in [ContactList.blocked, .blockedBy, .following, .followers] {
            let others = numbers(list, of: old, limit: list.isOwn ? .max : Self.stepCountMax)
            if user(new) != nil, list == .blockedBy || !retirement.keepsOnlyBlocks {
                let isBlock = list == .blocked || list == .blockedBy
                let kept = others.filter {
                    $0 != new && !has($0, in: list, of: new) && (isBlock || !hasBlock(between: new, $0))
                }
                let room = list.isOwn ? max(ContactList.countMax - numbers(list, of: new).count, 0) : .max
                change(list, of: new, adding: Array(kept.prefix(room)), &record)
            }
            change(list, of: old, removing: others, &record)
        }
    }
}

extension Leaderboard {
    /// Whether a player directory has links left to remove or move.
    var hasRetiredNumbers: Bool { hasNotes && members.notes.contains(prefix: FollowNote.retired.prefix) }
}
