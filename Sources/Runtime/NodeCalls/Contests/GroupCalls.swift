package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the ranking of groups, or for the members of the one that `board` names.
package struct GroupQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "groups"

    package var key: LeaderboardKey
    package var board: BoardSelector
    package var offset: Int
    package var limit: Int

    package init(_ key: LeaderboardKey, _ board: BoardSelector, offset: Int, limit: Int) {
        self.key = key
        self.board = board
        self.offset = offset
        self.limit = limit
    }

    package var cost: Int { 1 + limit / 16 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> GroupPage {
        try shard.groups.groups(key, board, at: offset..<offset + limit, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.board), .count(\.offset), .count(\.limit))
}

/// Lets a user join or leave a group.
package struct MembershipRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "set-group"

    package var key: LeaderboardKey
    package var membership: GroupMembership

    package init(_ key: LeaderboardKey, _ membership: GroupMembership) {
        self.key = key
        self.membership = membership
    }

    package var writtenPlayers: [[UInt8]] { [membership.user] }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, withLevels: false)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.groups.setGroup(membership, key, into: &record)
        return PeerNothing()
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.membership))
}
