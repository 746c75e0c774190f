import Leaderboards

/// The ranking of the runs with one value of a dimension, such as those with the blue car.
///
/// A player's best run with one car is independent of the other cars, so each value has its own entries. They are in a
/// leaderboard of their own in the same shard, with the same columns and windows. The first run with the value creates
/// it. Clients can't access it by name: its id contains a character that isn't allowed in ids.
struct LeaderboardPart: Hashable {
    private static let separator: Character = "\u{1}"
    /// Maximum number of values of a dimension of runs.
    static let countMax = 1000

    let whole: LeaderboardKey
    let dimension: String
    let value: String

    var key: LeaderboardKey {
        LeaderboardKey(
            project: whole.project, id: "\(whole.id)\(Self.separator)\(dimension)\(Self.separator)\(value)")
    }
}

extension LeaderboardKey {
    /// Where the same scores are ranked by other rules, in the same shard. It has the form of a part's key, so nobody
    /// reaches it by accident, and nobody is told of it.
    var draft: LeaderboardKey { LeaderboardKey(project: project, id: id + Self.draftEnding) }
    /// The leaderboard of which this is the draft.
    var drafted: LeaderboardKey { LeaderboardKey(project: project, id: String(id.dropLast(Self.draftEnding.count))) }
    fileprivate static let draftEnding = "\u{1}\u{1}draft"

    /// Whether the leaderboard belongs to another one. If so, it isn't listed and doesn't count as a leaderboard. Keys
    /// of plain sets can contain any bytes, so one with the form of a part's key is treated as a part. So are shelves and hidden keys.
    var isPart: Bool {
        if isHidden { return true }
        guard let end = id.utf8.firstIndex(of: 1) else { return id.utf8.elementsEqual(Self.shelfID.utf8) }
        return LeaderboardDefinition.isID(id.utf8[..<end]) && id.utf8[end...].dropFirst().contains(1)
    }
}

extension LeaderboardDefinition {
    /// The definition of a part: the same rankings without dimensions.
    func definitionOfPart(version: UInt32) -> LeaderboardDefinition {
        var part = LeaderboardDefinition(columns: columns, tie: tie, windows: windows, expiry: expiry, version: version)
        part.clockOffsetMilliseconds = clockOffsetMilliseconds
        return part
    }
}

extension Leaderboard {
    /// Whether it ranks the scores of another leaderboard by other rules.
    var isDraft: Bool { isPart && key.id.hasSuffix(LeaderboardKey.draftEnding) }
}
