package import Leaderboards
package import ShardEngine
package import ShardModel

/// A step of a division, for the owner of a shard.
package struct DivisionRequest: Hashable, FieldCoded {
    package var shard: Int
    package var operation: MoveOperation

    package init(_ operation: MoveOperation, for shard: Int) {
        self.shard = shard
        self.operation = operation
    }

    package static let layout = Layout(
        { Self($1, for: $0) }, .count(\.shard, atMost: ShardLayout.shardCountMax), .value(\.operation))
}

/// A step of a leaderboard's way into its new home.
package struct ArrivalRequest: Hashable, FieldCoded {
    package var key: LeaderboardKey
    package var operation: MoveOperation

    /// Unpacking takes as long as loading.
    package static let answerTime = Duration.seconds(30)

    package init(_ operation: MoveOperation, for key: LeaderboardKey) {
        self.key = key
        self.operation = operation
    }

    package static let layout = Layout({ Self($1, for: $0) }, .value(\.key), .value(\.operation))
}
