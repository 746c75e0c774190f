package import Leaderboards
package import ShardEngine
package import ShardModel

/// Changes a player's lists or friend code. Every action is safe to repeat.
package struct FollowRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "follow"

    package enum Action: UInt8, Sendable {
        /// With `other` and `list`.
        case add, remove
        /// With `users`.
        case replace
        /// With `code`.
        case offerCode, redeemCode
        case revokeCode
    }

    package struct Answer: FieldCoded {
        package var skipped: [[UInt8]] = []
        package var code: FriendCode?
        package var friend: Contact?

        package static let layout = Layout(
            Self.init, .list(\.skipped, of: .bytes(\.self)), .optional(\.code), .optional(\.friend))
    }

    private let action: Action
    private let user: [UInt8]
    private let project: String
    package var list = ContactList.following
    package var other = ContactReference.user([])
    package var users: [[UInt8]] = []
    package var code = InvitationCode(random: 0)

    package init(_ action: Action, of user: [UInt8], in project: String) {
        (self.action, self.user, self.project) = (action, user, project)
    }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    package var writtenPlayers: [[UInt8]] { [user] }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Answer {
        var answer = Answer()
        switch action {
        case .add: try shard.follows.add(other, to: list, of: user, in: project, into: &record)
        case .remove: shard.follows.remove(other, from: list, of: user, in: project, into: &record)
        case .replace: answer.skipped = try shard.follows.setFollowing(users, of: user, in: project, into: &record)
        case .offerCode: answer.code = try shard.follows.offer(code, of: user, in: project, into: &record)
        case .redeemCode: answer.friend = try shard.follows.redeem(code, for: user, in: project, into: &record)
        case .revokeCode: shard.follows.revokeCode(of: user, in: project, into: &record)
        }
        return answer
    }

    package static let layout = Layout(Self.init, .enumCase(\.action), .bytes(\.user), .text(\.project)).then(
        .enumCase(\.list), .value(\.other), .list(\.users, of: .bytes(\.self)), .value(\.code))
}

struct ContactsQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "contacts"

    let project: String
    let list: ContactList
    let user: [UInt8]
    let first: UInt32
    let limit: Int
    let viewer: [UInt8]?

    var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    var cost: Int { 1 + limit / 4 }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [Contact] {
        shard.follows.contacts(list, of: user, in: project, from: first, limit: limit, seenBy: viewer)
    }

    static let layout = Layout(
        Self.init, .text(\.project), .enumCase(\.list), .bytes(\.user), .varint(\.first), .count(\.limit),
        .optionalBytes(\.viewer))
}

struct FriendCodeQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "friend-code"

    let project: String
    let user: [UInt8]

    var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [FriendCode] {
        shard.follows.friendCode(of: user, in: project).map { [$0] } ?? []
    }

    static let layout = Layout(Self.init, .text(\.project), .bytes(\.user))
}

struct ContactScanQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "scan-contacts"

    let project: String
    let first: UInt32

    var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    var cost: Int { 250 }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [OwnContacts] {
        shard.follows.scan(project, from: first)
    }

    static let layout = Layout(Self.init, .text(\.project), .varint(\.first))
}

extension LeaderboardService {
    /// - Parameter viewer: the only banned player to include; nil includes all
    package func contacts(
        _ list: ContactList, of user: [UInt8], in project: String, from first: UInt32 = 0,
        limit: Int = ContactList.countMax, viewer: [UInt8]? = nil
    ) async throws(ServiceError) -> [Contact] {
        try await elements(
            of: ContactsQuestion(project: project, list: list, user: user, first: first, limit: limit, viewer: viewer))
    }

    package func friendCode(of user: [UInt8], in project: String) async throws(ServiceError) -> FriendCode? {
        try await elements(of: FriendCodeQuestion(project: project, user: user)).first
    }

    /// A page of all players' lists. Empty after the last.
    package func allContacts(in project: String, after last: UInt32?) async throws(ServiceError) -> [OwnContacts] {
        if last == .max { return [] }
        return try await elements(of: ContactScanQuestion(project: project, first: last.map { $0 + 1 } ?? 0))
    }

    func elements<Question: LeaderboardQuestion, Element>(of question: Question) async throws(ServiceError) -> [Element]
    where Question.Answer == [Element] {
        try await answer(question).value
    }
}
