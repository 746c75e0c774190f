import Leaderboards
package import ShardModel

/// The ids by which moderators have banned a guest with linked logins, from the project or from one leaderboard.
package struct BanCauses: FieldCoded {
    /// A login whose id a self-erasure has removed is empty here.
    package let ids: [[UInt8]]
    package let isChanged: Bool

    package enum Change: UInt8, Sendable {
        case add, remove, removeAll
        /// The bans now follow the causes. Until then an empty note stays, so that a retry lifts what is left.
        case settle
    }

    package static let layout = Layout(Self.init, .list(\.ids, of: .bytes(\.self), atMost: 64), .flag(\.isChanged))
}

/// Each cause is the key that a login's note would have for its id. A login's own generation follows, which unlinking
/// raises, so that linking it again doesn't revive the cause.
struct StoredBanCauses: FieldCoded {
    let keys: [[UInt8]]

    static let layout = Layout(Self.init, .list(\.keys, of: .bytes(\.self), atMost: 64))
}

extension PlayerAccounts {
    /// - Parameters:
    ///   - scope: names the leaderboard; empty for the project
    ///   - presumed: the causes if none are stored, as for a ban that is older than the link
    package func changeBanCauses(
        _ change: BanCauses.Change, _ id: [UInt8], scope: [UInt8], presumed: [[UInt8]], in project: String,
        into record: inout RecordBuilder
    ) throws(Refusal) -> BanCauses {
        let guest = guest(linkedTo: id, in: project) ?? id
        let own = AccountNote.login.key(guest)
        func cause(_ key: [UInt8]) -> [UInt8] {
            if key == own { return key }
            let account: PlayerAccount? = shard.directory.leaderboard(of: project)?.members.notes.decoded(
                [AccountNote.player.rawValue] + key.dropFirst())
            return key + String(account?.generation ?? 0).utf8
        }
        let named = cause(AccountNote.login.key(id))
        var ids = [own: guest]
        for link in playerAccount(of: guest, in: project).links {
            ids[cause(link.key)] = Array((link.login ?? "").utf8)
        }
        ids[named] = id

        let key = AccountNote.banCauses.key(guest) + AccountNote.banCauses.key(scope).dropFirst()
        let stored: StoredBanCauses? = shard.directory.leaderboard(of: project)?.members.notes.decoded(key)
        // The ban of a login that was unlinked becomes the guest's own.
        let old = Set(
            (stored?.keys ?? presumed.map(AccountNote.login.key).map(cause)).map { ids[$0] == nil ? own : $0 })
        let new: Set<[UInt8]> =
            switch change {
            case .add: old.union([named])
            case .remove: old.subtracting([named])
            case .removeAll: []
            case .settle: old
            }
        let keys = new.sorted { $0.lexicographicallyPrecedes($1) }
        let value = change == .settle && keys.isEmpty ? nil : StoredBanCauses(keys: keys).encoded
        if value != stored?.encoded {
            try shard.directory.write([DirectoryNote(key, value)], of: project, ignoresPlan: true, into: &record)
        }
        return BanCauses(ids: keys.compactMap { ids[$0] }, isChanged: new != old)
    }
}
