import Leaderboards
package import ShardModel

// A `viewer` is the only banned player to include, and nil includes all.
extension Circles {
    /// Includes banned members. Refused if `player` isn't a member.
    package func members(of id: CircleID, in project: String, seenBy player: [UInt8]?) throws(Refusal) -> Companions {
        _ = try stored(id, in: project, for: player)
        let notes = notes(of: project)
        var players: [Notes.Bytes] = []
        notes.forEachNote(withPrefix: CircleNote.members(of: id)) { players.append($1) }
        return Companions(players, in: notes)
    }

    /// Refused if `player` isn't a member.
    package func circle(_ id: CircleID, in project: String, for player: [UInt8]?, viewer: [UInt8]?) throws(Refusal)
        -> Circle
    {
        describe(try stored(id, in: project, for: player), in: project, viewer: viewer)
    }

    /// Oldest first.
    package func all(of user: [UInt8], in project: String, viewer: [UInt8]?) -> [Circle] {
        joined(by: user, in: project).sorted { $0.createdAt < $1.createdAt }.map {
            var circle = describe($0, in: project, viewer: viewer)
            circle.members = []
            return circle
        }
    }

    /// A page of all circles. Empty after the last.
    package func scan(_ project: String, after last: CircleID?) -> [Circle] {
        var (found, count) = ([Circle](), 0)
        notes(of: project).forEach(from: last.map { CircleNote.circle($0) + [0] } ?? CircleNote.circles) { key, value in
            guard key.starts(with: CircleNote.circles) else { return false }
            let circle = describe(Note.value(validated: Array(value)), in: project, viewer: nil)
            found.append(circle)
            count += 4 + circle.memberCount
            return count < 1000
        }
        return found
    }

    func notes(of project: String) -> Notes { shard.directory.leaderboard(of: project)?.members.notes ?? Notes() }

    /// To a player who isn't a member, the circle doesn't exist.
    func stored(_ id: CircleID, in project: String, for player: [UInt8]?) throws(Refusal) -> StoredCircle {
        guard let circle: StoredCircle = notes(of: project).decoded(CircleNote.circle(id)),
            player.map({ member(.user($0), of: id, in: project) != nil }) ?? true
        else { throw .objection(.unknownCircle) }
        return circle
    }

    func joined(by user: [UInt8], in project: String) -> [StoredCircle] {
        let (notes, prefix) = (notes(of: project), CircleNote.memberships(of: user))
        return notes.first(.max, withPrefix: prefix).compactMap {
            notes.decoded(CircleNote.circles + $0.key.dropFirst(prefix.count))
        }
    }

    func member(_ reference: ContactReference, of id: CircleID, in project: String) -> Contact? {
        switch reference {
        case .user(let user):
            notes(of: project).read(CircleNote.membership(of: user, in: id)) {
                Contact(number: PlayerNumber(endOf: $0).value, user: user)
            }
        case .number(let number):
            notes(of: project).read(CircleNote.member(number, of: id)) {
                Contact(number: number, user: Array(StoredPlayer($0).user))
            }
        }
    }

    func roster(of id: CircleID, in project: String) -> [Contact] {
        var members: [Contact] = []
        notes(of: project).forEachNote(withPrefix: CircleNote.members(of: id)) {
            members.append(Contact(number: PlayerNumber(endOf: $0).value, user: Array(StoredPlayer($1).user)))
        }
        return members
    }

    private func describe(_ stored: StoredCircle, in project: String, viewer: [UInt8]?) -> Circle {
        var circle = Circle(id: stored.id, name: stored.name, code: stored.code, createdAt: stored.createdAt)
        circle.members = roster(of: stored.id, in: project).filter {
            shard.follows.isVisible($0.user, to: viewer, in: project)
        }
        circle.memberCount = circle.members.count
        circle.owner = circle.members.first { $0.number == stored.owner }
        return circle
    }
}
