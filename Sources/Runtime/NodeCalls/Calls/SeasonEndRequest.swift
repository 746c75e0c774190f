package import Leaderboards
package import ShardEngine
package import ShardModel

/// Ends the running season of a window: the leaderboard's name, run window, u8 1 and the season's name as a run, or 0 for
/// whichever is running. Answers how it was.
package struct SeasonEndRequest: LeaderboardChange, Hashable {
    package typealias Answer = SeasonDescription
    package static let operation: PeerOperation = "end-season"

    package var key: LeaderboardKey
    package var window: String
    package var season: String?

    package init(_ key: LeaderboardKey, window: String, season: String?) {
        self.key = key
        self.window = window
        self.season = season
    }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> SeasonDescription {
        try shard.endSeason(season, of: window, key, into: &record)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeRun(window)
        writer.writeOptional(season)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        window = try reader.readString()
        season = try reader.readOptionalString()
    }
}
