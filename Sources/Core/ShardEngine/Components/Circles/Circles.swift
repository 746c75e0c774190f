import Leaderboards
package import ShardModel

/// Private groups of players (docs/internals/friends.md). A command's `player` is its caller, and nil for a server.
///
/// Precondition: the project's player directory is loaded.
package struct Circles {
    let shard: Shard

    /// Returns the owner's circle of this name if they have one, so that a retry creates no second one.
    package func create(
        _ id: CircleID, named name: String, code: InvitationCode, owner: [UInt8], in project: String,
        into record: inout RecordBuilder
    ) throws(Refusal) -> CircleID {
        let user = try shard.follows.writable(owner, in: project, at: record.time)
        let same = joined(by: user, in: project).first { $0.name == name && self.owner(of: $0, in: project) == user }
        if let same { return same.id }
        try requireRoom(for: user, in: project)
        let circle = StoredCircle(id: id, name: name, code: code, createdAt: record.time, owner: 0, nextNumber: 1)
        let new = [circle.note, circle.codeNote] + circle.additions(Contact(number: 0, user: user))
        guard new.allSatisfy({ shard.directory.note($0.key, of: project) == nil }) else { throw .objection(.busy) }
        try shard.directory.write(new, of: project, into: &record)
        return id
    }

    package func join(_ user: [UInt8], code: InvitationCode, in project: String, into record: inout RecordBuilder)
        throws(Refusal) -> CircleID
    {
        guard let id: CircleID = notes(of: project).decoded(CircleNote.code(code)),
            let owner = owner(of: try stored(id, in: project, for: nil), in: project),
            !shard.follows.hasBlocked(user, by: owner, in: project)
        else { throw .objection(.invalidCode) }
        try add(user, to: id, in: project, into: &record)
        return id
    }

    package func add(_ newcomer: [UInt8], to id: CircleID, in project: String, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let user = try shard.follows.writable(newcomer, in: project, at: record.time)
        var circle = try stored(id, in: project, for: nil)
        guard member(.user(user), of: id, in: project) == nil else { return }
        try requireRoom(for: user, in: project)
        var notes: [DirectoryNote] = []
        let members = roster(of: id, in: project)
        if members.count >= Circle.memberCountMax {
            // The owner can't see banned members, and so couldn't make room.
            let banned = members.last { $0.number != circle.owner && shard.bans.hasBan(on: $0.user, in: project) }
            guard let banned else { throw .limitReached(what: "members of a circle", limit: Circle.memberCountMax) }
            notes = circle.removals(banned)
        }
        while members.contains(where: { $0.number == circle.nextNumber }) { circle.nextNumber &+= 1 }
        notes += circle.additions(Contact(number: circle.nextNumber, user: user))
        circle.nextNumber &+= 1
        try shard.directory.write(notes + [circle.note], of: project, into: &record)
    }

    package func remove(
        _ reference: ContactReference, from id: CircleID, by player: [UInt8]?, in project: String,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        let isLeaving = reference == player.map(ContactReference.user)
        let circle = try isLeaving ? stored(id, in: project, for: player) : owned(id, by: player, in: project)
        if let member = member(reference, of: id, in: project) { remove(member, from: circle, in: project, &record) }
    }

    /// Changes the name or the code.
    package func update(
        _ id: CircleID, name: String?, code: InvitationCode?, by player: [UInt8]?, in project: String,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        var circle = try owned(id, by: player, in: project)
        if let code, shard.directory.note(CircleNote.code(code), of: project) != nil { throw .objection(.busy) }
        let old = DirectoryNote(circle.codeNote.key, nil)
        (circle.name, circle.code) = (name ?? circle.name, code ?? circle.code)
        write([old, circle.note, circle.codeNote], in: project, &record)
    }

    package func delete(_ id: CircleID, by player: [UInt8]?, in project: String, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let notes = try owned(id, by: player, in: project).deletion(with: roster(of: id, in: project))
        try record.reserve(notes.reduce(0) { $0 + $1.key.count + 16 })
        write(notes, in: project, &record)
    }

    /// Gives a login's memberships to the guest whom it is now linked to, as far as the guest has room.
    package func merge(_ login: [UInt8], into guest: [UInt8], in project: String, into record: inout RecordBuilder) {
        for var circle in joined(by: login, in: project) {
            guard let old = member(.user(login), of: circle.id, in: project) else { continue }
            if let present = member(.user(guest), of: circle.id, in: project) {
                if circle.owner == old.number { circle.owner = present.number }
                write(circle.removals(old) + [circle.note], in: project, &record)
            } else if joined(by: guest, in: project).count < Circle.countMaxPerPlayer {
                let new = Contact(number: old.number, user: guest)
                write(circle.removals(old) + circle.additions(new), in: project, &record)
            } else {
                remove(old, from: circle, in: project, &record)
            }
        }
    }

    /// The longest-standing member succeeds an owner, and the last one takes the circle with them.
    private func remove(_ member: Contact, from circle: StoredCircle, in project: String, _ record: inout RecordBuilder)
    {
        guard member.number == circle.owner else { return write(circle.removals(member), in: project, &record) }
        let others = roster(of: circle.id, in: project).filter { $0.number != member.number }
        guard let heir = others.first(where: { !shard.bans.hasBan(on: $0.user, in: project) }) ?? others.first else {
            return write(circle.deletion(with: [member]), in: project, &record)
        }
        var circle = circle
        circle.owner = heir.number
        write(circle.removals(member) + [circle.note], in: project, &record)
    }

    private func owner(of circle: StoredCircle, in project: String) -> [UInt8]? {
        member(.number(circle.owner), of: circle.id, in: project)?.user
    }

    private func owned(_ id: CircleID, by player: [UInt8]?, in project: String) throws(Refusal) -> StoredCircle {
        let circle = try stored(id, in: project, for: player)
        guard player == nil || player == owner(of: circle, in: project) else { throw .objection(.notCircleOwner) }
        return circle
    }

    private func requireRoom(for user: [UInt8], in project: String) throws(Refusal) {
        guard joined(by: user, in: project).count < Circle.countMaxPerPlayer else {
            throw .limitReached(what: "circles of a player", limit: Circle.countMaxPerPlayer)
        }
    }

    /// For changes that a full plan must not stop.
    private func write(_ notes: [DirectoryNote], in project: String, _ record: inout RecordBuilder) {
        guard let directory = shard.directory.leaderboard(of: project) else { return }
        shard.directory.write(notes, to: directory, renaming: nil, into: &record)
    }
}

extension Circles: ShardComponent {
    static var storage: [ComponentStorage] {
        [.notes(["\u{CC}": StoredCircle.self, "\u{CD}": nil, "\u{CE}": PlayerNumber.self, "\u{CF}": CircleID.self])]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .erasure(let erasure), .selfErasure(let erasure):
            guard erasure.leaderboard.kind == .playerDirectory else { return }
            let (user, project) = (erasure.user, erasure.leaderboard.key.project)
            for circle in joined(by: user, in: project) {
                guard let member = member(.user(user), of: circle.id, in: project) else { continue }
                erasure.changes.append { remove(member, from: circle, in: project, &$0) }
            }
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// An export asks for a player's circles once, with `all`.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var circles: Circles { Circles(shard: self) }
}
