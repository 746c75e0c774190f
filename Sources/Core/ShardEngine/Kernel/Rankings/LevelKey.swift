import Leaderboards
import ShardModel

/// The ranking of the runs with one value of a dimension, such as those with the blue car.
///
/// A player's best run with one car is independent of the other cars, so each value has its own entries. They are in a
/// leaderboard of their own in the same shard, with the same columns and windows. The first run with the value creates
/// it. Clients can't access it by name: its id contains a character that isn't allowed in ids.
struct LevelKey: Hashable {
    private static let separator: Character = "\u{1}"
    /// Maximum number of values of a dimension of runs.
    static let countMax = 10_000

    let whole: LeaderboardKey
    let dimension: String
    let value: String

    var key: LeaderboardKey {
        LeaderboardKey(
            project: whole.project, id: "\(whole.id)\(Self.separator)\(dimension)\(Self.separator)\(value)")
    }
}

extension LeaderboardDefinition {
    /// The definition of a level: the same rankings without dimensions.
    func definitionOfLevel(version: UInt32) -> LeaderboardDefinition {
        var level = LeaderboardDefinition(
            columns: columns, tie: tie, windows: windows, expiry: expiry, version: version)
        level.clockOffsetMilliseconds = clockOffsetMilliseconds
        level.contest.rankingsOff = contest.rankingsOff.intersection(.allTime)
        return level
    }
}

extension Leaderboard {
    /// Whether it ranks the scores of another leaderboard by other rules.
    var isLegacyDraft: Bool { kind.isLevel && key.id.hasSuffix(LeaderboardKey.draftEnding) }

    /// The dimension and value that a level ranks.
    var rankedLevel: FeedEvent.Dimension? {
        let path = key.id.utf8.split(separator: 1, maxSplits: 2).map { String(decoding: $0, as: UTF8.self) }
        return kind.isLevel && path.count == 3 ? FeedEvent.Dimension(name: path[1], value: path[2]) : nil
    }
}
