import Cryptography
import Leaderboards
package import ShardModel

/// Links, transfer codes and revocations (docs/decisions/0069). Precondition: the project's player directory is loaded.
package struct PlayerAccounts {
    let shard: Shard

    package static let linkCountMax = 8
    package static let transferSeconds = 600

    /// The player whom the id of a guest or a login stands for.
    package func accountState(of id: [UInt8], in project: String) -> AccountState {
        let target = shard.directory.note(AccountNote.login.key(id), of: project)
        var state = AccountState(user: target.flatMap { $0.isEmpty ? nil : $0 } ?? id)
        let account = playerAccount(of: state.user, in: project)
        state.generation = account.generation
        state.hasLogin = target != nil || !account.links.isEmpty
        state.links = account.links.compactMap(\.login)
        state.signedOut = devices(of: state.user, in: project).filter(\.isSignedOut).map(\.id)
        state.name = shard.profiles.profileName(of: state.user, in: project)
        return state
    }

    package func guest(linkedTo login: [UInt8], in project: String) -> [UInt8]? {
        shard.directory.note(AccountNote.login.key(login), of: project).flatMap { $0.isEmpty ? nil : $0 }
    }

    /// False for most guests. Their state is then the initial one, except for their name.
    package func hasAccount(_ id: [UInt8], in project: String) -> Bool {
        guard let notes = shard.directory.leaderboard(of: project)?.members.notes else { return false }
        let digest = id.withUnsafeBytes { SHA256.digest(of: $0) }
        return AccountNote.player.exists(for: digest, in: notes) || AccountNote.login.exists(for: digest, in: notes)
            || AccountNote.devices.exists(for: digest, in: notes)
    }

    package func signingKey(of project: String) -> [UInt8]? {
        shard.directory.note(AccountNote.signingKey.key([]), of: project)
    }

    /// Stores a key for device secrets unless the project has one, and returns the stored key.
    package func adopt(signingKey new: [UInt8], in project: String, into record: inout RecordBuilder) throws(Refusal)
        -> [UInt8]
    {
        if let stored = signingKey(of: project) { return stored }
        try shard.directory.write(
            [DirectoryNote(AccountNote.signingKey.key([]), new)], of: project, ignoresPlan: true, into: &record)
        return new
    }

    /// Makes a login a player of its own, unless it has a player.
    package func register(login: [UInt8], in project: String, into record: inout RecordBuilder) throws(Refusal) {
        let key = AccountNote.login.key(login)
        if let guest = shard.directory.note(key, of: project) {
            // After a self-erasure, the link has no id until the login is used again.
            var account = playerAccount(of: guest, in: project)
            guard let index = account.links.firstIndex(of: PlayerAccount.Link(key: key, login: nil)) else { return }
            account.links[index].login = String(decoding: login, as: UTF8.self)
            return try shard.directory.write(
                [account.note(of: guest)], of: project, ignoresPlan: true, into: &record)
        }
        try shard.directory.write([DirectoryNote(key, [])], of: project, into: &record)
    }

    /// Links a login to a guest, unless it has a player. A banned one counts as that, even if it has never played.
    ///
    /// - Parameter isVacant: the caller has found its player empty, and carries their bans over
    package func link(
        login: [UInt8], to guest: [UInt8], isVacant: Bool = false, in project: String, into record: inout RecordBuilder
    ) throws(Refusal) {
        let key = AccountNote.login.key(login)
        // A link would take the login out of its block, or add one that the guest's block doesn't list.
        for id in [login, guest] where mark(.block, of: id, in: project, at: record.time) != nil { return }
        let formerGuest = self.guest(linkedTo: login, in: project)
        let isBanned = shard.bans.hasBan(on: login, in: project)
        guard isVacant || (shard.directory.note(key, of: project) == nil && !isBanned) else { return }
        var account = playerAccount(of: guest, in: project)
        guard account.links.count < Self.linkCountMax else {
            throw .limitReached(what: "linked accounts of a player", limit: Self.linkCountMax)
        }
        account.links.append(PlayerAccount.Link(key: key, login: String(decoding: login, as: UTF8.self)))
        var former = removal(ofLogin: login, in: project).filter { $0.key != key }
        if shard.directory.note(key, of: project) == [] {
            // The login's own devices end for good, even if the guest's erasure frees it again.
            let ended = PlayerAccount(generation: playerAccount(of: login, in: project).generation + 1)
            former += [ended.note(of: login), DirectoryNote(AccountNote.devices.key(login), nil)]
        }
        try shard.directory.write(
            former + [DirectoryNote(key, guest), account.note(of: guest)], of: project, into: &record)
        if let formerGuest { try revokeLink(of: login, to: formerGuest, in: project, into: &record) }
        reinstateLink(of: login, to: guest, in: project, into: &record)
        // Causes aren't kept current while a guest has no links.
        if account.links.count == 1, let directory = shard.directory.leaderboard(of: project) {
            shard.removeNotes(AccountNote.banCauses.key(guest), of: directory, &record)
        }
    }

    /// Stores a transfer code in place of the guest's previous one.
    package func offerTransfer(
        of guest: [UInt8], code: [UInt8], seconds: Int = transferSeconds, in project: String,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        let key = AccountNote.transfer.key(code)
        guard shard.directory.note(key, of: project) == nil else { throw .objection(.busy) }
        var account = playerAccount(of: guest, in: project)
        var notes: [DirectoryNote] = account.transferKey.map { [DirectoryNote($0, nil)] } ?? []
        let transfer = PendingTransfer(user: guest, expiresAt: record.time.advanced(by: .seconds(seconds)))
        account.transferKey = key
        notes += [DirectoryNote(key, transfer.encoded), account.note(of: guest)]
        try shard.directory.write(notes, of: project, into: &record)
        // Keys are random, so each new code clears the expired ones of a random 256th of them.
        for note in shard.directory.notes(withPrefix: Array(key.prefix(2)), of: project, limit: 64) {
            guard let other = pendingTransfer(at: note.key, in: project), other.expiresAt <= record.time else {
                continue
            }
            try endTransfer(of: other.user, in: project, into: &record)
        }
    }

    /// Uses a transfer code up, and returns its guest. Nil if it is unknown or has expired.
    package func redeemTransfer(code: [UInt8], in project: String, into record: inout RecordBuilder) throws(Refusal)
        -> [UInt8]?
    {
        guard let transfer = pendingTransfer(at: AccountNote.transfer.key(code), in: project),
            record.time < transfer.expiresAt
        else { return nil }
        try endTransfer(of: transfer.user, in: project, into: &record)
        return transfer.user
    }

    /// Ends a player's secrets, tokens and transfer code, and forgets the ids of their logins.
    ///
    /// - Parameter keepsLogins: whether their logins still lead to this player, and so to their bans
    package func eraseAccount(
        of user: [UInt8], keepsLogins: Bool, in project: String, into record: inout RecordBuilder
    ) throws(Refusal) {
        try endTransfer(of: user, in: project, into: &record)
        let old = playerAccount(of: user, in: project)
        var account = PlayerAccount(generation: old.generation + 1)
        var notes: [DirectoryNote] = []
        if keepsLogins {
            account.links = old.links.map { PlayerAccount.Link(key: $0.key, login: nil) }
        } else {
            notes = old.links.map { DirectoryNote($0.key, nil) }
            notes += removal(ofLogin: user, in: project)
            if let guest = guest(linkedTo: user, in: project) {
                try revokeLink(of: user, to: guest, in: project, into: &record)
            }
        }
        notes.append(DirectoryNote(AccountNote.devices.key(user), nil))
        try shard.directory.write(notes + [account.note(of: user)], of: project, ignoresPlan: true, into: &record)
    }

    private func removal(ofLogin login: [UInt8], in project: String) -> [DirectoryNote] {
        let key = AccountNote.login.key(login)
        guard let guest = shard.directory.note(key, of: project) else { return [] }
        if guest.isEmpty { return [DirectoryNote(key, nil)] }
        var account = playerAccount(of: guest, in: project)
        account.links.removeAll { $0.key == key }
        return [DirectoryNote(key, nil), account.note(of: guest)]
    }

    func endTransfer(of user: [UInt8], in project: String, into record: inout RecordBuilder) throws(Refusal) {
        var account = playerAccount(of: user, in: project)
        guard let key = account.transferKey else { return }
        account.transferKey = nil
        try shard.directory.write(
            [DirectoryNote(key, nil), account.note(of: user)], of: project, ignoresPlan: true, into: &record)
    }

    func playerAccount(of user: [UInt8], in project: String) -> PlayerAccount {
        shard.directory.leaderboard(of: project)?.members.notes.decoded(AccountNote.player.key(user)) ?? PlayerAccount()
    }

    func pendingTransfer(at key: [UInt8], in project: String) -> PendingTransfer? {
        shard.directory.leaderboard(of: project)?.members.notes.decoded(key)
    }
}

extension PlayerAccounts: ShardComponent {
    static var storage: [ComponentStorage] {
        [
            .notes([
                "\u{90}": PlayerAccount.self, "\u{91}": nil, "\u{92}": PendingTransfer.self, "\u{93}": nil,
                "\u{9C}": StoredBanCauses.self,
                "\u{9E}": DeviceList.self, "\u{9F}": [DeviceKey].self, "\u{A5}": PlayerMark.self, "\u{A6}": nil,
            ])
        ]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        // `eraseAccount` is a step of its own, since it also revokes the player's tokens.
        case .selfErasure(let erasure): eraseMarks([.source], erasure)
        case .erasure(let erasure):
            erasure.removeNotes(AccountNote.banCauses.key(erasure.user))
            eraseMarks([.source, .block], erasure)
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// An export asks for the account once, with `accountState`.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var accounts: PlayerAccounts { PlayerAccounts(shard: self) }
}
