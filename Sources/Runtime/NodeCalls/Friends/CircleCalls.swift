package import Leaderboards
package import ShardEngine
package import ShardModel

/// Changes a circle. Returns it, unless the action is `add`, `remove` or `delete`.
package struct CircleRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "change-circle"

    package enum Action: UInt8, Sendable {
        /// With `member`, `name` and `code`.
        case create
        /// With `member` and `code`, which finds the circle.
        case join
        /// With `member`.
        case add, remove
        /// With `name` or `code`.
        case update
        case delete
    }

    package let action: Action
    private let project: String
    package var id = CircleID(random: 0)
    /// The caller; nil for a server.
    package var player: [UInt8]?
    /// The only banned player to include; nil includes all.
    package var viewer: [UInt8]?
    package var member: ContactReference?
    package var name: String?
    package var code: InvitationCode?

    package init(_ action: Action, in project: String) { (self.action, self.project) = (action, project) }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    package var writtenPlayers: [[UInt8]] { player.map { [$0] } ?? [] }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> [Circle] {
        var id = id
        switch (action, member, code) {
        case (.create, .user(let user)?, let code?):
            id = try shard.circles.create(id, named: name ?? "", code: code, owner: user, in: project, into: &record)
        case (.join, .user(let user)?, let code?):
            id = try shard.circles.join(user, code: code, in: project, into: &record)
        case (.add, .user(let user)?, _):
            try shard.circles.add(user, to: id, in: project, into: &record)
            return []
        case (.update, _, _):
            try shard.circles.update(id, name: name, code: code, by: player, in: project, into: &record)
        case (.remove, let member?, _):
            try shard.circles.remove(member, from: id, by: player, in: project, into: &record)
            return []
        case (.delete, _, _):
            try shard.circles.delete(id, by: player, in: project, into: &record)
            return []
        case (.create, _, _), (.join, _, _), (.add, _, _), (.remove, _, _): throw .objection(.unknownContact)
        }
        return [try shard.circles.circle(id, in: project, for: nil, viewer: viewer)]
    }

    package static let layout = Layout(Self.init, .enumCase(\.action), .text(\.project)).then(
        .value(\.id), .optionalBytes(\.player), .optionalBytes(\.viewer), .optional(\.member), .optionalText(\.name),
        .optional(\.code))
}

struct CirclesQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "circles"

    let project: String
    /// Nil for all circles of the member.
    let id: CircleID?
    let member: [UInt8]?
    let viewer: [UInt8]?

    var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    var cost: Int { id == nil ? 250 : 50 }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [Circle] {
        guard let id else { return shard.circles.all(of: member ?? [], in: project, viewer: viewer) }
        return [try shard.circles.circle(id, in: project, for: member, viewer: viewer)]
    }

    static let layout = Layout(
        Self.init, .text(\.project), .optional(\.id), .optionalBytes(\.member), .optionalBytes(\.viewer))
}

struct CircleScanQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "scan-circles"

    let project: String
    let last: CircleID?

    var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    var cost: Int { 250 }

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [Circle] {
        shard.circles.scan(project, after: last)
    }

    static let layout = Layout(Self.init, .text(\.project), .optional(\.last))
}

// A `viewer` is the only banned player to include, and nil includes all.
extension LeaderboardService {
    /// Refused if `player` isn't a member.
    package func circle(_ id: CircleID, in project: String, for player: [UInt8]?, viewer: [UInt8]?)
        async throws(ServiceError) -> Circle
    {
        let found = try await elements(of: CirclesQuestion(project: project, id: id, member: player, viewer: viewer))
        guard let circle = found.first else { throw .refused(.objection(.unknownCircle)) }
        return circle
    }

    package func circles(of user: [UInt8], in project: String, viewer: [UInt8]? = nil) async throws(ServiceError)
        -> [Circle]
    {
        try await elements(of: CirclesQuestion(project: project, id: nil, member: user, viewer: viewer))
    }

    /// A page of all circles. Empty after the last.
    package func allCircles(in project: String, after last: CircleID?) async throws(ServiceError) -> [Circle] {
        try await elements(of: CircleScanQuestion(project: project, last: last))
    }
}
