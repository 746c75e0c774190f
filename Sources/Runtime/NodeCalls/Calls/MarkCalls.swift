package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks the player directory for marks that haven't expired.
package struct MarksQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "marks"

    package enum Subject: UInt8, Sendable {
        /// The player's block and source.
        case player
        /// The sources and blocks of all guests who share the player's source.
        case source
        /// A page of the project's blocks, after the player's.
        case blocks
    }

    let subject: Subject
    let user: [UInt8]
    let project: String
    let limit: Int

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    package var cost: Int { subject == .source ? PlayerAccounts.guestsOfSourceMax : 1 + limit }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [PlayerMark] {
        let accounts = shard.accounts
        switch subject {
        case .player: return [.block, .source].compactMap { accounts.mark($0, of: user, in: project, at: now) }
        case .blocks: return accounts.blocks(in: project, after: user.isEmpty ? nil : user, limit: limit, at: now)
        case .source:
            let guests = accounts.guests(fromSourceOf: user, in: project, at: now)
            return guests + guests.compactMap { accounts.mark(.block, of: $0.user, in: project, at: now) }
        }
    }

    package static let layout = Layout(
        Self.init, .enumCase(\.subject), .bytes(\.user), .text(\.project), .count(\.limit))
}

/// Blocks a player, or ends their block. The answer has the block that was made or ended, if any.
package struct BlockRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "block"

    private let isBlocked: Bool
    private let user: [UInt8]
    private let seconds: Int?
    private let project: String

    package init(_ isBlocked: Bool, user: [UInt8], seconds: Int?, in project: String) {
        (self.isBlocked, self.user, self.seconds, self.project) = (isBlocked, user, seconds, project)
    }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> [PlayerMark] {
        let block =
            isBlocked
            ? try shard.accounts.block(user, seconds: seconds, in: project, into: &record)
            : shard.accounts.unblock(user, in: project, into: &record)
        return block.map { [$0] } ?? []
    }

    package static let layout = Layout(
        Self.init, .flag(\.isBlocked), .bytes(\.user), .optionalCount(\.seconds), .text(\.project))
}

/// Notes the source of a guest. The answer is false if the guest's generation has ended.
package struct SourceRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "guest-source"

    private let hash: UInt64
    private let guest: [UInt8]
    private let generation: Int
    private let countMax: Int
    private let project: String

    package init(_ hash: UInt64, of guest: [UInt8], generation: Int, countMax: Int, in project: String) {
        (self.hash, self.guest, self.generation) = (hash, guest, generation)
        (self.countMax, self.project) = (countMax, project)
    }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    package var writtenPlayers: [[UInt8]] { [guest] }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        guard shard.accounts.accountState(of: guest, in: project).generation <= generation
        else { return false }
        try shard.accounts.note(source: hash, of: guest, countMax: countMax, in: project, into: &record)
        return true
    }

    package static let layout = Layout(
        Self.init, .fixed(\.hash), .bytes(\.guest), .count(\.generation), .count(\.countMax), .text(\.project))
}

struct RevocationsQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "revocations"

    let project: String
    let known: UInt64
    let options: ReadOptions

    var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> Revocations {
        shard.accounts.revocations(in: project, unless: known)
    }

    static let layout = Layout(Self.init, .text(\.project), .fixed(\.known), .value(\.options))
}

extension LeaderboardService {
    package func marks(of subject: MarksQuestion.Subject, _ user: [UInt8], in project: String, limit: Int = 0)
        async throws(ServiceError) -> [PlayerMark]
    {
        let question = MarksQuestion(subject: subject, user: user, project: project, limit: limit)
        return try await answer(question).value
    }

    /// - Parameter known: the revision of the node's copy. Without one, an old replica is better than no answer
    package func revocations(in project: String, known: UInt64?) async throws(ServiceError) -> Revocations {
        let options = ReadOptions(relaxed: true, ageMaxOnError: known == nil ? .seconds(86_400) : nil)
        let question = RevocationsQuestion(project: project, known: known ?? 0, options: options)
        return try await forPlay.answer(question).value
    }
}
