package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks the roster whom the id of a guest or a login stands for.
package struct AccountQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "account"

    private let project: String
    private let id: [UInt8]

    package init(_ id: [UInt8], in project: String) {
        self.project = project
        self.id = id
    }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> AccountState {
        shard.accounts.accountState(of: id, in: project)
    }

    package static let layout = Layout({ Self($1, in: $0) }, .text(\.project), .bytes(\.id))
}

/// Changes an account in the roster.
///
/// Refused with `unknownUser` if the guest was erased after that generation, or if a transfer code is invalid.
package struct AccountRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "account-change"
    package static let transferSeconds = PlayerAccounts.transferSeconds

    package enum Action: UInt8, Sendable {
        /// The subject is a login. The answer is its player, who may be somebody else than the guest.
        case register, link
        /// The subject is the digest of a code.
        case offerTransfer, redeemTransfer
        /// The subject is a player.
        case erase, eraseKeepingLogins
    }

    private let project: String
    private let action: Action
    private let subject: [UInt8]
    private let guest: [UInt8]
    private let generation: Int

    package init(_ action: Action, _ subject: [UInt8], in project: String, guest: [UInt8] = [], generation: Int = 0) {
        self.project = project
        self.action = action
        self.subject = subject
        self.guest = guest
        self.generation = generation
    }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> AccountState {
        if !guest.isEmpty, shard.accounts.accountState(of: guest, in: project).generation > generation {
            throw .unknownUser
        }
        var id = subject
        switch action {
        case .register: try shard.accounts.register(login: subject, in: project, into: &record)
        case .link: try shard.accounts.link(login: subject, to: guest, in: project, into: &record)
        case .offerTransfer:
            try shard.accounts.offerTransfer(of: guest, code: subject, in: project, into: &record)
            id = guest
        case .redeemTransfer:
            guard let user = try shard.accounts.redeemTransfer(code: subject, in: project, into: &record) else {
                throw .unknownUser
            }
            id = user
        case .erase, .eraseKeepingLogins:
            try shard.accounts.eraseAccount(of: subject, keepsLogins: action != .erase, in: project, into: &record)
        }
        return shard.accounts.accountState(of: id, in: project)
    }

    package static let layout = Layout(
        { Self($1, $2, in: $0, guest: $3, generation: $4) }, .text(\.project), .enumCase(\.action), .bytes(\.subject),
        .bytes(\.guest), .count(\.generation))
}
