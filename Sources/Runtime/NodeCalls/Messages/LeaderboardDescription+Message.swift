import Leaderboards
package import ShardModel

extension LeaderboardDescription: FieldCoded {
    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.definition), .time(\.createdAt), .time(\.updatedAt), .count(\.entryCount))
}
