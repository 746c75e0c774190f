import Leaderboards
import ShardEngine
import ShardModel

/// Asks for the player of each id: the guest whom it is linked to, or else the id itself.
struct LinksQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "links"

    let project: String
    let options: ReadOptions
    let ids: UserNames

    var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    var cost: Int { 1 + ids.names.count / 4 }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> UserNames {
        UserNames(ids.names.map { shard.accounts.guest(linkedTo: $0, in: project) ?? $0 })
    }

    static let layout = Layout(Self.init, .text(\.project), .value(\.options), .value(\.ids))
}

struct PresenceQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "presence"

    let key: LeaderboardKey
    let options: ReadOptions
    let ids: UserNames

    var cost: Int { 1 + ids.names.count / 16 }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> PlayerPresence {
        shard.presence(of: ids.names, on: key, now: now)
    }

    static let layout = Layout(Self.init, .value(\.key), .value(\.options), .value(\.ids))
}

/// Asks the shard of a key for `Adoptions.keysHidingAccounts`.
struct ModeratedKeysQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "moderated-keys"

    let key: LeaderboardKey

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [LeaderboardKey] {
        shard.adoptions.keysHidingAccounts(in: key.project)
    }

    static let layout = Layout(Self.init, .value(\.key))
}

struct BanCausesRequest: LeaderboardChange, FieldCoded {
    static let operation: PeerOperation = "ban-causes"

    let project: String
    let change: BanCauses.Change
    let id: [UInt8]
    let scope: [UInt8]
    let presumed: UserNames

    /// The scope whose cause only says that an unlinked login was ever banned from a leaderboard.
    static let anyLeaderboard: [UInt8] = [0]

    var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> BanCauses {
        try shard.accounts.changeBanCauses(
            change, id, scope: scope, presumed: presumed.names, in: project, into: &record)
    }

    static let layout = Layout(
        Self.init, .text(\.project), .enumCase(\.change), .bytes(\.id), .bytes(\.scope), .value(\.presumed))
}

/// Links a login whose player was found empty, unless its account has changed since. Answers with its player.
///
/// Refused with `unknownUser` if the guest's credentials of that generation have ended.
struct LinkRequest: LeaderboardChange, FieldCoded {
    static let operation: PeerOperation = "relink"

    let project: String
    let login: [UInt8]
    let guest: [UInt8]
    let generation: Int
    let expected: AccountState

    struct Answer: FieldCoded {
        let wasEverBanned: Bool
        let account: AccountState

        static let layout = Layout(Self.init, .flag(\.wasEverBanned), .value(\.account))
    }

    var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Answer {
        guard shard.accounts.accountState(of: guest, in: project).generation <= generation else { throw .unknownUser }
        let bans = try shard.accounts.changeBanCauses(
            .settle, login, scope: BanCausesRequest.anyLeaderboard, presumed: [], in: project, into: &record)
        if shard.accounts.accountState(of: login, in: project) == expected {
            try shard.accounts.link(login: login, to: guest, isVacant: true, in: project, into: &record)
        }
        if shard.accounts.guest(linkedTo: login, in: project) == guest {
            shard.follows.merge(login, into: guest, in: project, into: &record)
            shard.circles.merge(login, into: guest, in: project, into: &record)
            shard.profiles.removeDetails(of: login, in: project, into: &record)
        }
        return Answer(wasEverBanned: !bans.ids.isEmpty, account: shard.accounts.accountState(of: login, in: project))
    }

    static let layout = Layout(
        Self.init, .text(\.project), .bytes(\.login), .bytes(\.guest), .count(\.generation), .value(\.expected))
}
