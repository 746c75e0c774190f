package import Leaderboards
package import ShardEngine
package import ShardModel

/// Ends the running season of a window, whichever it is if `season` is nil. Answers how it was.
package struct SeasonEndRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "end-season"

    package var key: LeaderboardKey
    package var window: String
    package var season: String?

    package init(_ key: LeaderboardKey, window: String, season: String?) {
        self.key = key
        self.window = window
        self.season = season
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> SeasonDescription {
        try shard.endSeason(season, of: window, key, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .text(\.window), .optionalText(\.season))
}
