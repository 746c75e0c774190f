package import ShardModel

/// The lists that a player has chosen, for exports.
package struct OwnContacts: Hashable, FieldCoded {
    package let player: Contact
    package let following: [Contact]
    package let blocked: [Contact]

    package static let layout = Layout(Self.init, .value(\.player), .value(\.following), .value(\.blocked))
}

extension Follows {
    /// The player, and then those whom they follow, including banned ones.
    package func followed(by id: [UInt8], in project: String) -> Companions {
        let (user, graph) = (player(id, in: project), graph(of: project))
        let (notes, numbers) = (graph?.notes ?? Notes(), graph?.numbers(.following, of: graph?.number(of: user)) ?? [])
        return StoredPlayer.bytes(of: user).withUnsafeBytes { own in
            var players = [own]
            players.reserveCapacity(numbers.count + 1)
            notes.visit(numbers, lead: { FollowNote.player.lead($0) }) { number in
                if let player = FollowNote.player.withKey(number, { notes.value(of: $0) }) { players.append(player) }
            }
            return Companions(players, in: notes)
        }
    }

    /// A page of a list, from a number on.
    ///
    /// - Parameter viewer: the only banned player to include; nil includes all
    package func contacts(
        _ list: ContactList, of user: [UInt8], in project: String, from first: UInt32 = 0,
        limit: Int = ContactList.countMax, seenBy viewer: [UInt8]? = nil
    ) -> [Contact] {
        guard let graph = graph(of: project), let owner = graph.number(of: user) else { return [] }
        var (found, next) = ([Contact](), Optional(first))
        while let start = next, found.count < limit {
            let numbers = graph.numbers(list, of: owner, from: start, limit: PackedList.chunkCountMax)
            for number in numbers where found.count < limit {
                guard let other = graph.user(number), isVisible(other, to: viewer, in: project) else { continue }
                found.append(Contact(number: number, user: other))
            }
            next = numbers.last.flatMap { $0 < .max ? $0 + 1 : nil }
        }
        return found
    }

    /// A page of all players' lists, from a number on. Empty after the last.
    package func scan(_ project: String, from first: UInt32) -> [OwnContacts] {
        var (found, count) = ([OwnContacts](), 0)
        graph(of: project)?.notes.forEach(from: FollowNote.player.key(first)) { key, value in
            guard key.first == FollowNote.player.rawValue else { return false }
            let user = Array(StoredPlayer(value).user)
            let own = OwnContacts(
                player: Contact(number: PlayerNumber(endOf: key).value, user: user),
                following: contacts(.following, of: user, in: project),
                blocked: contacts(.blocked, of: user, in: project))
            found.append(own)
            count += 4 + own.following.count + own.blocked.count
            return count < 1000
        }
        return found
    }

    func hasBlocked(_ other: [UInt8], by user: [UInt8], in project: String) -> Bool {
        graph(of: project).map { $0.has($0.number(of: other), in: .blocked, of: $0.number(of: user)) } ?? false
    }

    func isVisible(_ user: [UInt8], to viewer: [UInt8]?, in project: String) -> Bool {
        viewer == nil || user == viewer || !shard.bans.hasBan(on: user, in: project)
    }
}
