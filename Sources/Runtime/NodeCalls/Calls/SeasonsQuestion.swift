package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the seasons of a leaderboard: its name, u8 1 and a window's name as a run, or 0 for all.
package struct SeasonsQuestion: LeaderboardQuestion, Hashable {
    package typealias Answer = PeerList<SeasonDescription>
    package static let operation: PeerOperation = "seasons"

    package var key: LeaderboardKey
    package var window: String?

    package init(_ key: LeaderboardKey, window: String?) {
        self.key = key
        self.window = window
    }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> PeerList<SeasonDescription> {
        PeerList(try shard.seasons(of: key, window: window, now: now))
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        writer.writeOptional(window)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        window = try reader.readOptionalString()
    }
}

extension LeaderboardService {
    /// The seasons of one window or of all, latest first.
    package func seasons(
        _ key: LeaderboardKey, window: String?
    ) async throws(ServiceError) -> Positioned<[SeasonDescription]> {
        try await answer(SeasonsQuestion(key, window: window)).map(\.elements)
    }
}

// A season: run window, run id, i64 start, u8 1 and i64 end or 0, varint entries, u8 whether it is closed.
extension SeasonDescription: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(window)
        writer.writeRun(season.id)
        writer.write(season.start.milliseconds)
        writer.writeOptional(season.end)
        writer.writeCount(entryCount)
        writer.write(flag: isClosed)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(
            window: try reader.readString(),
            season: Season(
                id: try reader.readString(), start: Timestamp(milliseconds: try reader.read()),
                end: try reader.readOptionalTime()),
            entryCount: try reader.readCount(), isClosed: try reader.readFlag())
    }
}
