package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for the seasons of a leaderboard's window, or of all its windows.
package struct SeasonsQuestion: LeaderboardQuestion, Hashable, FieldCoded {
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

    package static let layout = Layout(Self.init, .value(\.key), .optionalText(\.window))
}

extension LeaderboardService {
    /// The seasons of one window or of all, latest first.
    package func seasons(
        _ key: LeaderboardKey, window: String?
    ) async throws(ServiceError) -> Positioned<[SeasonDescription]> {
        try await answer(SeasonsQuestion(key, window: window)).map(\.elements)
    }
}

extension SeasonDescription: FieldCoded {
    package static let layout = Layout(
        Self.init, .text(\.window), .value(\.season), .count(\.entryCount), .flag(\.isClosed))
}

extension Season: FieldCoded {
    package static let layout = Layout(Self.init, .text(\.id), .time(\.start), .optionalTime(\.end))
}
