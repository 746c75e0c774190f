import Leaderboards
package import ShardModel

/// Who follows and blocks whom (docs/internals/friends.md). A linked login stands for its guest.
///
/// Precondition: the project's player directory is loaded.
package struct Follows {
    let shard: Shard

    /// Follows or blocks a player. Precondition: the list `isOwn`.
    package func add(
        _ reference: ContactReference, to list: ContactList, of id: [UInt8], in project: String,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        let user = try writable(id, in: project, at: record.time)
        guard let named = contact(reference, of: user, in: project) else { throw .objection(.unknownContact) }
        let other = try writable(named, in: project, at: record.time)
        guard other != user else { throw .objection(.followRefused) }
        let graph = try FollowGraph(shard: shard, directory: shard.directory.open(for: project, into: &record))
        guard let addition = try plan(adding: other, to: list, of: user, in: graph) else { return }
        // A full plan must not keep a player from blocking a follower.
        if list != .blocked || !graph.has(graph.number(of: other), in: .followers, of: graph.number(of: user)) {
            try requireStorage(links: 1, players: [user, other], in: graph, &record)
        }
        addition(&record)
    }

    package func remove(
        _ reference: ContactReference, from list: ContactList, of id: [UInt8], in project: String,
        into record: inout RecordBuilder
    ) {
        let user = player(id, in: project)
        guard let graph = graph(of: project), let owner = graph.number(of: user),
            let other = contact(reference, of: user, in: project).flatMap(graph.number(of:)),
            graph.has(other, in: list, of: owner)
        else { return }
        graph.change(list, of: owner, removing: [other], &record)
    }

    /// Replaces whom a player follows. Returns the IDs that it skips: the player's own, and those with a block.
    package func setFollowing(_ ids: [[UInt8]], of id: [UInt8], in project: String, into record: inout RecordBuilder)
        throws(Refusal) -> [[UInt8]]
    {
        guard ids.count <= ContactList.countMax else { throw Self.refusal(ofFull: .following) }
        let user = try writable(id, in: project, at: record.time)
        let graph = try FollowGraph(shard: shard, directory: shard.directory.open(for: project, into: &record))
        let owner = graph.number(of: user)
        let hasBlocks = [ContactList.blocked, .blockedBy].contains { !graph.numbers($0, of: owner, limit: 1).isEmpty }
        var (wanted, new, skipped) = (Set<UInt32>(minimumCapacity: ids.count), [[UInt8]](), [[UInt8]]())
        for id in ids {
            let other = try writable(id, in: project, at: record.time)
            let number = graph.number(of: other)
            if other == user || (hasBlocks && graph.hasBlock(between: owner, number)) {
                skipped.append(id)
            } else if let number {
                wanted.insert(number)
            } else {
                new.append(other)
            }
        }
        let removed = graph.numbers(.following, of: owner).filter { wanted.remove($0) == nil }
        if wanted.isEmpty, new.isEmpty, removed.isEmpty { return skipped }
        try requireStorage(links: wanted.count + new.count - removed.count, players: [user] + new, in: graph, &record)
        let number = graph.enroll(user, &record)
        for other in new { wanted.insert(graph.enroll(other, &record)) }
        graph.change(.following, of: number, adding: Array(wanted), removing: removed, &record)
        return skipped
    }

    /// Gives a login's links to the guest whom it is now linked to.
    package func merge(_ login: [UInt8], into guest: [UInt8], in project: String, into record: inout RecordBuilder) {
        guard let graph = graph(of: project) else { return }
        endCode(of: login, in: graph, &record)
        graph.retire(login, heir: guest, &record)
    }

    /// Takes a step of due work, and returns 1 if there was any.
    func continueRetiring(in directory: Leaderboard, into record: inout RecordBuilder) -> Int {
        let graph = FollowGraph(shard: shard, directory: directory)
        guard record.hasRoomForDueWork, let note = graph.notes.first(1, withPrefix: FollowNote.retired.prefix).first
        else { return 0 }
        graph.moveLinks(of: PlayerNumber(endOf: note.key).value, Note.value(validated: note.value ?? []), &record)
        record.work += Shard.dueWorkMax
        return 1
    }

    func graph(of project: String) -> FollowGraph? {
        shard.directory.leaderboard(of: project).map { FollowGraph(shard: shard, directory: $0) }
    }

    func player(_ id: [UInt8], in project: String) -> [UInt8] {
        id.mayBeLogin ? shard.accounts.guest(linkedTo: id, in: project) ?? id : id
    }

    /// The player of an ID that is about to be stored. Throws while they are being erased.
    func writable(_ id: [UInt8], in project: String, at now: Timestamp) throws(Refusal) -> [UInt8] {
        let user = player(id, in: project)
        if !shard.fences.isEmpty { try shard.fences.check(user[...], generation: nil, in: project, at: now) }
        return user
    }

    /// Nil if the list has the other player already.
    func plan(adding other: [UInt8], to list: ContactList, of user: [UInt8], in graph: FollowGraph) throws(Refusal)
        -> DeferredChange?
    {
        let (owner, number) = (graph.number(of: user), graph.number(of: other))
        if graph.has(number, in: list, of: owner) { return nil }
        if list == .following, graph.hasBlock(between: owner, number) { throw .objection(.followRefused) }
        var evicted: [UInt32] = []
        if case let present = graph.numbers(list, of: owner), present.count >= ContactList.countMax {
            // The player can't see erased and banned players, and so couldn't make room.
            let project = graph.directory.key.project
            let unseen =
                present.first { graph.user($0) == nil }
                ?? present.first { !isVisible(graph.user($0) ?? [], to: user, in: project) }
            guard let unseen else { throw Self.refusal(ofFull: list) }
            evicted = [unseen]
        }
        return { [evicted] record in
            let (owner, number) = (graph.enroll(user, &record), graph.enroll(other, &record))
            graph.change(list, of: owner, adding: [number], removing: evicted, &record)
        }
    }

    /// Checks the plan, and the room in the record.
    func requireStorage(links: Int, players: [[UInt8]], in graph: FollowGraph, _ record: inout RecordBuilder)
        throws(Refusal)
    {
        let enrollment = players.reduce(0) { $0 + (graph.number(of: $1) == nil ? 3 * $1.count + 64 : 0) }
        try shard.account(of: graph.directory.key.project).require(Holdings(storedBytes: enrollment + 6 * links))
        try record.reserve(enrollment + 12 * ContactList.countMax)
    }

    /// A number counts only in the player's own lists, or counting up would reveal every ID.
    private func contact(_ reference: ContactReference, of user: [UInt8], in project: String) -> [UInt8]? {
        switch reference {
        case .user(let id): return player(id, in: project)
        case .number(let number):
            guard let graph = graph(of: project), let owner = graph.number(of: user),
                [ContactList.following, .followers, .blocked].contains(where: { graph.has(number, in: $0, of: owner) })
            else { return nil }
            return graph.user(number)
        }
    }

    private static func refusal(ofFull list: ContactList) -> Refusal {
        .limitReached(what: "\(list == .blocked ? "blocked" : "followed") players", limit: ContactList.countMax)
    }
}

extension Follows: ShardComponent {
    static var storage: [ComponentStorage] {
        [
            .notes([
                "\u{C5}": PlayerNumber.self, "\u{C6}": nil, "\u{C7}": nil, "\u{C8}": PlayerNumber.self,
                "\u{C9}": Retirement.self, "\u{CA}": FriendCode.self, "\u{CB}": nil,
            ])
        ]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .erasure(let erasure), .selfErasure(let erasure):
            guard erasure.leaderboard.kind == .playerDirectory else { return }
            let (graph, user) = (FollowGraph(shard: shard, directory: erasure.leaderboard), erasure.user)
            // A login leads back to the same ID.
            let keepsBlocks =
                erasure.kind != .complete && graph.isBlocked(user)
                && (user.mayBeLogin || shard.accounts.accountState(of: user, in: graph.directory.key.project).hasLogin)
            if keepsBlocks { shard.profiles.keepAnonymity(after: erasure) }
            erasure.changes.append { record in
                endCode(of: user, in: graph, &record)
                if keepsBlocks { return graph.retireKeepingBlocks(user, &record) }
                graph.retire(user, heir: nil, &record)
            }
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// An export asks for the lists once, with `contacts`.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var follows: Follows { Follows(shard: self) }
}
