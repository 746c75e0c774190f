package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the hidden users of a leaderboard in the order of their names, after `name` unless that is empty.
package struct HiddenQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "hidden-users"

    package var key: LeaderboardKey
    package var name: [UInt8]
    package var limit: Int

    package init(_ key: LeaderboardKey, after name: [UInt8]?, limit: Int) {
        self.key = key
        self.name = name ?? []
        self.limit = limit
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> UserNames {
        UserNames(try shard.hiddenMembers(of: key, after: name.isEmpty ? nil : name, limit: limit, now: now))
    }

    package static let layout = Layout(
        { Self($0, after: $1 as [UInt8], limit: $2) }, .value(\.key), .bytes(\.name), .count(\.limit, atMost: 1 << 20))
}

/// Names of users.
package struct UserNames: Hashable, FieldCoded {
    package var names: [[UInt8]]

    package init(_ names: [[UInt8]]) { self.names = names }

    package static let layout = Layout(Self.init, .list(\.names, of: .bytes(\.self), atMost: 1 << 20))
}
