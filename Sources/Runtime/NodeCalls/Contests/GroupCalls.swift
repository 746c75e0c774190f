package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the ranking of groups, or for the members of the one that `board` names.
package struct GroupQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = GroupPage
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
        try shard.groups(key, board, at: offset..<offset + limit, now: now)
    }
}

extension GroupQuestion {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        board.write(to: &writer)
        writer.writeCount(offset)
        writer.writeCount(limit)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try reader.readValue()
        board = try reader.readValue()
        offset = try reader.readCount()
        limit = try reader.readCount()
    }
}

/// Lets a user join or leave a group.
package struct MembershipRequest: LeaderboardChange, Hashable {
    package typealias Answer = PeerNothing
    package static let operation: PeerOperation = "set-group"

    package var key: LeaderboardKey
    package var membership: GroupMembership

    package init(_ key: LeaderboardKey, _ membership: GroupMembership) {
        self.key = key
        self.membership = membership
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, withParts: false)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64) throws(Refusal)
        -> PeerNothing
    {
        try shard.setGroup(membership, key, into: &record)
        return PeerNothing()
    }
}

extension MembershipRequest {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        membership.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try reader.readValue()
        membership = try reader.readValue()
    }
}
