package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks the roster whom the id of a guest or a login stands for: run project, run id.
package struct AccountQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = AccountState
    package static let operation: PeerOperation = "account"

    private let project: String
    private let id: [UInt8]

    package init(_ id: [UInt8], in project: String) {
        self.project = project
        self.id = id
    }

    package var key: LeaderboardKey { LeaderboardKey(rosterOf: project) }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> AccountState {
        shard.accountState(of: id, in: project)
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        writer.writeRun(id)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        project = try reader.readString()
        id = try reader.readArray()
    }
}

/// Changes an account in the roster: run project, u8 action, run subject, run guest, varint generation.
///
/// Refused with `unknownUser` if the guest was erased after that generation, or if a transfer code is invalid.
package struct AccountRequest: LeaderboardChange, Hashable {
    package typealias Answer = AccountState
    package static let operation: PeerOperation = "account-change"
    package static let transferSeconds = Shard.transferSeconds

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

    package var key: LeaderboardKey { LeaderboardKey(rosterOf: project) }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> AccountState {
        if !guest.isEmpty, shard.accountState(of: guest, in: project).generation > generation { throw .unknownUser }
        var id = subject
        switch action {
        case .register: try shard.register(login: subject, in: project, into: &record)
        case .link: try shard.link(login: subject, to: guest, in: project, into: &record)
        case .offerTransfer:
            try shard.offerTransfer(of: guest, code: subject, in: project, into: &record)
            id = guest
        case .redeemTransfer:
            guard let user = try shard.redeemTransfer(code: subject, in: project, into: &record) else {
                throw .unknownUser
            }
            id = user
        case .erase, .eraseKeepingLogins:
            try shard.eraseAccount(of: subject, keepsLogins: action != .erase, in: project, into: &record)
        }
        return shard.accountState(of: id, in: project)
    }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(project)
        writer.write(action.rawValue)
        writer.writeRun(subject)
        writer.writeRun(guest)
        writer.writeCount(generation)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        project = try reader.readString()
        guard let action = Action(rawValue: try reader.read(UInt8.self)) else { throw .invalid("change of an account") }
        self.action = action
        subject = try reader.readArray()
        guest = try reader.readArray()
        generation = try reader.readCount()
    }
}
