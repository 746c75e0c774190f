package import Leaderboards
package import ShardEngine
package import ShardModel

/// Sets a test clock, and answers what it shows in milliseconds since 1970.
package struct ClockRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "set-clock"

    package var key: LeaderboardKey
    /// Nil for what the clock shows now.
    package var start: Timestamp?
    package var seconds: Int

    package init(_ key: LeaderboardKey, to start: Timestamp?, advancedBy seconds: Int) {
        self.key = key
        self.start = start
        self.seconds = seconds
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNumber {
        PeerNumber(
            UInt64(try shard.setClock(of: key, to: start, advancedBy: .seconds(seconds), into: &record).milliseconds))
    }

    package static let layout = Layout(Self.init, .value(\.key), .optionalTime(\.start), .count(\.seconds))
}
