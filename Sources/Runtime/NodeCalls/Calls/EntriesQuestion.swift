package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the entries of certain users: the leaderboard's name, the ranking and the options as for a page, varint users, each a
/// run.
package struct EntriesQuestion: LeaderboardQuestion, Hashable {
    package static let operation: PeerOperation = "entries"
    package static let isForFollowers = true

    package var key: LeaderboardKey
    package var board: BoardSelector
    package var users: [[UInt8]]
    package var options: ReadOptions

    package var cost: Int { users.count }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> UserEntries {
        let found = try shard.entries(key, board, users: users, metadata: options.metadata, now: now)
        return UserEntries(
            entries: found.entries, total: found.total, season: found.season?.id, nextReset: found.season?.end,
            isOverByTestClock: shard.isOverByTestClock(found.season, of: key, now: now))
    }
}

extension EntriesQuestion {
    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        board.write(to: &writer)
        options.write(to: &writer)
        writer.writeVarint(UInt64(users.count))
        for user in users { writer.writeRun(user) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        board = try BoardSelector(from: &reader)
        options = try ReadOptions(from: &reader)
        users = []
        for _ in 0..<(try reader.readCount(atMost: 1 << 20)) { users.append(try reader.readArray()) }
    }
}

extension LeaderboardService {
    /// The entries of those users that have one, in the order asked; a nil for each that has none.
    package func entries(
        _ key: LeaderboardKey, _ board: BoardSelector, users: [[UInt8]], _ options: ReadOptions
    ) async throws(ServiceError) -> Positioned<UserEntries> {
        try await answer(EntriesQuestion(key: key, board: board, users: users, options: options))
    }
}
