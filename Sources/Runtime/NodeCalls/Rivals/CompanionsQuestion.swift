package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for a player and those they follow, or for a circle's members.
///
/// Their profiles come along, because a node's cache of names would hardly ever have them.
package struct CompanionsQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "companions"

    private let project: String
    /// Must be in the circle, if both are given.
    package let user: [UInt8]?
    package let circle: CircleID?
    package var options: ReadOptions

    package init(in project: String, of user: [UInt8]?, circle: CircleID?, _ options: ReadOptions) {
        (self.project, self.user, self.circle, self.options) = (project, user, circle, options)
    }

    package var key: LeaderboardKey { LeaderboardKey(directoryOf: project) }
    package var cost: Int { 25 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> Companions {
        shard.directory.keepInMemory(of: project, at: now)
        if let circle { return try shard.circles.members(of: circle, in: project, seenBy: user) }
        guard let user else { throw .unknownUser }
        return shard.follows.followed(by: user, in: project)
    }

    package static let layout = Layout(
        Self.init, .text(\.project), .optionalBytes(\.user), .optional(\.circle), .value(\.options))
}
